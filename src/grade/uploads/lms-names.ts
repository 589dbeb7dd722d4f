import { isArchive } from './archives.ts';

/** Reads the names that a learning management system (LMS) gives to the files in its "download all". */

/** `leeann_LATE_4711_90210_retry.ts`: the user's id, and then the attachment's. Text and links have no attachment. */
const CANVAS =
  /^(?<name>.+?)(_LATE)?_(?<id>\d+|(?<=anon_)[a-zA-Z\d]{5})_((?<attachment>\d+)_(?<file>.+\.\w+|\w*file)|(text|link)\.html)$/;

/** `Ann Lee_4711_assignsubmission_file` is either a folder, or the beginning of a file's name. */
const MOODLE = /^(?<name>.+?)_(?<id>\d+)_assignsubmission_[a-z]+_?(?<file>.*)$/;

/** `HW1_alee_attempt_2026-09-30-22-10-05_retry.ts`: the assignment, and the username. A receipt ends with the time and `.txt`. */
const BLACKBOARD = /^(?<head>.+?_.+?)_attempt_(?<time>\d{4}(-\d\d){5})(_(?<file>.+)|\.txt)$/;

/** The first line of Blackboard's receipt: `Name: Ann Lee (alee)`. */
const RECEIPT = /^[^:\n]+: *(?<name>.+) \((?<id>[^()\n]+)\)\s*$/;

/** Whose file it is. */
export interface LmsName {
  name: string;
  id: string;
  /** The name that the learner gave it. Empty if it's a folder, or text that they typed in. */
  file: string;
  /** The time of the attempt: `2026-09-30-22-10-05`. Only Blackboard's download can have several attempts. */
  attempt?: string;
  /** Whether it's Blackboard's note about an attempt, rather than work. */
  isReceipt?: boolean;
  /** Whether the name might only look like one of Canvas's, as `lab_1_20261001_ann.zip` does. */
  isDoubtful?: boolean;
}

/** Whether one of these LMSs might have given this name to a learner's file. */
export function isLmsName(name: string): boolean {
  // Blackboard's own download can look like a file from Canvas: `gradebook_202610_4711_HW1.zip`.
  return !name.startsWith('gradebook_') && [CANVAS, MOODLE, BLACKBOARD].some((pattern) => pattern.test(name));
}

/**
 * @param names the names of all files and folders in a download
 * @param firstLineOf returns the first line of the receipt at this index of `names`, or '' if it can't be read
 * @returns for each name, whose it is; undefined if it isn't from an LMS
 */
export async function parseLmsNames(
  names: readonly string[],
  firstLineOf: (index: number) => Promise<string>,
): Promise<(LmsName | undefined)[]> {
  const others = fromCanvasOrMoodle(names);
  const blackboard = await fromBlackboard(names, firstLineOf);
  // Learners choose how a name ends, and instructors how it begins, so a name can fit two LMSs. The majority decides.
  const isBlackboard = blackboard.filter(Boolean).length > names.length / 2;
  return names.map((_, n) => (isBlackboard ? (blackboard[n] ?? others[n]) : (others[n] ?? blackboard[n])));
}

function fromCanvasOrMoodle(names: readonly string[]): (LmsName | undefined)[] {
  const parsed = names.map((name) => {
    const matches = [MOODLE, CANVAS]
      .map((pattern) => pattern.exec(name)?.groups)
      .filter((groups) => groups !== undefined);
    // Learners choose how the name ends, so the id that comes first is the LMS's.
    return isLmsName(name)
      ? matches.sort((one, other) => one.name!.length - other.name!.length)[0]
      : undefined;
  });
  // `cs_101_2026_ann.zip` and `cs_101_2026_bob.zip` aren't one learner's files, because Canvas never uses an attachment's id twice.
  const isShared = (attachment: string) =>
    parsed.filter((each) => each?.attachment === attachment).length > 1;
  // In a download from Canvas, each learner's files begin with another name, and have another id.
  const isCommon = (field: 'name' | 'id', value: string) =>
    parsed.filter((each) => each?.[field] === value).length >= parsed.filter(Boolean).length / 2;
  // And few of them hand in more than one archive.
  const archives = parsed.filter((each) => isArchive(each?.file ?? ''));
  const haveManyArchives = archives.length > 1.5 * new Set(archives.map((each) => each?.id)).size;
  return parsed.map((groups) => {
    const { name, id = '', attachment, file = '' } = groups ?? {};
    if (!name || (attachment && isShared(attachment))) return undefined;
    const isDoubtful =
      attachment !== undefined && (isCommon('name', name) || isCommon('id', id) || haveManyArchives);
    return { name, id, file, isDoubtful };
  });
}

/** Both the assignment and the username can have underscores, so only a receipt says for sure where one ends. */
async function fromBlackboard(
  names: readonly string[],
  firstLineOf: (index: number) => Promise<string>,
): Promise<(LmsName | undefined)[]> {
  const parsed = names.map((name) => BLACKBOARD.exec(name)?.groups);
  const heads = [...new Set(parsed.flatMap((groups) => groups?.head ?? []))];
  const learners = new Map<string, Pick<LmsName, 'name' | 'id'>>();
  for (const [index, groups] of parsed.entries()) {
    if (!groups?.head || groups.file) continue;
    const { name, id } = RECEIPT.exec(await firstLineOf(index))?.groups ?? {};
    if (name && id && groups.head.endsWith(`_${id}`)) learners.set(groups.head, { name, id });
  }
  return parsed.map((groups) => {
    const { head, time = '', file = '' } = groups ?? {};
    if (!head) return undefined;
    const username = withoutCommonWords(head, heads);
    const learner = learners.get(head) ?? { name: username, id: username };
    return { ...learner, file, attempt: time, isReceipt: file === '' };
  });
}

/** Drops the leading `_`-separated words that every string in `all` shares, but never the last word. */
function withoutCommonWords(text: string, all: readonly string[]): string {
  const words = text.split('_');
  const isCommon = (count: number) =>
    all.every((each) => each.startsWith(`${words.slice(0, count).join('_')}_`));
  let count = 0;
  while (isCommon(count + 1)) count++;
  return words.slice(count).join('_');
}
