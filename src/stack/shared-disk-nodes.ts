/** An earlier dsc can leave nodes running on the shared disk. They have to stop before shared-disk.ts moves it. */
import { PATIENTLY } from './custody.ts';
import { removeRemains } from './remove-stacks.ts';
import { moveSharedFolder, moveSharedVolumes } from './shared-disk.ts';
import type { Stack } from './stack.ts';
import { readAnyRecord, readStackRecord, writeStackRecord } from './stack-record.ts';

/**
 * Removes such nodes, and moves the folder. Call this before a session's disk is read, or the course folder changes its
 * session.
 * @throws UserError `file-newer`
 */
export async function leaveSharedDisk(home: string): Promise<void> {
  if ((await readAnyRecord(home))?.disk === 'compose') await removeRemains(home);
  else await moveSharedFolder(home);
}

/** If these nodes are on the shared disk, moves their data, and starts them again on the session's. */
export async function restartOnOwnDisk(stack: Stack): Promise<void> {
  const { home, model } = stack;
  if (stack.isByHand || stack.ownDisk !== 'compose') return;
  using loan = await stack.lend({}, { ...PATIENTLY, notice: "dsc is moving your nodes' data." });
  // This wipes only the scratch disks, and removes the containers, which hold on to the volumes.
  await stack.wipe(stack.services);
  const disk = (await moveSharedFolder(home))!;
  if (stack.runtimeName === 'docker') await moveSharedVolumes(home, model, disk);
  await writeStackRecord(home, { ...(await readStackRecord(home))!, disk });
  await stack.reload();
  await loan.giveBack();
}
