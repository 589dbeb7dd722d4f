/** `dsc book` in a browser. reading.test.ts has the terminal, and where the book opens. */

import open from 'open';
import { beforeEach, expect, test, vi } from 'vitest';
import { buildBook, renderedBook } from '../../../src/book/mdbook/mdbook.ts';
import { findServer } from '../../../src/book/server/served-book.ts';
import { freePorts } from '../../../src/stack/ports.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('open');
vi.mock('../../../src/book/mdbook/mdbook.ts', async (original) => ({
  ...(await original()),
  renderedBook: vi.fn(),
  buildBook: vi.fn(),
}));

beforeEach(async () => {
  const book = await temporaryFolder();
  await writeTree(book, { 'index.html': '' });
  vi.mocked(renderedBook).mockReturnValue(book);
  vi.mocked(open).mockClear();
});

test('--port says where to serve the book, and --no-open only prints the address', async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  const [port] = await freePorts(1);
  const served = atKeyboard(['book', 'chapter-2', '--port', String(port), '--no-open'], course);
  await served.shows(new RegExp(`The book: http://[^/]+:${port}/.*02-message-passing`));
  await expect.poll(() => findServer(course)).toBeDefined();
  expect(open).not.toHaveBeenCalled();

  const second = atKeyboard(['book'], course);
  expect(await second.ended, 'it uses the running server').toBe(0);
  expect(second.screen()).toMatch(new RegExp(`Chapters in session 3:.*:${port}/.*/04-`, 's'));
  expect(open).toHaveBeenCalledOnce();

  served.interrupt();
  await served.ended;
  expect(await findServer(course)).toBeUndefined();
});

test('--port counts even if the book is already being served', async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  atKeyboard(['book'], course);
  await expect.poll(() => findServer(course)).toBeDefined();
  const [port] = await freePorts(1);
  const second = atKeyboard(['book', '--port', String(port)], course);
  await second.shows(/The book: /);
  expect(second.screen()).toContain(`:${port}/`);
});

test("--build builds the book, and doesn't serve it", async () => {
  const { ended, screen } = atKeyboard(['book', '--build'], await temporaryFolder());
  expect(await ended).toBe(0);
  expect(buildBook).toHaveBeenCalledOnce();
  expect(screen()).toContain(`The book is in ${renderedBook()}`);
});
