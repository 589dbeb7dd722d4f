/** Works out who handed in what, from the names that a learning management system (LMS) gives to files. */
import type { Dirent } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, join, posix, sep } from 'node:path';
import { decodeText } from '../../machine/files/files.ts';
import { isArchive, listArchive, newLimits } from './archives.ts';
import { canBeWork, type Entry, listOnDisk } from './entries.ts';
import { isLmsName, type LmsName, parseLmsNames } from './lms-names.ts';

/** How many files a whole class can have, with everyone's packages. */
const MAX_DOWNLOADED = 1_000_000;

/** In bytes. Blackboard's receipt for an attempt includes the learner's comments, so it can be long. */
const MAX_RECEIPT = 100_000;

export interface Learner {
  name: string;
  /** Canvas's user id, Moodle's participant number, or Blackboard's username. Empty if the work came from elsewhere. */
  lmsId: string;
}

/** All that one learner has handed in. */
export interface Upload extends Learner {
  /** The absolute path of its first file or folder. It can point inside an archive. */
  place: string;
  /** The names of its files or folders, without what the LMS has added. */
  handedIn: string[];
  /** Only Blackboard's download can have more than one. */
  attempts: number;
  /** See `LmsName`. */
  isDoubtful: boolean;
  /** @throws Error if the files can't be listed */
  list(): Promise<Entry[]>;
}

/** A file or folder on the command line, or at the top of an LMS's download. */
type Part = Pick<Upload, 'place' | 'list'>;

/**
 * @param places absolute paths. Any of them can be the download with the whole class.
 * @param onePerson the base names of places that must not be treated as such a download
 */
export async function findUploads(
  places: readonly string[],
  onePerson: readonly string[] = [],
): Promise<Upload[]> {
  const parts: Part[] = [];
  for (const place of places) {
    const download = onePerson.includes(basename(place))
      ? undefined
      : await openDownload(place, places.length);
    parts.push(...(download ?? [onDisk(place)]));
  }
  const allPlaces = parts.map(({ place }) => place);
  const lmsNames = await parseLmsNames(
    allPlaces.map((place) => basename(place)),
    (index) => firstLineOf(parts[index]!),
  );
  const plainNames = nameAll(allPlaces);
  const named = parts.map((part, index) => ({
    ...part,
    ...(lmsNames[index] ?? { name: plainNames[index]!, id: '', file: '' }),
  }));
  const byLearner = Map.groupBy(named, ({ name, id }) => labelOf({ name, lmsId: id }));
  return [...byLearner.values()].map(uploadOf);
}

/** A file from a later attempt replaces one of the same name. The others stay, because learners often send only what they've fixed. */
function uploadOf(own: readonly (Part & LmsName)[]): Upload {
  const { name, id, place, isDoubtful = false } = own[0]!;
  const isReplaced = ({ file, attempt = '' }: LmsName) =>
    own.some((later) => later.file === file && (later.attempt ?? '') > attempt);
  const work = own.filter((part) => !part.isReceipt && !isReplaced(part));
  const entriesOf = async ({ place, file, list }: Part & LmsName) =>
    (await list())
      .map((entry) => (file && entry.path === basename(place) ? { ...entry, path: file } : entry))
      .filter(({ path }) => canBeWork(path));
  return {
    name,
    lmsId: id,
    place,
    isDoubtful,
    handedIn: work.map((part) => part.file || basename(part.place)),
    attempts: new Set(own.map(({ attempt }) => attempt)).size,
    list: async () => (await Promise.all(work.map(entriesOf))).flat(),
  };
}

function onDisk(place: string): Part {
  return { place, list: () => listOnDisk(place) };
}

/** @returns an empty string unless it's a small file that can be read */
async function firstLineOf({ list }: Part): Promise<string> {
  const [entry] = await list().catch(() => []);
  if (!entry?.isRegular || entry.bytes > MAX_RECEIPT) return '';
  const content = await entry.read().then(decodeText, () => '');
  return content.slice(0, 500).split('\n')[0]!;
}

/** Tells learners apart, even if they have the same name: `Ann Lee_4711`. */
export function labelOf({ name, lmsId }: Learner): string {
  return lmsId ? `${name}_${lmsId}` : name;
}

/**
 * @param total how many places were named
 * @returns undefined unless it's what an LMS delivers for "download all"
 */
async function openDownload(place: string, total: number): Promise<Part[] | undefined> {
  if (isLmsName(basename(place))) return undefined;
  const found = await stat(place);
  let parts: Part[] = [];
  if (found.isFile() && isArchive(place)) parts = await partsOfArchive(place);
  // One folder among many is a learner's.
  if (found.isDirectory() && total === 1) parts = await partsOfFolder(place);
  // One learner's work can have a name in it that happens to match.
  const fromLms = await parseLmsNames(
    parts.map((part) => basename(part.place)),
    async () => '',
  );
  return fromLms.filter(Boolean).length > parts.length / 2 ? parts : undefined;
}

/**
 * The files and folders at the top of a folder. If it can't be opened, there are none, so it's treated as one learner's
 * upload, whose row in the reports shows the error.
 */
async function partsOfFolder(place: string): Promise<Part[]> {
  const children = await readdir(place, { withFileTypes: true }).catch(() => []);
  const isWork = (child: Dirent) =>
    child.isDirectory() ? isHandedIn(`${child.name}/`) : child.isFile() && isHandedIn(child.name);
  return children.filter(isWork).map(({ name }) => onDisk(join(place, name)));
}

/** Even a file that can't be work shows that its learner has handed something in. */
function isHandedIn(path: string): boolean {
  // The whole download can be inside one folder.
  const top = path.split('/', 2);
  const isFromMac = top.some((name) => name === '__MACOSX' || name.startsWith('._'));
  return canBeWork(path) || (top.some(isLmsName) && !isFromMac);
}

/** Like `partsOfFolder`, for an archive. If everything is inside one folder, returns that folder's contents. */
async function partsOfArchive(place: string): Promise<Part[]> {
  const entries = await readFile(place)
    .then((content) => listArchive(content, basename(place), newLimits(MAX_DOWNLOADED, isHandedIn)))
    .catch(() => []);
  return partsAmong(entries, place);
}

function partsAmong(entries: readonly Entry[], place: string, depth = 0): Part[] {
  const byTop = [...Map.groupBy(entries, ({ path }) => path.split('/')[0]!)];
  return byTop.flatMap(([top, below]) => {
    const inside = below.map((entry) => ({ ...entry, path: posix.relative(top, entry.path) || top }));
    const isWrapper = depth === 0 && byTop.length === 1 && !isLmsName(top) && below[0]?.path !== top;
    return isWrapper
      ? partsAmong(inside, join(place, top), 1)
      : { place: join(place, top), list: async () => inside };
  });
}

/** Unique names: `ann`, or `ann-dsc-course` if the folders themselves have the same name. */
function nameAll(places: readonly string[]): string[] {
  const parts = places.map((place) => place.split(sep).filter(Boolean));
  const ending = (length: number) => parts.map((each) => each.slice(-length).join('-'));
  const areUnique = (names: string[]) =>
    new Set(names.map((name) => name.toLowerCase())).size === names.length;
  return [1, 2, 3, 4].map(ending).find(areUnique) ?? ending(1).map((name, index) => `${name}-${index + 1}`);
}
