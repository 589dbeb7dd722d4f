import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { WorkspaceBackend } from '../../../src/book/server/panel-backend.ts';
import { serveBook } from '../../../src/book/server/serve.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { stepsOf } from '../../../src/observe/model/replay.ts';
import { checkResults, chosenCheck, newestFailed } from '../../../src/observe/recording/runs.ts';
import { launchChromium } from '../../support/chromium.ts';
import { dsc } from '../../support/dsc.ts';
import { visit } from '../../support/live-page.ts';
import { builtBook } from '../../support/rendered-book.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('each failure of a run is replayed with its own nodes, and with the entry that differs in view', async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 9);
  const file = join(workspace, 'typescript', 'consensus', 'replication.ts');
  const code = await readFile(file, 'utf8');
  const bug = 'if (entry.index <= lastIndex(node.log)) continue;';
  await writeFile(file, code.replace('cutFrom(node.log, entry.index);', bug));
  const { stdout } = await dsc('verify 9 --all --simulated --seed 635300'.split(' '), workspace);
  const { id, events } = (await newestFailed(workspace))!;
  // That's the failure in the sentence right above it.
  expect(stdout).toContain('To watch:');
  expect(chosenCheck(events)!.impactOf).toBeDefined();

  const backend = new WorkspaceBackend(workspace);
  const server = await serveBook(await builtBook(), 0, backend);
  const browser = await launchChromium();
  onTestFinished(async () => {
    await browser.close();
    await server.close();
    await backend.end();
  });
  const failures = checkResults(events).filter((check) => stepsOf(check).length > 0);
  expect(failures.length).toBeGreaterThan(2);
  const differing: string[] = [];
  for (const check of failures) {
    const recorded = (await backend.recorded(id, check.id))!;
    const sent = recorded.events.flatMap((event) => (event.type === 'message' ? event.sentAt : []));
    const betweenNodes = stepsOf(check).flatMap(({ event }) =>
      event.type === 'message' && event.from !== 'client' ? event.sentAt : [],
    );
    expect(sent, check.id).toEqual(expect.arrayContaining(betweenNodes));
    const { page, complaints } = await visit(browser, `${server.url}/index.html?run=${id}&check=${check.id}`);
    await page.locator('.ui-replay .cluster-ring').waitFor();
    const [, entry] =
      /entry (\d+) differs/.exec((await page.locator('.ui-replay-report').textContent())!) ?? [];
    if (entry) {
      differing.push(entry);
      expect(await page.locator(`.cluster-log [title^="Entry ${entry},"]`).count(), check.id).toBeGreaterThan(
        1,
      );
    }
    expect(complaints).toEqual([]);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.context().close();
  }
  expect(Math.max(...differing.map(Number))).toBeGreaterThan(20);
});
