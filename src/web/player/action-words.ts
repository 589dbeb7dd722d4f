import type { Action } from '../../observe/playback/playthrough.ts';

/** `2000 isolate node1`, or `2000 call node1 POST /command {"key": "n", "value": 1}` */
export function parseAction(line: string): Action {
  const [at, what = '', node = '', ...more] = line.split(' ');
  const args = what === 'call' ? callArguments(more.join(' ')) : more;
  return { at: Number(at), do: what, args: [node, ...args].filter(Boolean) };
}

/** The line that `parseAction` reads. */
export function actionWords({ at, do: what, args }: Action): string {
  return [at, what, ...args].join(' ').trimEnd();
}

/** `POST /command {"key": "n"}`: only the last argument can have spaces. */
export function callArguments(text: string): string[] {
  return /^(\S+) (\S+) ?(.*)$/.exec(text)?.slice(1) ?? [];
}
