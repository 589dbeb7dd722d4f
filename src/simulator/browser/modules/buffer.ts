const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** `Uint8Array` without its static functions, whose types don't fit Node's. */
const Bytes = Uint8Array as unknown as new (
  ...args: [number] | [ArrayBufferLike, number, number] | [ArrayLike<number>]
) => Uint8Array<ArrayBuffer>;

/** As much of Node's `Buffer` as simulated programs need. */
export class Buffer extends Bytes {
  /** @param encoding for text: UTF-8, or `latin1`, which has one byte for each character */
  static from(value: string | ArrayLike<number>, encoding = 'utf8'): Buffer {
    if (typeof value !== 'string') return new Buffer(value);
    if (encoding === 'latin1' || encoding === 'binary')
      return new Buffer(Array.from(value, (letter) => letter.charCodeAt(0)));
    const { buffer, byteOffset, length } = encoder.encode(value);
    return new Buffer(buffer, byteOffset, length);
  }

  static alloc(size: number): Buffer {
    return new Buffer(size);
  }

  static concat(parts: readonly Uint8Array[]): Buffer {
    const whole = new Buffer(parts.reduce((size, { length }) => size + length, 0));
    let at = 0;
    for (const part of parts) {
      whole.set(part, at);
      at += part.length;
    }
    return whole;
  }

  static byteLength(text: string): number {
    return encoder.encode(text).length;
  }

  override toString(encoding = 'utf8', start = 0, end = this.length): string {
    const bytes = start === 0 && end >= this.length ? this : this.subarray(start, end);
    if (encoding !== 'hex') return decoder.decode(bytes);
    return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
  }

  override indexOf(value: number | string, from = 0): number {
    if (typeof value === 'number') return super.indexOf(value, from);
    const wanted = encoder.encode(value);
    for (let at = super.indexOf(wanted[0]!, from); at >= 0; at = super.indexOf(wanted[0]!, at + 1)) {
      if (wanted.every((byte, index) => this[at + index] === byte)) return at;
    }
    return -1;
  }

  override includes(value: number | string, from = 0): boolean {
    return this.indexOf(value, from) >= 0;
  }

  readUInt32BE(at = 0): number {
    return new DataView(this.buffer, this.byteOffset).getUint32(at);
  }

  equals(other: Uint8Array): boolean {
    return this.length === other.length && this.every((byte, at) => byte === other[at]);
  }
}
