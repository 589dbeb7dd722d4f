/** What keeps the step "deploy it" from being done, for the loop and for `dsc status`. */
import { relative } from 'node:path';
import { courseFolderOf } from '../../course/workspace/workspace.ts';
import type { Deployment } from '../../session/deployment.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import { listWords } from '../../systems/display.ts';
import { unbroken } from '../output/paragraph.ts';

/** Its path in the course folder, so that a project's file isn't mistaken for the guided course's. */
export function composePath({ workspace, composeFile }: SessionTarget): string {
  return unbroken(relative(courseFolderOf(workspace), composeFile));
}

/** Paragraphs, and indented lines that mustn't be wrapped. Empty if there's nothing to wait for or to correct. */
export function obstacleTexts(found: Deployment, target: SessionTarget): string[] {
  switch (found.state) {
    case 'ports-in-use': {
      const places = found.folders.map((folder) =>
        folder === target.workspace ? 'this folder' : unbroken(folder),
      );
      return [`The nodes of ${listWords(places)} have the ports that Compose needs.`];
    }
    case 'incomplete':
      return [`dsc found your stack, and is waiting for ${found.missing.join(', ')}.`];
    case 'misnamed':
      return [
        `${found.node} responds under the name ${found.id}. Set its NODE_ID to ${found.node} in ${composePath(target)}.`,
        `Then run ${unbroken('docker compose up --detach')} again.`,
      ];
    case 'peers-missing':
      return [
        `All nodes respond, but they don't all know each other. Add these to PEERS in ${composePath(target)}:`,
        ...found.gaps.map(
          ({ node, lacks, line }) => `  ${line ? `line ${line}, ` : ''}${node}: ${lacks.join(',')}`,
        ),
        `Then run ${unbroken('docker compose up --detach')} again.`,
      ];
    case 'electing':
      return ['All nodes respond, and dsc is waiting for them to agree on a leader.'];
    case 'unavailable':
    case 'not-started':
    case 'done':
      return [];
  }
}
