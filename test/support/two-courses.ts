import { onTestFinished } from 'vitest';
import { serveBook } from '../../src/book/server/serve.ts';
import { recordServer } from '../../src/book/server/served-book.ts';
import { madeUpNodes } from './running-nodes.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** A book's server exits once its record is gone. */
export const BOOK = { url: 'http://127.0.0.1:1/secret', pid: 1 };

/** Two course folders on one machine, each with nodes, their data, and a book. */
export async function twoCourses() {
  const here = await madeUpNodes('3');
  const { engine } = here;
  const elsewhere = await madeUpNodes('3', engine);
  for (const { course } of [here, elsewhere]) await recordServer(course, BOOK);
  return { here, elsewhere, engine };
}

/** Serves an empty book for a course folder, until the test ends. */
export async function serveEmptyBook(course: string): Promise<void> {
  const server = await serveBook(await temporaryFolder(), 0);
  onTestFinished(() => server.close());
  await recordServer(course, { url: server.url, pid: process.pid });
}
