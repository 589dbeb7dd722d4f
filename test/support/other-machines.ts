/** Variables that make this machine look like another one to a dsc in a process of its own. */

export function withProcessors(count: number) {
  const code = `import os from 'node:os'; os.availableParallelism = () => ${count}; process.getBuiltinModule('module').syncBuiltinESMExports();`;
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(code)}` };
}

/** Node's own clients send every request to a proxy, and nothing listens at its port. */
export const BEHIND_DEAD_PROXY = {
  NODE_USE_ENV_PROXY: '1',
  HTTP_PROXY: 'http://127.0.0.1:1',
  http_proxy: 'http://127.0.0.1:1',
  NO_PROXY: '',
  no_proxy: '',
};
