/** Runs a cluster with the reader's code. In a worker, code that never ends can't freeze the page. */
import '../node/globals.ts';
import { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { RunPlan } from '../../observe/playback/observer.ts';
import type { Playback, PlaybackState } from '../../observe/playback/playback.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import type { PageNode, PageProgram } from '../../simulator/browser/cluster.ts';
import { runningNode, setDriven } from '../../simulator/node/host.ts';
import { compile } from '../../simulator/node/node-process.ts';
import type { World } from '../../simulator/world/world.ts';
import { linkProgram, packages } from '../judge/link.ts';
import { watchLoops } from '../judge/loops.ts';
import { COURSE, type ReadersCode } from '../judge/protocol.ts';
import { loadPython } from '../judge/pyodide.ts';
import { whyUnsupported } from '../judge/support.ts';
import { Refusal } from '../judge/translate.ts';
import { mount } from '../node/files.ts';
import { onLack } from '../node/modules.ts';
import { PythonNode, TypeScriptNode } from './nodes.ts';
import { errorIn, reportProblems, stop, stopLoop, watchOutput } from './problems.ts';

/** What the nodes run. */
export interface Code {
  code: ReadersCode;
  system: string;
  /** The URL of Pyodide's folder. */
  python: string | undefined;
  /** The text of our `CompiledProgram`, which the people in a chat keep running. */
  solution: string;
}

/** What a page tells the worker: `load`, `begin`, and then the methods of `Playback`. */
export interface Call {
  do: 'load' | 'begin' | Exclude<keyof Playback, keyof PlaybackState>;
  args: readonly unknown[];
}

/** What the worker replies when a call has ended. */
export interface Reply {
  /** Absent until the run has gone somewhere. */
  state?: PlaybackState;
  /** What has happened in the meantime, in sentences. */
  news: string[];
  /** A `UserError`. */
  error?: Pick<Error, 'name' | 'message'> & { why?: string };
}

/** How often the worker shows that it isn't stuck in the nodes' code, ms. */
const SIGN_OF_LIFE_MS = 500;

let program: PageProgram;
let makeNode: (world: World, name: string, output: string[]) => PageNode;
let playback: Playback;
/** Going back in time begins another one. */
let latest: World | undefined;
const nodes: PageNode[] = [];
const news: string[] = [];

async function load({ code: { language, files, main }, system, python, solution }: Code): Promise<void> {
  const unsupported = whyUnsupported(language);
  if (unsupported) stop(unsupported);
  program = new Function(`return ${solution}`)();
  const texts = new Map(Object.entries(files));
  if (language === 'python') {
    const sayAlive = () => reply(undefined);
    const host = await loadPython(new URL(python!), sayAlive, sayAlive).catch(() =>
      stop("Python couldn't be loaded. Check your connection, and try again."),
    );
    const loaded = host.load(COURSE, system, texts);
    makeNode = (world, name, output) => new PythonNode(world, name, loaded, output);
  } else {
    mount(COURSE, texts);
    packages.set('ws', "module.exports = __builtIn('ws');");
    const compiled = compile(linkProgram(COURSE, system, texts, main));
    makeNode = (world, name, output) => new TypeScriptNode(world, name, compiled, output);
  }
}

function begin(plan: RunPlan, actions: Action[]): void {
  program.ownNode = (world, name, output) => {
    if (!plan.about.services.includes(name)) return undefined;
    // Python keeps a node in memory until it ends.
    if (world !== latest) for (const old of nodes.splice(0)) old.end(null, 'SIGKILL');
    latest = world;
    setDriven(world);
    const node = makeNode(world, name, output);
    nodes.push(node);
    watchOutput(node);
    // The next node might keep this thread busy for a long time.
    node.onEnd(() => queueMicrotask(() => reply(undefined)));
    return node;
  };
  playback = new ClusterRun(program, plan, actions, (text) => news.push(text));
  setInterval(() => reply(undefined), SIGN_OF_LIFE_MS);
}

async function call({ do: what, args }: Call): Promise<Partial<Reply> | undefined> {
  if (what === 'load' || what === 'begin') return Reflect.apply({ load, begin }[what], undefined, args);
  await Reflect.apply(playback[what], playback, args);
  const { actions, model, now, furthest, lastStop, isBusy } = playback;
  // Only a model's data can be sent.
  return { state: { actions, model: { ...model } as typeof model, now, furthest, lastStop, isBusy } };
}

function reply(message: Reply | undefined): void {
  if (latest) reportProblems(latest);
  postMessage(message);
}

function giveUp(error: unknown): never {
  if (latest) reportProblems(latest);
  const refused = error instanceof Refusal && errorIn(error.message, "Your code can't be loaded");
  stop(
    refused ||
      `This figure can't follow what your nodes do (${error}). Verify your code to see whether it has a bug.`,
  );
}

self.onmessage = async ({ data }: MessageEvent<Call>) => {
  const result = await call(data).catch((error) =>
    error.name === 'UserError'
      ? { error: { name: error.name, message: error.message, why: error.why } }
      : giveUp(error),
  );
  reply({ ...result, news: news.splice(0) });
};

const running = () =>
  nodes.find((node): node is TypeScriptNode => node === runningNode() && node instanceof TypeScriptNode);

for (const event of ['uncaughtException', 'unhandledRejection'])
  process.on(event, (error) => (running() ?? giveUp(error)).crash(error));
onLack((what) => (running() ?? giveUp(what)).leave(what));
watchLoops(stopLoop);
