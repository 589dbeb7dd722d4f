import { recordServer } from '../../src/book/server/served-book.ts';
import { madeUpNodes } from './running-nodes.ts';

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
