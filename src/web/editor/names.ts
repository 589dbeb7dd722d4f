/** Works out what a name in the reader's code can refer to, from a task's types and helpers. There's no type checker in a page. */
import type { Described, TaskApi } from '../../course/derive/task-api.ts';
import type { Parameter } from '../../course/source/declaration.ts';

/** The everyday members of each language's own types, which are easy to mix up. */
const BUILT_IN: [type: RegExp, members: string][] = [
  [/^(new |Readonly)?Set\b/, 'add(value) clear() delete(value) has(value) size'],
  [/^(new |Readonly)?Map\b/, 'delete(key) get(key) has(key) keys() set(key,value) size values()'],
  [
    /\w\[\]( = .*)?$/,
    'at(index) filter(test) find(test) includes(item) length map(change) push(item) slice(from,to)',
  ],
  [/^set\b/, 'add(value) clear() discard(value)'],
  [/^(dict|Mapping)\b/, 'get(key) items() keys() pop(key) setdefault(key,value) values()'],
  [/^list\b/, 'append(item) extend(items) index(item) pop() sort()'],
  [/^(string|number|boolean|str|int|float|bool)\b/, ''],
];

/**
 * The names that can follow some code.
 * @param before the line up to where the name begins: `if (node.votes.`
 */
export function namesAfter(before: string, api: TaskApi): Described[] {
  const { parameters, owner, entries } = api;
  const [dot, object = ''] = /([#\w]*)[?!]?(?<!\.)\.$/.exec(before) ?? [];
  if (!dot) return [...parameters.map(describeParameter), ...entries];
  // Such as `Math`, `console`, and `asyncio`.
  if (/^([A-Z\d]|(console|asyncio|random|time|math)$)/.test(object))
    return entries.find(({ name }) => name === object)?.members ?? [];
  const known = namesAfter(before.slice(0, -dot.length), api).find(({ name }) => name === object);
  const type =
    (/^(this|self)$/.test(object) ? owner : known?.signature.replace(/^[#\w]+\??(:| =) /, '')) ?? '';
  const builtIn = BUILT_IN.find(([pattern]) => pattern.test(type))?.[1];
  if (builtIn !== undefined) {
    return [...builtIn.matchAll(/(\w+)\S*/g)].map(([call, name = '']) => ({
      name,
      signature: call.replace(',', ', '),
      doc: '',
    }));
  }
  const [declared] = (type.match(/\w+/g) ?? []).flatMap((word) =>
    entries.filter(({ name, members }) => name === word && members.length > 0),
  );
  // A local variable could have any of the task's types.
  const candidates = declared ? [declared] : entries.filter(({ name }) => name !== owner);
  return candidates
    .flatMap(({ members }) => members)
    .filter(({ name }) => !/^(constructor|__init__)$/.test(name));
}

function describeParameter({ name, type }: Parameter): Described {
  return { name, signature: `${name}: ${type}`, doc: '' };
}
