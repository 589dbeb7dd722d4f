import type { SimulatedProcess } from './process.ts';

/** The random functions of `node:crypto`, based on the process's own random numbers. */
export function randomOf({ random }: SimulatedProcess) {
  const fill = <T extends ArrayBufferView>(view: T): T => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let index = 0; index < bytes.length; index++) bytes[index] = Math.floor(random() * 256);
    return view;
  };
  const bytes = (size: number) => fill(Buffer.alloc(size));
  return {
    getRandomValues: fill,
    randomFillSync: fill,
    randomFill: (view: Buffer, done: (error: null, view: Buffer) => void) => done(null, fill(view)),
    randomBytes: (size: number, done?: (error: null, bytes: Buffer) => void) =>
      done ? done(null, bytes(size)) : bytes(size),
    randomInt: (least: number, most?: number) =>
      most === undefined ? Math.floor(random() * least) : least + Math.floor(random() * (most - least)),
    randomUUID: () => {
      const hex = bytes(16);
      hex[6] = (hex[6]! & 0x0f) | 0x40;
      hex[8] = (hex[8]! & 0x3f) | 0x80;
      return hex.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
    },
  };
}
