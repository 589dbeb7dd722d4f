/** SECURITY.md, "What dsc protects": where the commands that open the book put its secret. */
import { once } from 'node:events';
import { join } from 'node:path';
import open from 'open';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { renderedBook } from '../../../src/book/mdbook/mdbook.ts';
import { findServer, recordServer } from '../../../src/book/server/served-book.ts';
import { run as runBook } from '../../../src/cli/commands/book.ts';
import { runLoop } from '../../../src/cli/loop/loop.ts';
import { isWindows } from '../../../src/machine/system.ts';
import { Engine } from '../../../src/verify/engine.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { madeUpTerminal } from '../../support/made-up-terminal.ts';
import { filesWith } from '../../support/secrets.ts';
import { serve } from '../../support/small-book.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('open');
vi.mock('../../../src/book/mdbook/mdbook.ts', () => ({ renderedBook: vi.fn() }));

describe('other users', () => {
  describe.runIf(!isWindows)("it's only in private files, and not on the browser's command line", () => {
    async function course(): Promise<string> {
      const folder = await courseIn(await temporaryFolder(), '1');
      const umask = process.umask(0);
      onTestFinished(() => void process.umask(umask));
      vi.mocked(open).mockClear();
      return folder;
    }

    test('with dsc book, whether or not the book is already being served', async () => {
      const cwd = await course();
      const book = await temporaryFolder();
      await writeTree(book, { 'index.html': '' });
      vi.mocked(renderedBook).mockReturnValue(book);
      const terminal = madeUpTerminal(cwd);
      const serving = runBook({ open: true }, terminal.context);
      onTestFinished(async () => {
        terminal.interrupt();
        await serving;
      });
      await expect.poll(() => findServer(cwd)).toBeDefined();
      await runBook({ open: true }, madeUpTerminal(cwd).context);

      const page = join(cwd, '.dsc', 'open.html');
      expect(vi.mocked(open).mock.calls).toEqual([[page], [page]]);
      const secret = new URL((await findServer(cwd))!.url).pathname.slice(1);
      expect(await filesWith(secret, cwd)).toEqual({
        '.dsc/book-address.json': '600',
        '.dsc/book.json': '600',
        '.dsc/open.html': '600',
      });
    });

    test("with the loop's key for reading", async () => {
      const cwd = await course();
      const { url, secret } = await serve();
      await recordServer(cwd, { url, pid: process.pid });
      const engine = new Engine();
      vi.spyOn(engine, 'verify').mockImplementation(async (_plan, { signal }) => {
        if (!signal.aborted) await once(signal, 'abort');
        throw signal.reason;
      });
      const terminal = madeUpTerminal(cwd);
      const looping = runLoop({ check: [], watch: true, simulated: true }, terminal.context, engine);
      await expect.poll(terminal.written).toContain(' read');
      terminal.press('r');
      await expect.poll(() => vi.mocked(open).mock.calls).toHaveLength(1);
      terminal.interrupt();
      await looping;
      expect(open).toHaveBeenCalledWith(join(cwd, '.dsc', 'open.html'));
      expect(await filesWith(secret, cwd)).toEqual({ '.dsc/book.json': '600', '.dsc/open.html': '600' });
    });
  });
});
