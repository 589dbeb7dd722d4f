import { existsSync } from 'node:fs';
import * as v from 'valibot';
import { courseFolderOf, stateFolder } from '../course/workspace/workspace.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readCache } from '../machine/files/json-file.ts';
import type { RuntimeName } from '../stack/runtime.ts';

/**
 * The runtime that was last requested in a course folder, for nodes that start without --runtime. If none was
 * requested in a project's or an incident's folder, it inherits the choice of the course around it.
 * @returns undefined unless it's `process`, because Docker is the default anyway
 */
export function chosenRuntime(workspace: string): Promise<RuntimeName | undefined> {
  const folder = existsSync(fileOf(workspace)) ? workspace : courseFolderOf(workspace);
  return readCache(fileOf(folder), v.literal('process'));
}

export function rememberRuntime(workspace: string, name: RuntimeName): Promise<void> {
  return atomicWrite(fileOf(workspace), `${JSON.stringify(name)}\n`);
}

/** Not in dsc.json, because learners take that file to other machines. */
function fileOf(workspace: string): string {
  return stateFolder(workspace, 'runtime.json');
}
