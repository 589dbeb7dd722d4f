import { Buffer } from './buffer.ts';

const PRIMES = firstPrimes(64);

/** The first 32 bits after the point. */
const fraction = (root: number) => ((root % 1) * 2 ** 32) | 0;

/** The constants of SHA-256. Source: FIPS 180-4, sections 4.2.2 and 5.3.3. */
const ROUNDS = PRIMES.map((prime) => fraction(Math.cbrt(prime)));
const START = PRIMES.slice(0, 8).map((prime) => fraction(Math.sqrt(prime)));

const BLOCK_BYTES = 64;

/** Like `createHash` of `node:crypto`, but only for SHA-256 and a single text. */
export function createHash(_algorithm: 'sha256') {
  let bytes = Buffer.alloc(0);
  const hash = {
    update: (text: string) => {
      bytes = Buffer.from(text);
      return hash;
    },
    digest: (encoding?: string) => {
      const digest = sha256(bytes);
      return encoding ? digest.toString(encoding) : digest;
    },
  };
  return hash;
}

function sha256(message: Uint8Array): Buffer {
  // The end of the last block is the length in bits, as a 64-bit number.
  const blocks = Math.ceil((message.length + 9) / BLOCK_BYTES);
  const padded = new DataView(new ArrayBuffer(blocks * BLOCK_BYTES));
  new Uint8Array(padded.buffer).set(message);
  padded.setUint8(message.length, 0x80);
  padded.setUint32(padded.byteLength - 4, message.length * 8);
  let state = START;
  for (let at = 0; at < padded.byteLength; at += BLOCK_BYTES) state = withBlock(state, padded, at);
  const digest = new DataView(new ArrayBuffer(32));
  for (const [at, word] of state.entries()) digest.setInt32(4 * at, word);
  return new Buffer(digest.buffer, 0, digest.byteLength);
}

/** The state after another block, which begins at this byte. Source: FIPS 180-4, section 6.2.2. */
function withBlock(state: readonly number[], message: DataView, at: number): number[] {
  const words: number[] = [];
  let [a, b, c, d, e, f, g, h] = state as [number, number, number, number, number, number, number, number];
  for (const [round, constant] of ROUNDS.entries()) {
    words.push(round < 16 ? message.getInt32(at + 4 * round) : nextWord(words));
    const choice = (e & f) ^ (~e & g);
    const majority = (a & b) ^ (a & c) ^ (b & c);
    const first = h + (turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)) + choice + constant + words[round]!;
    const second = (turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)) + majority;
    h = g;
    g = f;
    f = e;
    e = (d + first) | 0;
    d = c;
    c = b;
    b = a;
    a = (first + second) | 0;
  }
  return [a, b, c, d, e, f, g, h].map((word, index) => (word + state[index]!) | 0);
}

function nextWord(words: readonly number[]): number {
  const early = words.at(-15)!;
  const late = words.at(-2)!;
  const one = turn(early, 7) ^ turn(early, 18) ^ (early >>> 3);
  const other = turn(late, 17) ^ turn(late, 19) ^ (late >>> 10);
  return (words.at(-16)! + one + words.at(-7)! + other) | 0;
}

/** Rotates the bits of a word to the right. */
function turn(word: number, bits: number): number {
  return (word >>> bits) | (word << (32 - bits));
}

function firstPrimes(count: number): number[] {
  const primes: number[] = [];
  for (let number = 2; primes.length < count; number++)
    if (primes.every((prime) => number % prime !== 0)) primes.push(number);
  return primes;
}
