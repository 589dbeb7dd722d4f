/**
 * A home folder can have data without a record that dsc recognizes: the folder is shared between machines, it's a copy,
 * or the record is damaged. Only `dsc start` and `dsc stop` delete such data, as they do any other, and they say so.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DISK_FOLDERS } from './runtime.ts';
import { readStackRecord, recordFile, recordOrigin } from './stack-record.ts';

const ORIGINS = {
  'other-machine': 'is from another machine',
  'other-folder': 'was copied from another folder',
  unknown: 'has no record that dsc can read',
};

/** Whether a stack has left its record or its nodes' data in this home folder, whether dsc recognizes it or not. */
export function hasStackFiles(home: string): boolean {
  return existsSync(recordFile(home)) || hasDataFolder(home);
}

/** A sentence about where the data is from; undefined if there's none, or if dsc recognizes its record. */
export async function describeUnrecognizedData(home: string): Promise<string | undefined> {
  if (await readStackRecord(home)) return undefined;
  const origin = await recordOrigin(home);
  // The data of containers isn't in the folder, but the other machine needs the record to find it.
  if (origin !== 'other-machine' && !hasDataFolder(home)) return undefined;
  return `Your nodes' data ${ORIGINS[origin]}.`;
}

/** What a command says when it has deleted that data. Call it beforehand. Undefined if there's nothing to say. */
export async function deletionNotice(home: string): Promise<string | undefined> {
  if (!hasDataFolder(home) || (await readStackRecord(home))) return undefined;
  return `Deleted the earlier nodes' data, which ${ORIGINS[await recordOrigin(home)]}.`;
}

function hasDataFolder(home: string): boolean {
  return existsSync(join(home, DISK_FOLDERS.own));
}
