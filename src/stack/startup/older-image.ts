/** Virtual time uses this machine's Node.js and Python, so it can run code that's too new for a container. */
import { nodesPython } from '../../machine/python.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Runtime } from '../runtime.ts';
import type { CodeError } from './code-error.ts';

/** The errors that code can get for a syntax, a module, a name, or a parameter that doesn't exist yet. */
const MISSING_FEATURE = [
  /^(Import|ModuleNotFound|Name|Reference)Error/,
  /^SyntaxError(?!.*JSON)/,
  /^AttributeError(?!.*NoneType)/,
  /^TypeError.*(is not a function|is not a constructor|keyword argument|type '\S+' is not subscriptable)/,
  /No such built-in module/,
];

const INTERPRETERS = [
  { name: 'Node.js', variable: 'NODE_VERSION', release: /^(\d+)/, local: async () => process.versions.node },
  { name: 'Python', variable: 'PYTHON_VERSION', release: /^3\.(\d+)/, local: localPython },
];

/** Sentences for the learner. */
export interface OlderImage {
  why: string;
  next: string;
}

/**
 * Compares this machine's version with the one in a node's image. The official images have theirs in a variable.
 * @returns undefined unless the image is older, and that could explain the node's error
 */
export async function findOlderImage(
  runtime: Runtime,
  node: string,
  error: CodeError,
): Promise<OlderImage | undefined> {
  if (!MISSING_FEATURE.some((pattern) => pattern.test(error.message))) return undefined;
  const container = (await runtime.containers?.())?.find(({ name }) => name === node);
  for (const { name, variable, release, local } of INTERPRETERS) {
    const inImage = release.exec(container?.environment[variable] ?? '');
    const here = inImage && release.exec(await local());
    if (!here || Number(here[1]) <= Number(inImage[1])) continue;
    return {
      why: `${node}'s container has ${name} ${inImage[0]}, but this machine has ${here[0]}.`,
      next: `If your code needs ${name} ${here[0]}, do without that feature, or without Docker: dsc start --runtime process`,
    };
  }
  return undefined;
}

/** Empty if this machine has no Python. */
async function localPython(): Promise<string> {
  try {
    return (await nodesPython()).version;
  } catch (error) {
    if (error instanceof UserError) return '';
    throw error;
  }
}
