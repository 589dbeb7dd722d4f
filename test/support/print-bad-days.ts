/**
 * Prints a digest of everything that's recorded about each of a few bad days.
 *   node test/support/print-bad-days.ts <file with a Setup as JSON> <seed>...
 */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { statusOf } from '../../src/verify/outcome.ts';
import { Workers } from '../../src/verify/pool/workers.ts';

const [file, ...seeds] = process.argv.slice(2);
const workers = new Workers(1);
workers.setUp(JSON.parse(await readFile(file!, 'utf8')));
for (const seed of seeds.map(Number)) {
  const { ms: _, ...judged } = await workers.judge({ id: 'bad-day', seed, record: true });
  console.log(
    seed,
    statusOf(judged.outcome),
    createHash('sha256').update(JSON.stringify(judged)).digest('hex'),
  );
}
await workers.close();
