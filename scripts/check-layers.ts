/** Finds imports that go against the layers in docs/ARCHITECTURE.md. Part of `npm run lint`. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { ParserOptions } from 'prettier';
import { parsers } from 'prettier/plugins/babel';
import { packagePath } from '../src/machine/package-root.ts';

interface Layer {
  /** A folder in `src/`. */
  name: string;
  /** The packages in `RESTRICTED` that it may import. */
  packages?: readonly string[];
  /** Layers below it that it may not import. */
  notFrom?: readonly string[];
}

const TERMINAL = ['chalk', 'commander', 'inquirer', 'ora'];
const DOCKER = ['dockerode'];
const RESTRICTED = [...TERMINAL, ...DOCKER];

/** From the top down. A layer imports only its own files, and those of the layers below it. */
const LAYERS: readonly Layer[] = [
  { name: 'cli', packages: RESTRICTED },
  // These four are optional. They're above the core, so it can't import them.
  { name: 'book', packages: DOCKER, notFrom: ['grade', 'on-call'] },
  { name: 'grade', packages: DOCKER, notFrom: ['web'] },
  { name: 'on-call', notFrom: ['web'] },
  { name: 'web', notFrom: ['session'] },
  { name: 'session', packages: DOCKER },
  { name: 'observe' },
  { name: 'verify' },
  { name: 'systems' },
  { name: 'simulator' },
  { name: 'scenario', packages: DOCKER },
  { name: 'stack', packages: DOCKER },
  { name: 'course' },
  { name: 'machine' },
];

/** Patterns are paths from the repository's root, or names of modules. A `*` at the end stands for any text. */
interface Rule {
  files: string;
  forbidden: readonly string[];
  except?: readonly string[];
  why: string;
}

/** What applies besides the order of the layers. */
const RULES: readonly Rule[] = [
  {
    files: 'src/verify/*',
    forbidden: ['src/simulator/*'],
    except: [
      'src/simulator/index.ts',
      'src/simulator/node/load-test.ts',
      'src/simulator/node/program.ts',
      'src/simulator/node/stack-traces.ts',
      'src/simulator/python/interpreter.ts',
    ],
    why: 'use the simulator through src/simulator/index.ts, which also explains the exceptions',
  },
  { files: 'src/systems/*', forbidden: ['node:*'], why: 'systems/ also runs in a browser' },
  {
    files: 'src/simulator/world/*',
    forbidden: ['node:*', 'src/*'],
    except: ['src/simulator/world/*', 'src/stack/proxy/random.ts', 'src/stack/proxy/headers.ts'],
    why: 'world/ also runs in a web page, which has only the package `events`, and our own `http`, `stream`, and `util`',
  },
  {
    files: 'lessons/*',
    forbidden: ['src/*'],
    except: ['src/verify/authoring.ts'],
    why: 'lessons import only src/verify/authoring.ts',
  },
  { files: 'solutions/*', forbidden: ['src/*', 'lessons/*'], why: 'a solution stands alone' },
];

export interface Finding {
  /** Starts at 1. */
  line: number;
  problem: string;
}

/**
 * @param file its path from the repository's root, with forward slashes
 * @throws SyntaxError if the code can't be parsed
 */
export async function checkImports(file: string, code: string): Promise<Finding[]> {
  if (file.startsWith('src/') && !layerOf(file)) {
    return [{ line: 1, problem: "this file isn't in a layer: add its folder to LAYERS" }];
  }
  const tree = await parsers['babel-ts'].parse(code, { filepath: file } as ParserOptions);
  return importsIn(tree).flatMap(({ specifier, line }) => {
    const why = whyForbidden(file, specifier);
    return why === undefined ? [] : { line, problem: `"${specifier}": ${why}` };
  });
}

