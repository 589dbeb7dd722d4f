/** Recognizes the mistakes that have nothing to do with a lesson. Their hints are in `lessons/shared/slips.md`. */
import { findFunction, type Named } from '../../course/derive/our-versions.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import type { Versions } from './culprit.ts';
import type { Hint } from './function-check.ts';
import { sameName } from './names.ts';
import type { CallResults, Scenario } from './scenario.ts';

export interface Slip {
  hint: Hint;
  /** The line in the function's file, if the source shows the slip. */
  line?: number;
}

/** The learner's outcome of a scenario, and ours. */
interface Evidence {
  scenario: Scenario;
  seen: CallResults;
  expected: CallResults;
  /** Whether the failure is an error that a line of the learner's code ran into. */
  hasCrashed: boolean;
}

/** A hint, and the pattern that calls for it. Its named groups fill the hint's gaps, and have to pass the test. */
type Sign = [key: `#${string}`, pattern: RegExp, test?: (groups: Record<string, string>) => unknown];

/** Errors of Node and Python that leave no doubt. */
const CLEAR_ERRORS: Sign[] = [
  ['#shared-coroutine', /^RuntimeError: (coroutine is being awaited|cannot reuse already awaited)/],
  ['#not-awaitable', /^TypeError: .*(can't be used in 'await'|can't be awaited|a coroutine was expected)/],
  ['#changed-in-loop', /^RuntimeError: .* (changed size|changed|mutated) during iteration/],
  ['#no-value-yet', /^(UnboundLocalError|ReferenceError: Cannot access)[^']*'(?<name>\w+)/],
  ['#constant', /^TypeError: Assignment to constant/],
  ['#missing-new', /^TypeError: Class constructor (?<name>\w+)/],
  ['#wrong-arguments', /^TypeError: (?<name>\w+)[\w.]*\(\) (missing|takes|got)/],
  ['#recursion', /^(RecursionError|RangeError: Maximum call stack)/],
];

/** Errors that are often just the result of a slip in an earlier line. */
const OTHER_ERRORS: Sign[] = [
  ['#unknown-name', /^(NameError: name '|ReferenceError: )(?<name>\w+)/],
  ['#never-awaited', /^(Type|Attribute)Error: .*\bcoroutine\b/],
  ['#nothing-there', /^(Type|Attribute)Error: .*('NoneType'|of (undefined|null)|undefined is not)/],
  ['#dict-field', /^AttributeError: 'dict' object has no attribute '(?<name>\w+)/],
  ['#unknown-field', /^AttributeError: '(?<type>\w+)' object has no attribute '(?<name>\w+)/],
  ['#not-a-dict', /^TypeError: '(?<type>[A-Z]\w+)' object (is not subscriptable|does not support item)/],
  ['#not-a-function', /^TypeError: .* is not (a function|callable)/],
  ['#wrong-types', /^TypeError: .*(not supported between|unsupported operand|can only concatenate)/],
  ['#whole-number', /^TypeError: .*(indices must be integers.* float|'float' object cannot be interpreted)/],
  ['#missing-key', /^KeyError/],
  ['#out-of-range', /^IndexError/],
];

/** Looks for a slip in a function that has failed: in its error, in its source, and in the values that it made. */
export function findSlip(named: Named, versions: Versions, evidence: Evidence): Slip | undefined {
  const { threw } = evidence.seen.calls.find(({ crashed }) => crashed && evidence.hasCrashed) ?? {};
  const error = threw ? `${threw.error}: ${threw.message}` : '';
  const source = inSource(named, versions, evidence);
  const clear = recognize(CLEAR_ERRORS, error);
  if (source && !clear) return source;
  const hint = clear ?? (threw ? recognize(OTHER_ERRORS, error) : inValues(named, versions, evidence));
  return hint && { hint };
}

function recognize(signs: readonly Sign[], text: string): Hint | undefined {
  for (const [key, pattern, test = () => true] of signs) {
    for (const { groups } of text.matchAll(new RegExp(pattern, 'g'))) {
      const result = test({ ...groups });
      if (result) return { key, values: { ...groups, found: String(result) } };
    }
  }
  return undefined;
}

/** Reads the lines that the learner wrote in this function and in helpers, but not in the session's other functions. */
function inSource(named: Named, versions: Versions, { scenario }: Evidence): Slip | undefined {
  const { theirs, ours, functions, language } = versions;
  const path = exerciseFile(named.file, language);
  const others = functions.filter((each) => each !== named && each.file === named.file);
  const extents = others.flatMap((each) => findFunction(theirs, each, language) ?? []);
  const lines = (theirs.get(path) ?? '').split(/\r?\n/).map((text, index) => {
    const isOwn = !extents.some(({ line, lastLine }) => line <= index + 1 && index < lastLine);
    return isOwn ? text.replace(TEXT[language], '').trimEnd() : '';
  });
  const ourLines = ours.get(path)!.split('\n');
  const given = new Set(ourLines.map((text) => text.replace(TEXT[language], '').trim()));
  const signs = signsInSource(lines.join('\n'), named, versions, scenario);
  for (const [index, text] of lines.entries()) {
    // A line after an opening bracket is only a part of a statement.
    const part = /[([,]$/.test(lines[index - 1] ?? '') ? ', ' : '';
    const hint = given.has(text.trim()) ? undefined : recognize(signs, part + text.trim());
    if (hint) return { hint, line: index + 1 };
  }
  return undefined;
}

/** Comments, and the strings that have no code in them. */
const TEXT = { python: /"[^"]*"|'[^']*'|#.*/g, typescript: /"[^"]*"|'[^']*'|\/[/*].*|^\s*\*.*/g };

/** A call without `await` that's a whole statement, is part of a condition, or whose result is `kept` in a variable. */
const BARE_CALL =
  /(?<=^((const |let )?((?<kept>\w+)|\{.*\}) = |(if|elif|while) (?!.*await).*|void )?(?!time\.|\.)[\w.#]*)\b(?<name>\w+)\((?!.*\.(then|catch)\()/;

/** The slips that a line can show. They depend on what the rest of the learner's code does, and on what ours does. */
function signsInSource(
  their: string,
  named: Named,
  { ours, language }: Versions,
  scenario: Scenario,
): Sign[] {
  const our = findFunction(ours, named, language)!.text;
  const all = [...ours.values()].join('\n').replace(new RegExp(TEXT[language], 'gm'), '');
  const has = (text: string, pattern: string) => new RegExp(pattern, 'm').test(text);
  const words = new Set(all.match(/\w+/g));
  const respelled = ({ name }: Record<string, string>) =>
    !words.has(name!) &&
    !has(their, `(def|function|const|let) ${name}\\b|^\\s*${name} = `) &&
    [...words].find((word) => sameName(word, name!));
  const isCollection = (name = '') =>
    has(all, `\\b${name}(: (Readonly)?| = new )(Map|Set)<`) &&
    !has(all + their, `\\b${name}(: .*\\[\\]|: Record| = [{[])`);
  const isInMs = (name: string) =>
    name.endsWith('_ms') || (has(their, `\\b${name} = .*_ms\\b`) && !has(their, `\\b${name} (/=|= .*[/*])`));
  const needsAwait = (name = '') => name === 'sleep' || has(our, `await [\\w.#]*\\b${name}\\(`);
  const isAwaitedLater = (name: string) =>
    has(their, `(await|return|create_task|ensure_future|set\\().*\\b${name}\\b(?![,.])|\\b${name}\\.then`);
  const signs: Sign[] = [
    [
      '#wall-clock',
      /Date\.now\(|new Date\(\)|\btime\.time\(|datetime\.now\(/,
      () => scenario.setBackMs && has(our, 'monotonic|performance'),
    ],
    ['#power', /\b2 ?\^/],
    ['#set-of-letters', /(?<![.\w])[sS]et\([\w.]*\.id\)/],
    ['#missing-await', BARE_CALL, ({ kept, name }) => needsAwait(name) && !(kept && isAwaitedLater(kept))],
  ];
  if (language === 'python')
    return [
      ['#spelling', /\b(?<name>_?[a-z]+[A-Z]\w*)/, respelled],
      ['#blocking-sleep', /\btime\.sleep\(/, () => has(our, 'await')],
      ['#seconds', /sleep\(.*\* ?1_?000\)/],
      [
        '#seconds',
        /^(?!.*[/*]).*?(?<rest>(sleep\(|monotonic\(\) [-+<>]).*)/,
        ({ rest }) => rest!.match(/\w+/g)!.some(isInMs),
      ],
      ...signs,
    ];
  return [
    ['#spelling', /\b(?<name>[a-z]+_[a-z_]+)/, respelled],
    ['#milliseconds', /(sleep|setTimeout)\(.*[/*] ?1_?000\)/],
    ['#size', /\.#?(?<name>\w+)\.length\b/, ({ name }) => isCollection(name)],
    ['#map-brackets', /\.#?(?<name>\w+)\[/, ({ name }) => isCollection(name)],
    [
      '#map-as-object',
      /Object\.(keys|values|entries)\([\w.]*\.#?(?<name>\w+)\)/,
      ({ name }) => isCollection(name),
    ],
    ['#for-in', /^for \((const|let) \w+ in [\w.#]*\.#?\w+\)/],
    [
      '#sorted-as-text',
      /(?<!\dArray.*)\.(sort|toSorted)\(\)/,
      () => has(our, '\\(a, b\\) => [ab] - [ab]\\b'),
    ],
    ['#assignment', /^if \([\w.#]+ = /],
    ...signs,
  ];
}

function inValues(
  named: Named,
  { theirs, language }: Versions,
  { scenario, seen, expected }: Evidence,
): Hint | undefined {
  if (
    JSON.stringify([seen.calls, seen.fakes], (_, value) =>
      typeof value === 'bigint' ? null : value,
    ).includes(' that was never awaited')
  )
    return '#never-awaited';
  const isEmptyHanded = seen.calls.some(({ returned, threw, at }, index) => {
    const isDue = sameName(scenario.calls[index]!.name, named.id) && expected.calls[index]!.returned != null;
    return isDue && at !== undefined && !threw && returned == null;
  });
  const text = findFunction(theirs, named, language)?.text ?? '';
  // Code that returns nothing on purpose may have decided wrongly, but it hasn't forgotten anything.
  const returns = text.match(/\breturn\b.*/g) ?? [];
  const endsWithOne = new RegExp(
    `^ {${text.search(/\S/) + (language === 'python' ? 4 : 2)}}return (?!None|undefined)`,
    'm',
  ).test(text);
  const isOnPurpose =
    returns.some((each) => /^return( None| undefined| null)?;?$/.test(each)) && returns.length > 1;
  if (isEmptyHanded && !endsWithOne && !isOnPurpose) return '#no-return';
  return inValue([expected.calls, expected.fakes], [seen.calls, seen.fakes]);
}

/** Compares one of our values with the learner's value in the same place. */
function inValue(our: any, their: any): Hint | undefined {
  if (Number.isNaN(their) && typeof our === 'number') return '#not-a-number';
  if (!our || !their || typeof our !== 'object' || typeof their !== 'object') return undefined;
  const isDataOf = (message: any, value: any) =>
    message.to && message.data && !value.data && Object.keys(message.data).some((key) => key in value);
  if (isDataOf(our, their)) return '#no-envelope';
  if (isDataOf(their, our)) return '#extra-envelope';
  return Object.keys(our)
    .map((key) => inValue(our[key], their[key]))
    .find(Boolean);
}
