/** Gives a worker Node's globals. Import it before anything that expects them. */
import { Buffer } from 'buffer/index.js';
import { process, setImmediate } from './process.ts';

Object.assign(globalThis, { Buffer, global: globalThis, process, setImmediate });

// The package doesn't know base64url, and the browser's own UTF-8 is many times faster.
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const from = Buffer.from as (...args: unknown[]) => Buffer;
const { toString: decode } = Buffer.prototype;

Buffer.from = (value: unknown, encoding?: unknown, length?: number) =>
  typeof value === 'string' && (encoding ?? 'utf8') === 'utf8'
    ? Object.setPrototypeOf(encoder.encode(value), Buffer.prototype)
    : from(value, encoding === 'base64url' ? 'base64' : encoding, length);

Buffer.prototype.toString = function (encoding = 'utf8', start?: number, end?: number) {
  if (encoding === 'utf8') return decoder.decode(this.subarray(start, end));
  if (encoding !== 'base64url') return decode.call(this, encoding, start, end);
  return decode
    .call(this, 'base64', start, end)
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
};

// Firefox gets V8's stack traces (v8.dev/docs/stack-trace-api), from which dsc reads the learner's lines.
const stack = Object.getOwnPropertyDescriptor(Error.prototype, 'stack');
if (stack?.get) {
  Object.defineProperty(Error.prototype, 'stack', {
    ...stack,
    get() {
      const text: string = stack.get!.call(this);
      const calls = [...text.matchAll(/^(.*?)@(.+):(\d+):(\d+)$/gm)].map(([, name, file, line, column]) => ({
        getFunctionName: () => name,
        getScriptNameOrSourceURL: () => file,
        getLineNumber: () => Number(line),
        getColumnNumber: () => Number(column),
        toString: () => `${file}:${line}:${column}`,
      }));
      return Error.prepareStackTrace?.(this, calls.slice(0, 10) as never) ?? text;
    },
  });
}
