/** Guesses from paths alone whether an upload holds several people's work, or several versions of one learner's. */

/**
 * A callback that receives the paths of an upload's versions of one file, which might be from several people.
 * @param usual that file's path in a course folder
 */
export type NoteVersions = (paths: readonly string[], usual: string) => void;

/** Words that say what a copy is, rather than whose. */
const NOT_A_NAME = new Set(
  [
    'draft final old new latest copy backup bak first second version attempt fixed original unfinished',
    'typescript ts python py js node go java rust',
    'dsc course work src code homework solution my session on call oncall from scratch',
    'zip tar gz tgz json txt',
  ].flatMap((line) => line.split(' ')),
);

/** How people and browsers number versions: `v2`, `final2`, `work (1)`, and `retry-1.ts`. A number on its own can be a learner's id. */
const VERSION_NUMBER =
  /(?<![a-z])(v|version|draft|final|copy|attempt)[ _-]?\d{1,2}(?!\d)|\(\d+\)|-\d{1,2}(?=\.(ts|py|txt)$)/g;

/**
 * @param paths where an upload has versions of the same file
 * @param usual that file's path in a course folder, and other words that every learner's path can have
 * @returns one path for each person that they seem to be from; none if no path has a name in it
 */
export function ownersAmong(paths: readonly string[], usual: string): string[] {
  const expected = new Set(wordsIn(usual));
  const words = paths.map((path) => wordsIn(path).filter((word) => !expected.has(word)));
  const counts = Map.groupBy(
    words.flatMap((each) => [...new Set(each)]),
    (word) => word,
  );
  const owners = new Map<string, string>();
  for (const [index, path] of paths.entries()) {
    const name = words[index]!.filter((word) => counts.get(word)!.length < paths.length).join(' ');
    if (name !== '' && !owners.has(name)) owners.set(name, path);
  }
  return [...owners.values()];
}

function wordsIn(path: string): string[] {
  const words =
    path
      .toLowerCase()
      .replace(VERSION_NUMBER, '')
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return words.filter((word) => !NOT_A_NAME.has(word));
}
