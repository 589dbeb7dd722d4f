import { readLocatedYaml } from '../../course/lessons/located-yaml.ts';
import type { Problem } from '../../course/lessons/problem.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import { parseAction } from './action-words.ts';

/** What happens in a live figure, from `book/clusters/<name>.yaml`. */
export interface FigureScript {
  /** The nodes run our solution for this session. */
  session: number;
  /** How many equal nodes there are, or which services of the Compose file: `[broker, worker1]`. */
  nodes: number | readonly string[];
  /** The people who use the nodes, and at which one: `alice: chat1`. */
  people: Readonly<Record<string, string>>;
  seed: number;
  /** Environment variables that differ from the Compose file, for all nodes or for one: `node1: { ... }`. */
  settings: Readonly<Record<string, unknown>>;
  /** The moment at which readers begin, virtual ms. */
  begin: number;
  /** When the story is over, so the run stops and its caption opens, virtual ms. By default, the caption opens only if readers ask. */
  end?: number;
  /** Whether the run begins without the reader. */
  autoplay: boolean;
  /** What happens if the reader only watches: `2000 isolate node1`, with virtual ms. */
  actions: Action[];
  /** The moment that the still picture shows, virtual ms. */
  picture: number;
  /** The words after `call <node>` for what the reader's client can send, by the name of the button. `#` counts. */
  requests: Readonly<Record<string, readonly string[]>>;
  /** Faults that the text asks readers to try, such as `isolate node3`. Each has a button that isn't folded away. */
  buttons: readonly string[];
  /** The node that gets the client's requests. By default, readers choose one. */
  server?: string;
  /** What readers should answer before they watch. The page mustn't have answered it above the figure. Inline Markdown. */
  question: string;
  /** What happens, in words. Inline Markdown. */
  caption: string;
}

const DEFAULTS = {
  nodes: 3,
  seed: 1,
  begin: 0,
  autoplay: false,
  settings: {},
  people: {},
  requests: {},
  actions: [],
  buttons: [],
};

const NUMBERS = ['session', 'seed', 'begin', 'picture'] as const;
const TEXTS = ['question', 'caption'] as const;

/**
 * Reads a script from `book/clusters/`, and lists what's wrong with it.
 * @param file its path in this package, for error messages
 */
export function parseFigureScript(file: string, text: string): { script: FigureScript; problems: Problem[] } {
  const yaml = readLocatedYaml(file, text);
  const given = { ...DEFAULTS, ...Object(yaml.value) } as Record<string, unknown>;
  const problems = [...yaml.problems];
  const expect = (isRight: boolean, field: string, what: string) => {
    if (!isRight) problems.push({ file, line: yaml.lineOf([field]), message: `"${field}" must be ${what}` });
  };
  for (const field of NUMBERS) expect(Number.isInteger(given[field]), field, 'a whole number');
  expect(given.end === undefined || Number.isInteger(given.end), 'end', 'a whole number');
  expect(Array.isArray(given.nodes) || Number.isInteger(given.nodes), 'nodes', 'a whole number, or a list');
  for (const field of TEXTS) expect(typeof given[field] === 'string', field, 'text');
  const lines = given.actions as string[];
  expect(
    lines.every((line) => /^\d+ [a-z-]+/.test(line)),
    'actions',
    'lines like "2000 isolate node1"',
  );
  const requests = Object.entries(given.requests as Record<string, string>).map(([name, text]) => [
    name,
    text.split(' '),
  ]);
  const parsed = { actions: lines.map(parseAction), requests: Object.fromEntries(requests) };
  return { script: { ...given, ...parsed } as unknown as FigureScript, problems };
}
