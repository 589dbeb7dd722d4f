/** What a learner writes a function against: the types and helpers that our version uses, without that version. */
import { exerciseFile, type Language } from '../lessons/languages.ts';
import type { Declaration } from '../source/declaration.ts';
import { readOutline } from '../source/outline.ts';
import { wordsOf } from '../source/words.ts';
import { deriveTree, solutionOf } from './derive-tree.ts';
import { fileOfImport } from './imports.ts';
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

/** What a reader is told about a declaration. */
export type Described = Pick<Declaration, 'name' | 'signature' | 'doc'>;

export interface ApiEntry extends Described {
  /** In the starter: `store/ring.ts`. */
  file: string;
  /** A type has all its public fields, including inherited ones, but only the methods that the task needs. */
  members: Described[];
}

interface InFile extends Declaration {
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
  const used = new Set(wordsOf(ours.text, language));
  // A method can have the same name as a parameter or a variable, so it counts only if it's called on something.
  const isUsed = (member: Declaration) =>
    isCallable(member) ? ours.text.includes(`.${member.name}(`) : used.has(member.name.replace('#', ''));
  const ownMembers: string[] = ours.text.match(/(?<=\b(this|self)\.)#?\w+/g) ?? [];
  const visibleByFile = new Map<string, InFile[]>();
  const namedIn = (text: string, from: string) => {
    const visible = visibleByFile.getOrInsertComputed(from, () => visibleIn(from, starter, language));
    return wordsOf(text.replace(/(?<!\.)\.#?\w+/g, ''), language).flatMap(
      (word) => visible.find((each) => each.name === word) ?? [],
    );
  };
  const membersOf = (type: InFile): InFile[] => {
    const own = type.members.map((member) => ({ ...member, file: type.file }));
    return [...namedIn(type.bases.join(), type.file).flatMap(membersOf), ...own];
  };

  const inFile = entriesOf(path, starter, language);
  const isItself = (each: Declaration) => each.name === ours.name;
  const owner = inFile.find((each) => each.name === ours.owner);
  const entries: ApiEntry[] = [];
  // A function that ours never calls only shares its name with a variable.
  const isNamesake = (each: Declaration) => isCallable(each) && !ours.text.includes(`${each.name}(`);
  const named = namedIn(ours.text, path).filter((each) => !isItself(each) && !isNamesake(each));
  const queue = [owner ?? [], named].flat();
  for (const entry of queue) {
    if (entries.some((known) => known.name === entry.name)) continue;
    const isShown = (member: Declaration) => {
      if (isConstructor(member)) return ours.text.includes(`${entry.name}(`);
      if (entry === owner) return ownMembers.includes(member.name);
      return !/^[#_]/.test(member.name) && (isUsed(member) || !isCallable(member));
    };
    const members = membersOf(entry).filter(isShown);
    entries.push({ ...described(entry), file: entry.file, members: members.map(described) });
    const leads = entry.members.length > 0 ? members.filter(isUsed) : [entry];
    // A type that the function only passes on needs no explanation.
    const isNeeded = (type: InFile) =>
      /^_?[A-Z][a-z]/.test(type.name) && (type.members.length === 0 || membersOf(type).some(isUsed));
    for (const lead of leads) queue.push(...namedIn(lead.signature, lead.file).filter(isNeeded));
  }
  const { signature = '' } = (owner?.members ?? inFile).find(isItself) ?? {};
  return { signature, owner: owner?.name, entries };
}

/** Whether it's a function or a method. */
export function isCallable({ signature }: Described): boolean {
  return /^(async )?#?\w+[(<]/.test(signature);
}

function isConstructor({ name }: Described): boolean {
  return name === 'constructor' || name === '__init__';
}

function described({ name, signature, doc }: Declaration): Described {
  return { name, signature: withoutValue(signature), doc: withoutTags(doc) };
}

/** A field's first value looks like an assignment to copy, so `#held = new Map<K, V>()` becomes `#held: Map<K, V>`. */
function withoutValue(signature: string): string {
  return signature.replace(/^(#?\w+) = new (.*)\(\)$/, '$1: $2');
}

/** Turns JSDoc's tags into sentences. */
function withoutTags(doc: string): string {
  const [text = '', ...tags] = doc.split(/\s*(?=@(?:param|returns|throws) )/);
  const sentences = [text, ...tags].map((part) =>
    part
      .replace(/^@param (\S+)/, '`$1`:')
      .replace(/^@returns/, 'Returns')
      .replace(/^@throws/, 'Throws'),
  );
  return sentences.map((each) => (each.endsWith('.') || each === '' ? each : `${each}.`)).join(' ');
}

function entriesOf(file: string, sources: Sources, language: Language): InFile[] {
  return readOutline(sources.get(file) ?? '', language).declarations.map((each) => ({ ...each, file }));
}

/** What a file declares, and what it imports from the course's other files. */
export function visibleIn(file: string, sources: Sources, language: Language): InFile[] {
  const imported = readOutline(sources.get(file) ?? '', language).imports.flatMap((statement) => {
    const names = statement.bindings.map(({ imported }) => imported);
    const declared = entriesOf(fileOfImport(statement, file, language), sources, language);
    return declared.filter(({ name }) => names.includes(name));
  });
  return [...entriesOf(file, sources, language), ...imported];
}
