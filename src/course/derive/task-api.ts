/** What a learner writes a function against: the types and helpers that our version uses, without that version. */
import { posix } from 'node:path';
import { exerciseFile, type Language } from '../lessons/languages.ts';
import { type Declaration, declarationsIn } from './declarations.ts';
import { deriveTree, solutionOf } from './derive-tree.ts';
import { wordsOf } from './edited-file.ts';
import { findFunction, type Sources } from './our-versions.ts';
import type { Task } from './tasks.ts';

export interface TaskApi {
  /** The function's own. */
  signature: string;
  /** The name of its class, if it's a method. */
  owner: string | undefined;
  /** Those that the function names come first, and then the types that those lead to. */
  entries: ApiEntry[];
}

/** A type has all its public fields, including inherited ones, but only the methods that the task needs. */
export interface ApiEntry extends Declaration {
  /** In the starter: `store/ring.ts`. */
  file: string;
}

/** @throws Error if our solution has no such function */
export async function apiOf(
  { session, name, file }: Pick<Task, 'session' | 'name' | 'file'>,
  language: Language,
): Promise<TaskApi> {
  const ours = findFunction(await solutionOf(language, session), { id: name, file }, language);
  if (!ours) throw new Error(`${file} has no function ${name}`);
  const starter = await deriveTree(language, { session, kind: 'starter' });
  const path = exerciseFile(file, language);
  const used = new Set(wordsOf(ours.text));
  const isUsed = (member: Declaration) => used.has(member.name.replace('#', ''));
  const ownMembers: string[] = ours.text.match(/(?<=\b(this|self)\.)#?\w+/g) ?? [];
  const namedIn = (text: string, from: string) => {
    const visible = visibleIn(from, starter, language);
    return wordsOf(text.replace(/(?<!\.)\.#?\w+/g, '')).flatMap(
      (word) => visible.find((each) => each.name === word) ?? [],
    );
  };
  const membersOf = (type: ApiEntry): ApiEntry[] => {
    const bases = /^(?:class|interface) .*?(?:extends |\()(.*)/.exec(type.signature)?.[1] ?? '';
    const own = type.members.map((member) => ({ ...member, file: type.file }));
    return [...namedIn(bases, type.file).flatMap(membersOf), ...own];
  };

  const inFile = entriesOf(path, starter, language);
  const isItself = (each: Declaration) => each.name === ours.name;
  const owner = inFile.some(isItself) ? undefined : inFile.findLast(({ members }) => members.some(isItself));
  const entries: ApiEntry[] = [];
  const queue = [owner ?? [], namedIn(ours.text, path).filter((each) => !isItself(each))].flat();
  for (const entry of queue) {
    if (entries.some((known) => known.name === entry.name)) continue;
    const isShown = (member: Declaration) => {
      if (/^(constructor|__init__)$/.test(member.name)) return ours.text.includes(`${entry.name}(`);
      if (entry === owner) return ownMembers.includes(member.name);
      return !/^[#_]/.test(member.name) && (isUsed(member) || !/^(async )?\w+[(<]/.test(member.signature));
    };
    const members = membersOf(entry).filter(isShown);
    entries.push({ ...entry, members });
    const leads = entry.members.length > 0 ? members.filter(isUsed) : [entry];
    // A type that the function only passes on needs no explanation.
    const isNeeded = (type: ApiEntry) =>
      /^[A-Z][a-z]/.test(type.name) && (type.members.length === 0 || membersOf(type).some(isUsed));
    for (const lead of leads) queue.push(...namedIn(lead.signature, lead.file).filter(isNeeded));
  }
  const signature = (owner?.members ?? inFile).find(isItself)?.signature ?? '';
  return { signature, owner: owner?.name, entries };
}

function entriesOf(file: string, sources: Sources, language: Language): ApiEntry[] {
  return declarationsIn(sources.get(file) ?? '', language).map((each) => ({ ...each, file }));
}

const IMPORTS = {
  typescript: /^import (?:type )?\{(?<names>[^}]*)\} from '(?<from>.*)'/gm,
  python: /^ *from (?<from>\S+) import (?<names>\([^)]*\)|.*)/gm,
};

/** What a file declares, and what it imports from the course's other files. */
function visibleIn(file: string, sources: Sources, language: Language): ApiEntry[] {
  const imported = [...(sources.get(file) ?? '').matchAll(IMPORTS[language])].flatMap(({ groups }) => {
    const { from = '', names = '' } = groups ?? {};
    const other =
      language === 'python' ? `${from.replaceAll('.', '/')}.py` : posix.join(posix.dirname(file), from);
    return entriesOf(other, sources, language).filter(({ name }) => wordsOf(names).includes(name));
  });
  return [...entriesOf(file, sources, language), ...imported];
}
