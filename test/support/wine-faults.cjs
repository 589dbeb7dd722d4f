/** Works around Wine's own faults, in Node and in every Node that it starts. Real Windows needs none of this. */
const { prototype } = require('node:child_process').ChildProcess;

// Wine 8 rejects TCP_KEEPALIVE, and the connection fails with UNKNOWN.
process.binding('tcp_wrap').TCP.prototype.setKeepAlive = () => 0;

const { spawn } = prototype;
prototype.spawn = function (options) {
  const own = options.envPairs.find((pair) => pair.startsWith('NODE_OPTIONS=')) ?? 'NODE_OPTIONS=';
  const envPairs = [
    ...options.envPairs.filter((pair) => pair !== own),
    `${own} --no-deprecation --require C:/wine-faults.cjs`,
    'NODE_SKIP_PLATFORM_CHECK=1',
  ];
  return spawn.call(this, { ...options, envPairs });
};