/** @returns undefined if the file may import it */
function whyForbidden(file: string, specifier: string): string | undefined {
  const isPath = specifier.startsWith('.');
  const target = isPath ? posix.join(posix.dirname(file), specifier) : specifier;
  const rule = RULES.find(
    ({ files, forbidden, except = [] }) =>
      matches(file, [files]) && matches(target, forbidden) && !matches(target, except),
  );
  if (rule) return rule.why;
  const from = layerOf(file);
  if (!from) return undefined;
  return isPath ? whyNotFile(from, target) : whyNotPackage(from, target);
}

function whyNotFile(from: Layer, path: string): string | undefined {
  const to = layerOf(path);
  if (!to) return `${from.name}/ may import only from the layers of src/`;
  if (LAYERS.indexOf(to) < LAYERS.indexOf(from)) return `${to.name}/ is above ${from.name}/`;
  if (from.notFrom?.includes(to.name)) return `${from.name}/ may not import from ${to.name}/`;
  return undefined;
}

function whyNotPackage(from: Layer, specifier: string): string | undefined {
  const name = specifier.split('/')[0]!;
  if (!RESTRICTED.includes(name) || from.packages?.includes(name)) return undefined;
  return `${from.name}/ may not use this package`;
}

function layerOf(path: string): Layer | undefined {
  return LAYERS.find(({ name }) => path.startsWith(`src/${name}/`));
}

function matches(text: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) =>
    pattern.endsWith('*') ? text.startsWith(pattern.slice(0, -1)) : text === pattern,
  );
}

/** A node of Babel's syntax tree, with the fields that matter here. Its `type` says which of them it has. */
interface SyntaxNode {
  type: string;
  loc: { start: { line: number } };
  source: SyntaxNode | null;
  expression: SyntaxNode;
  callee: { name?: string };
  arguments: SyntaxNode[];
  value: string;
  expressions: SyntaxNode[];
  quasis: [{ value: { cooked: string } }];
}

/** Every module that the code names, including those that are only for types. Computed names are left out. */
function importsIn(node: unknown): { specifier: string; line: number }[] {
  if (typeof node !== 'object' || node === null) return [];
  const source = sourceOf(node as SyntaxNode);
  const specifier = source && textOf(source);
  if (specifier !== undefined) return [{ specifier, line: source!.loc.start.line }];
  return Object.entries(node).flatMap(([key, child]) =>
    key === 'loc' || key === 'tokens' ? [] : importsIn(child),
  );
}

/** If the node imports a module, the expression that names it. */
function sourceOf(node: SyntaxNode): SyntaxNode | undefined {
  switch (node.type) {
    case 'ImportDeclaration':
    case 'ExportAllDeclaration':
    case 'ExportNamedDeclaration':
    case 'ImportExpression':
    case 'TSImportType':
      return node.source ?? undefined;
    case 'TSExternalModuleReference':
      return node.expression;
    case 'CallExpression':
      return node.callee.name === 'require' ? node.arguments[0] : undefined;
    default:
      return undefined;
  }
}

/** @returns undefined unless the expression is a constant string */
function textOf(node: SyntaxNode): string | undefined {
  if (node.type === 'StringLiteral') return node.value;
  const isConstant = node.type === 'TemplateLiteral' && node.expressions.length === 0;
  return isConstant ? node.quasis[0].value.cooked : undefined;
}

async function check(): Promise<number> {
  const words = ['ls-files', '-co', '--exclude-standard', 'src', 'lessons', 'solutions'];
  const files = execFileSync('git', words, { cwd: packagePath(), encoding: 'utf8' })
    .split('\n')
    .filter((file) => /\.[cm]?[jt]sx?$/.test(file) && existsSync(packagePath(file)));
  let findings = 0;
  for (const file of files) {
    for (const { line, problem } of await checkImports(file, readFileSync(packagePath(file), 'utf8'))) {
      findings++;
      console.error(`${file}:${line}: ${problem}`);
    }
  }
  if (findings > 0)
    console.error('docs/ARCHITECTURE.md explains the layers, and scripts/check-layers.ts lists them.');
  return findings;
}

if (import.meta.main) process.exitCode = (await check()) > 0 ? 1 : 0;
