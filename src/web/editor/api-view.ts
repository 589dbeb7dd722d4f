/** Shows a task's types and helpers: as a list, as completions, and under the pointer. */
import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  ifNotIn,
} from '@codemirror/autocomplete';
import { localCompletionSource as localsInTypeScript } from '@codemirror/lang-javascript';
import { localCompletionSource as localsInPython } from '@codemirror/lang-python';
import type { Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import type { ApiEntry, Described, TaskApi } from '../../course/derive/task-api.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { withCode } from '../verdict/parts.ts';
import { button, element } from '../widgets/dom.ts';
import { namesAfter } from './names.ts';

/** The nodes of both grammars in which words aren't code. */
const PROSE = ['Comment', 'LineComment', 'BlockComment', 'String'];

/** @param open shows where an entry is declared */
export function apiList({ entries }: TaskApi, open: (entry: ApiEntry) => void): HTMLElement | undefined {
  if (entries.length === 0) return undefined;
  // A type with many fields would push the helpers out of sight.
  const shortestFirst = entries.toSorted((one, other) => one.members.length - other.members.length);
  const items = shortestFirst.map((entry) =>
    element(
      'li',
      {},
      button(entry.signature, () => open(entry), { class: 'work-link', title: `Open ${entry.file}` }),
      ' ',
      withCode(entry.doc),
      entry.members.length > 0
        ? element('ul', {}, ...entry.members.map((member) => element('li', {}, described(member))))
        : undefined,
    ),
  );
  const summary = element('summary', {}, 'Types and helpers');
  // On a phone, the list would push the code off the screen.
  const details = element(
    'details',
    { class: 'work-api', open: matchMedia('(min-width: 701px)').matches },
    summary,
  );
  details.append(element('ul', {}, ...items));
  return details;
}

/** Completion and hover. */
export function apiHelp(api: TaskApi, language: Language): Extension {
  const complete = (context: CompletionContext): CompletionResult | null => {
    const { state, pos, explicit } = context;
    const from = context.matchBefore(language === 'python' ? /\w*/ : /#?\w*/)?.from ?? pos;
    const before = state.sliceDoc(state.doc.lineAt(pos).from, from);
    const isMember = before.endsWith('.');
    if (from === pos && !isMember && !explicit) return null;
    const names = namesAfter(before, api);
    const options = names.map(({ name, signature, doc }) => ({
      label: name,
      detail: signature.slice(signature.search(new RegExp(`(?<!\\w)${name}`)) + name.length),
      info: () => (doc ? withCode(doc) : null),
    }));
    const locals = isMember
      ? []
      : ((language === 'python' ? localsInPython : localsInTypeScript)(context)?.options ?? []);
    const others = locals.filter(({ label }) => !names.some(({ name }) => name === label));
    return { from, options: [...options, ...others], validFor: /^#?\w+$/ };
  };
  const hover = hoverTooltip(({ state }, at) => {
    const word = state.wordAt(at);
    if (!word) return null;
    const from = word.from - Number(state.sliceDoc(word.from - 1, word.from) === '#');
    const names = namesAfter(state.sliceDoc(state.doc.lineAt(at).from, from), api);
    const found = names.filter(({ name }) => name === state.sliceDoc(from, word.to));
    if (found.length === 0) return null;
    return {
      pos: from,
      end: word.to,
      above: true,
      create: () => ({ dom: element('div', { class: 'work-hover' }, ...found.map(described)) }),
    };
  });
  // Until the reader chooses a name, Enter begins a new line. Otherwise, it could replace a word that's already complete.
  return [autocompletion({ override: [ifNotIn(PROSE, complete)], icons: false, selectOnOpen: false }), hover];
}

function described({ signature, doc }: Described): HTMLElement {
  return element('div', {}, element('samp', {}, signature), ' ', withCode(doc));
}
