import { expect, test } from 'vitest';
import { PlainBook } from '../../../../../src/book/server/plain-book.ts';

// mdBook's pages get the same head, from book/theme/head.hbs.
test('a page tells Dark Reader to leave its colors alone', async () => {
  expect(await new PlainBook().page('/introduction.html')).toContain('<meta name="darkreader-lock">');
});
