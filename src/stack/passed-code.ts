/** Which versions of the learner's code have passed a session. Unlike a stack's record, this outlasts `dsc start`. */
import { join } from 'node:path';
import * as v from 'valibot';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readCache } from '../machine/files/json-file.ts';

/** For each session, the `codeVersion` of each folder that has passed it. */
const FileSchema = v.record(v.string(), v.array(v.string()));

/** @param home the stack's home folder */
export async function readPassedCode(home: string, session: number): Promise<string[]> {
  return (await readCache(fileOf(home), FileSchema))?.[session] ?? [];
}

/** Replaces what `readPassedCode` returns for this session. */
export async function writePassedCode(home: string, session: number, versions: string[]): Promise<void> {
  const passed = { ...(await readCache(fileOf(home), FileSchema)), [session]: versions };
  await atomicWrite(fileOf(home), `${JSON.stringify(passed, null, 2)}\n`);
}

function fileOf(home: string): string {
  return join(home, 'passed-code.json');
}
