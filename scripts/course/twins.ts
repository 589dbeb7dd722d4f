import { anchorNames } from '../../src/course/derive/derive.ts';
import { solutionFiles } from '../../src/course/derive/derive-tree.ts';
import type { Language } from '../../src/course/lessons/languages.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { problemAt } from './problem-at.ts';

/** Names that only one language needs. */
const ONLY_TYPESCRIPT = new Set([
  // In Python, a StrEnum already lists its values.
  'TASK_STATUSES',
  // In Python, check:course can't tell public constants from private ones.
  'SESSION_TOKEN',
  'CLOSE_CODES',
  'BATCH',
  // In Python, the WebSocket library does this.
  'refuseUpgrade',
  // In Python, a record in the journal is a plain dict.
  'JournalRecord',
]);
const ONLY_PYTHON = new Set([
  // In TypeScript, a leftover `debugger` does nothing.
  'exitAtPrompt',
  // In TypeScript, objects are sent as they are.
  'messageToWire',
  'handledToWire',
  'taskToWire',
  'taskFromWire',
  'grantToWire',
  'rpcToWire',
  'lagToWire',
  'changeToWire',
  'messageFromWire',
  'draftToWire',
  'presenceToWire',
  // In Python, the WebSocket library listens, and passes on HTTP requests.
  'listen',
  'isForCluster',
  'isFromOtherSite',
  // asyncio's names for the events of a connection.
  'connectionMade',
  'dataReceived',
  'eofReceived',
  'connectionLost',
  // Raft's inputs: objects with a type in TypeScript, small classes in Python.
  'ElectionTimeout',
  'HeartbeatTimeout',
  'Request',
  'Response',
  'Propose',
  'Read',
  // The type variable of a generic class.
  'Data',
  // A Python program keeps its startup code in `main`, so that importing the module doesn't run it.
  'main',
]);

/** In TypeScript, promises run by themselves, and an unhandled rejection ends the process. */
const NEEDS_NO_TWIN = 'shared/background.ts';

const camel = (name: string) => name.replace(/_+([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());

/** A module's public functions, classes, and types. In Python, those without a leading underscore. */
function names({ source, language }: CodeFile): Set<string> {
  const pattern =
    language === 'typescript'
      ? /^export (?:async )?(?:function|class|interface|type|const) (\w+)/gm
      : /^(?:async def|def|class) ([a-zA-Z]\w*)|^([A-Z][a-z]\w+) = /gm;
  const found = [...source.matchAll(pattern)].map((match) => match[1] ?? match[2]!);
  return new Set(language === 'python' ? found.map(camel) : found);
}

/** The public methods of a module's classes. */
function methods({ source, language }: CodeFile): Set<string> {
  const pattern =
    language === 'typescript'
      ? /^ {2}(?:async |get )*([a-z]\w*)[<(].*[{(]$/gm
      : /^ {4}(?:async )?def ([a-z]\w*)\(\s*self.*(?<!\.\.\.)$/gm;
  // Python's protocols are interfaces in TypeScript, whose methods don't count either.
  const classes = source.replace(/^class \w+\(Protocol\):\n(?: .*\n|\n)*/gm, '');
  const found = [...classes.matchAll(pattern)].map((match) => camel(match[1]!));
  return new Set(found.filter((name) => name !== 'constructor'));
}

/** The solutions in TypeScript and Python must be twins, with the same files, names, methods, and anchors. */
export async function checkTwins(): Promise<Problem[]> {
  const typescript = await codeFiles('typescript');
  const python = await codeFiles('python');
  return [...new Set([...typescript.keys(), ...python.keys()])].flatMap((path) => {
    if (path === NEEDS_NO_TWIN) return [];
    const [one, other] = [typescript.get(path), python.get(path)];
    if (!one) return problemAt(other!.file, '', `has no twin: write solutions/${path}`);
    if (!other) return problemAt(one.file, '', `has no twin: write it in python/solutions`);
    return [
      ...compare(one, other, names),
      ...compare(one, other, methods),
      ...compare(one, other, ({ source }) => new Set(anchorNames(source))),
    ];
  });
}

interface CodeFile {
  language: Language;
  /** Path in this package. */
  file: string;
  source: string;
}

/** Reads a language's code files. The keys are the paths of their TypeScript twins. */
async function codeFiles(language: Language): Promise<Map<string, CodeFile>> {
  const [folder, extension] = language === 'python' ? ['python/solutions', '.py'] : ['solutions', '.ts'];
  const files = [...(await solutionFiles(language))].filter(
    ([path]) => path.endsWith(extension!) && !path.endsWith('__init__.py'),
  );
  return new Map(
    files.map(([path, source]) => [
      path.replaceAll('_', '-').replace(/\.py$/, '.ts'),
      { language, file: `${folder}/${path}`, source },
    ]),
  );
}

function compare(one: CodeFile, other: CodeFile, namesOf: (code: CodeFile) => Set<string>): Problem[] {
  const [left, right] = [namesOf(one), namesOf(other)];
  const onlyLeft = [...left].filter((name) => !right.has(name) && !ONLY_TYPESCRIPT.has(name));
  const onlyRight = [...right].filter((name) => !left.has(name) && !ONLY_PYTHON.has(name));
  return [
    ...onlyLeft.map((name) => missing(name, one, other)),
    ...onlyRight.map((name) => missing(name, other, one)),
  ];
}

function missing(name: string, here: CodeFile, there: CodeFile): Problem {
  const anySpelling = new RegExp(`\\b_?${name.replace(/[A-Z]/g, (letter) => `_?${letter}`)}\\b`, 'i');
  const message = `${name} isn't in ${there.file}: add it there, or to the exceptions in scripts/course/twins.ts`;
  return problemAt(here.file, anySpelling, message);
}
