/** What the engine needs from its host: a machine (`verify/local/`), or a browser (`web/judge/`). */
import type { Sources } from '../../course/derive/our-versions.ts';
import type { Language, NodeCode } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Program, PythonHost } from '../../simulator/index.ts';
import type { Check } from '../check.ts';
import type { PlayedStep, ScenarioPlan } from '../scenario/scenario-plan.ts';
import type { FromWorker, Hang, NodeProgram, ToWorker } from './jobs.ts';

/** Which code to judge. */
export interface AnyCode extends NodeCode {
  lesson: Lesson;
  /** The Compose file that says what each node starts. Their settings always come from the course's. */
  composeFile: string;
}

/** Code in languages that can be simulated. */
export interface Code extends AnyCode {
  languages: readonly Language[];
}

/** One of the learner's files, with other content. */
export interface Swap {
  language: Language;
  /** Below the language's folder: `store/ring.ts`. */
  file: string;
  text: string;
}

export interface Platform {
  /** How many threads can work at once. */
  processors: number;
  /** Starts a thread that runs `serveJobs`. */
  startThread(): Thread;
  /** The tools load on first use, so that threads can start in the meantime. */
  tools(): Promise<Tools>;
}

/** Turns code into what threads can run. */
export interface Tools {
  /** See `Setup.texts`. */
  readTexts(code: Code, language: Language): Promise<Sources>;
  /** See `Setup.python`. */
  findPython(folder: string): Promise<string>;
  /** Finds out what the nodes start. @throws UserError `live-only` if that can't be simulated */
  readLaunch(code: AnyCode): Promise<Omit<NodeProgram, 'program'>>;
  /** Bundles the TypeScript that starts with `main`. @returns what Node prints, if it refuses the code */
  buildProgram(code: Code, main: string, signal?: AbortSignal): Promise<Program | string>;
  /** See `buildLibrary` in `simulator/node/program.ts`. */
  buildLibrary(folder: string, modules: readonly string[], texts: Sources): Promise<Program>;
  openCopies(): Copies;
}

/** Temporary code. Nodes read their own files while they run, so all of it stays until `remove`. */
export interface Copies {
  /** The learner's code, with other texts in place of some files. */
  of(theirs: Code, swaps: readonly Swap[]): Promise<Code>;
  /** Our solution, in TypeScript. */
  ofSolution(lesson: Lesson): Promise<Code>;
  remove(): Promise<void>;
}

/** The main thread's handle to a worker thread. It emits `message` with a `FromWorker`, `error`, and `exit`. */
export interface Thread {
  on(event: string, listener: (value: any) => void): unknown;
  off(event: string, listener: (value: any) => void): unknown;
  postMessage(message: ToWorker): void;
  terminate(): Promise<unknown>;
  /** The CPU time that it has used, in ms. A thread without this method has to send the `stuck` message itself. */
  cpuMs?(): Promise<number>;
  /** Where it hangs. @param program the learner's code that it runs */
  findEndless?(program: Program | undefined): Promise<Hang>;
}

/** What the code inside a worker thread needs from its host. */
export interface ThreadPlatform extends Pick<Tools, 'buildLibrary'> {
  send(message: FromWorker): void;
  /** Its first element holds the number of the current simulated event, which identifies the event if it hangs. */
  counter: Int32Array<ArrayBuffer>;
  loadChecks(session: number): Promise<Check[]>;
  /** See `scenario/scenario-check.ts`. The browser's editor has no scenarios. */
  scenarioCheck?(plan: ScenarioPlan, played: PlayedStep[]): Promise<Check>;
  /** Called at most once, with `Setup.python`. */
  startPython(python: string): PythonHost | Promise<PythonHost>;
}
