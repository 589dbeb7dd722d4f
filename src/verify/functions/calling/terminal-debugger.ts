/**
 * A debugger for TypeScript, with the commands of Python's pdb. `node inspect` would stop in dsc's code, show the
 * source without its types, and keep waiting after the call has ended.
 */
import { readFileSync, readSync, writeSync } from 'node:fs';
import { type Debugger, Session } from 'node:inspector';
import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { inspect } from 'node:util';

/** A function, and the line on which it begins, from 1. */
export interface Stop {
  path: string;
  name: string;
  line: number;
}

const STEPS: Record<string, string> = { n: 'stepOver', s: 'stepInto', r: 'stepOut', c: 'resume' };

/** From now on, this thread stops at `debugger` statements in this folder's code, and reads commands from stdin. */
export function debugInTerminal(folder: string, stop: Stop | undefined): void {
  const session = new Session();
  const urls = new Map<string, string>();
  let last = 'n';
  Object.assign(globalThis, { __show: (value: unknown) => inspect(value, { depth: 4 }) });
  // In its own thread, the inspector responds at once, and the code stays paused until this listener returns.
  session.on('Debugger.paused', ({ params }) => {
    const { location, callFrameId } = params.callFrames[0] as Debugger.CallFrame;
    const url = urls.get(location.scriptId) ?? '';
    if (!url.startsWith(`${pathToFileURL(folder).href}/`)) return session.post('Debugger.stepOut');
    const path = fileURLToPath(url);
    const at = location.lineNumber;
    const lines = readFileSync(path, 'utf8').split(/\r?\n/);
    say(`> ${relative(folder, path)}:${at + 1}\n-> ${lines[at]?.trim()}`);
    for (;;) {
      const typed = ask() || last;
      const short = /^(next|step|return|continue|list|quit)$/.test(typed) ? typed.charAt(0) : typed;
      if (short === 'q') process.exit();
      last = typed;
      if (Object.hasOwn(STEPS, short)) return session.post(`Debugger.${STEPS[short]}`);
      if (short === 'l') {
        const numbered = lines.map(
          (text, n) => `${String(n + 1).padStart(3)} ${n === at ? '->' : '  '} ${text}`,
        );
        say(numbered.slice(Math.max(0, at - 5), at + 6).join('\n'));
        continue;
      }
      const expression = `__show((${typed.replace(/^pp? /, '')}))`;
      session.post('Debugger.evaluateOnCallFrame', { callFrameId, expression }, (error, { result }) =>
        say(error?.message ?? result.value ?? result.description?.split('\n')[0]),
      );
    }
  });
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
  session.connect();
  session.post('Debugger.enable');
  if (stop)
    session.post('Debugger.setBreakpointByUrl', {
      url: pathToFileURL(stop.path).href,
      lineNumber: stop.line,
    });
}

const say = (text: string) => void writeSync(1, `${text}\n`);

/** Reads a line. If the input has ended, the call continues. */
function ask(): string {
  writeSync(1, '(debug) ');
  const bytes: number[] = [];
  try {
    const byte = Buffer.alloc(1);
    while (byte.toString() !== '\n' && readSync(0, byte) > 0) bytes.push(...byte);
  } catch {
    // On Windows, the end of a pipe is an error.
  }
  return bytes.length > 0 ? Buffer.from(bytes).toString().trim() : 'c';
}
