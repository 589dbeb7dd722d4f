import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderIdentity, move } from '../../machine/files/files.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import type { ProcessIdentity } from '../../machine/processes/process-control.ts';

export interface ProcessRecord extends ProcessIdentity {
  service: string;
}

/**
 * Reads the latest process of each service. Records are the names of empty files, `run/<folder>/node1@4711@86221`, so damaged
 * contents can't make dsc lose a process. `<folder>` is the folder's identity, so a copied folder has no processes.
 * @param home the stack's folder
 */
export async function readProcessRecords(home: string): Promise<ProcessRecord[]> {
  const names = await readdir(recordsFolder(home)).catch(ifMissing([]));
  return names.flatMap((name) => {
    const [, service, pid, startedAt] = /^(.+)@(\d+)@(.+)$/.exec(name) ?? [];
    return service && startedAt ? [{ service, pid: Number(pid), startedAt }] : [];
  });
}

/** Replaces the service's earlier record atomically. */
export async function writeProcessRecord(home: string, record: ProcessRecord): Promise<void> {
  const earlier = (await readProcessRecords(home)).find(({ service }) => service === record.service);
  const folder = recordsFolder(home);
  const file = join(folder, fileName(record));
  await mkdir(folder, { recursive: true });
  if (earlier) await move(join(folder, fileName(earlier)), file);
  else await writeFile(file, '');
}

/** A process as a key for a map. */
export function keyOf({ pid, startedAt }: ProcessIdentity): string {
  return `${pid} ${startedAt}`;
}

/** It also has the other files about this machine's processes. */
export function recordsFolder(home: string): string {
  return join(home, 'run', folderIdentity(home) ?? 'nowhere');
}

function fileName({ service, pid, startedAt }: ProcessRecord): string {
  return `${service}@${pid}@${startedAt}`;
}
