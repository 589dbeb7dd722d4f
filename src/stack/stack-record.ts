import { join, relative, resolve } from 'node:path';
import { atomicWrite, PRIVATE } from '../machine/files/atomic-write.ts';
import { folderIdentity, readJson } from '../machine/files/files.ts';
import type { ComposeModel } from './compose/model.ts';
import type { Placement, RuntimeName } from './runtime.ts';

/** What a later dsc command needs to find a stack again. */
export interface StackRecord {
  runtime: RuntimeName;
  /** The Compose file that the nodes were started with. */
  model: ComposeModel;
  placement: Placement;
  /** See `Stack.settings`. */
  settings?: Record<string, string>;
  /** For each started service, the variables that differ from the Compose file. */
  started: Record<string, Record<string, string>>;
  /** For each service, the `codeVersion` of the code that it was started with. */
  code?: Record<string, string>;
}

/**
 * The record as plain JSON, in `<home>/stack.json`. Paths are relative to the home folder, so they still work
 * after it's moved. The file is private, because it has the proxy's token.
 */
interface RecordFile extends StackRecord {
  format: 2;
  /** Identity of the home folder. It doesn't match in a copy, because the nodes belong to the original. */
  folder: string;
}

/**
 * @returns undefined if there's no record, if it's damaged, or if the home folder is a copy of the one it was
 *   written for
 */
export async function readStackRecord(home: string): Promise<StackRecord | undefined> {
  const folder = folderIdentity(home);
  const isOwn = (record: RecordFile) => record.format === 2 && record.folder === folder;
  const record = await readJson<RecordFile>(join(home, 'stack.json'), isOwn);
  return record && { ...record, model: withPaths(record.model, (path) => resolve(home, path)) };
}

export async function writeStackRecord(home: string, record: StackRecord): Promise<void> {
  const file: RecordFile = {
    format: 2,
    folder: folderIdentity(home)!,
    ...record,
    model: withPaths(record.model, (path) => relative(home, path)),
  };
  await atomicWrite(join(home, 'stack.json'), `${JSON.stringify(file, null, 2)}\n`, PRIVATE);
}

function withPaths(model: ComposeModel, change: (path: string) => string): ComposeModel {
  const services = model.services.map((service) =>
    service.build
      ? { ...service, build: { ...service.build, context: change(service.build.context) } }
      : service,
  );
  return { ...model, file: change(model.file), services };
}
