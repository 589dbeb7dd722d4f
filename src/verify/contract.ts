/** The book is the single source of truth for what each stage asks for: the contract, or an extension's chapter. */
import { readFile } from 'node:fs/promises';
import { packagePath } from '../machine/package-root.ts';
import type { Stage } from './check.ts';

/**
 * The first paragraph and the first `exchange` block below a heading, up to the next heading.
 * @param section a page of the book, and a heading's explicit anchor: `promises/messaging.md#send`
 * @returns an empty task if there's no such heading
 */
export async function readSection(section: string): Promise<Pick<Stage, 'task' | 'example'>> {
  const [page = '', anchor] = section.split('#');
  const markdown = await readFile(packagePath('book', 'src', page), 'utf8');
  const sections = markdown.replaceAll('\r', '').split(/^(?=#+ )/m);
  const text = sections.find((each) => each.split('\n', 1)[0]!.endsWith(`{ #${anchor} }`)) ?? '';
  return {
    task: text.split('\n\n')[1]?.trim().replaceAll('\n', ' ') ?? '',
    example: /^```exchange\n(.*?)\n```/ms.exec(text)?.[1]?.split('\n') ?? [],
  };
}
