/** test/matrix/platforms/windows-basics.test.ts has the real watcher under Wine. */
import { watch } from 'chokidar';
import { expect, test, vi } from 'vitest';
import { watchFolders } from '../../../../../src/cli/loop/watch-folders.ts';

vi.mock('node:path', async (original) => (await original()).win32);
vi.mock('chokidar', () => ({ watch: vi.fn(() => ({ on: (event, call) => event === 'ready' && call() })) }));

test("what programs write is no save, although chokidar has forward slashes in Windows' paths", async () => {
  await watchFolders(['C:\\course\\python'], { changed() {}, polls() {} });
  const [, { ignored }] = vi.mocked(watch).mock.calls[0];
  const names = ['__pycache__/retry.pyc', '.mypy_cache/a.json', 'target/debug/out.rs', 'retry.py'];
  expect(names.filter((name) => !ignored(`C:/course/python/${name}`))).toEqual(['retry.py']);
});
