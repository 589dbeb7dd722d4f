import type { Named } from '../../course/derive/our-versions.ts';
import { type ApiEntry, apiOf, type Described, isCallable } from '../../course/derive/task-api.ts';
import { courseLanguages } from '../../course/lessons/languages.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';

/** The helpers for a function, and then its types. */
export async function apiLines(
  { id, file }: Named,
  { lesson, languages }: SessionTarget,
  { paint, width }: Page,
): Promise<string[]> {
  const [language] = courseLanguages(languages);
  const { signature, owner, entries } = await apiOf({ session: lesson.number, name: id, file }, language);
  const describe = ({ signature, doc }: Described, indent: string, place = '') => [
    paragraph(indent, paint.cyan(signature) + paint.dim(place), width),
    ...(doc ? [paragraph(`${indent}    `, inline(doc, paint), width)] : []),
  ];
  const hasHelpers = (entry: ApiEntry) => entry.name === owner || [entry, ...entry.members].some(isCallable);
  const sorted = entries.toSorted((one, other) => Number(hasHelpers(other)) - Number(hasHelpers(one)));
  const groups = sorted.map((entry) => [
    ...describe(entry, '', ` · ${entry.file}`),
    ...entry.members.flatMap((member) => describe(member, '  ')),
  ]);
  const none = entries.length === 0 ? ['It needs nothing but its arguments.'] : [];
  return stacked([paint.bold(paragraph('', signature, width))], none, ...groups);
}
