import { basename, join } from 'node:path';
import { findServer, pageAddress, replayAddress } from '../../book/server/served-book.ts';
import { formatTrack } from '../../course/lessons/languages.ts';
import { loadLessons, titleOf } from '../../course/lessons/sessions.ts';
import { MANIFEST_FILE } from '../../course/workspace/progress.ts';
import { LOG_FILE } from '../../course/workspace/progress-log.ts';
import { stateFolder } from '../../course/workspace/workspace.ts';
import { asUserError } from '../../machine/system-error.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { stepsOf } from '../../observe/model/replay.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import { TITLES } from '../../verify/report/wording.ts';
import { type CheckResult, firstToExplain, isNextStep } from '../../verify/verdict.ts';
import { type Hint, hintLines, takeHint } from '../commands/hint.ts';
import { type Context, changed } from '../context.ts';
import { renderError, showError } from '../output/error.ts';
import { inline } from '../output/inline.ts';
import { paragraph } from '../output/paragraph.ts';
import { runInForeground } from '../program/interruption.ts';
import { commandWords, type OptionsOf } from '../program/program.ts';
import type { SessionTarget } from '../session/session-target.ts';
import type { ShownDamage } from '../verify/damage.ts';
import type { Display, Plan } from '../verify/plan.ts';
import { currentStep, type Step } from './after-pass.ts';
import { chooseSession } from './choose-session.ts';
import { runDsc, waitForEnter } from './foreground.ts';
import { Judge, type Occasion } from './judge.ts';
import {
  farewell,
  type Judged,
  listLines,
  ownFunctions,
  placeOf,
  subjectOf,
  verdictLines,
  worksLine,
} from './pages.ts';
import { Saves } from './saves.ts';
import { appendedLines, type Frame, type Terminal, wholeScreen } from './terminal.ts';
import { watchFolders } from './watch-folders.ts';

/** Something that needs the terminal to itself. Unless it returns false, its output stays until a key is pressed. */
type Foreground = (context: Context) => Promise<unknown>;

/** A key's name, what it does, and the action: on this screen, or with the terminal handed over. */
type Key = [name: string, does: string, act: (() => unknown) | { foreground: Foreground }];

/** Text that's shown in place of the verdict. */
interface Page {
  name: 'hint' | 'solution' | 'read' | 'more' | 'list';
  lines: string[];
  /** Lays it out for the terminal's current width. */
  load(): Promise<string[]> | string[];
}

/** Everything that's known about the latest run. The next one starts over. */
interface State {
  /** What there is to say until there's a verdict. */
  news: string[];
  /** What dsc is doing right now. */
  busy?: string | undefined;
  judged?: Judged;
  error?: unknown;
  /** What the mistake in a function does to a cluster. */
  damage?: ShownDamage | undefined;
  step?: Step;
  page?: Page | undefined;
  /** Warnings, shown below the verdict. */
  notes: string[];
  /** A sentence with the address of what the learner has just opened. */
  link?: string;
  /** Whether the book was opened in the browser. */
  wasOpened?: boolean;
  hint?: Hint;
}

/**
 * Judges the learner's code now and after every save, shows the verdict with the keys that apply, and leads on
 * through the session after a pass. If another session is started, it follows.
 * @param workers undefined to use only live nodes
 * @throws UserError if the command was used incorrectly, because saving a file can't fix that
 */
export async function runLoop(
  options: OptionsOf<'verify'>,
  context: Context,
  workers: Workers | undefined,
): Promise<ExitCode> {
  const judge = new Judge(options, workers);
  return new Loop((await judge.plan(context.cwd)).target, judge, context).run();
}

class Loop {
  readonly #judge: Judge;
  readonly #context: Context;
  /** Aborts with an error that ends the loop. */
  readonly #crash = new AbortController();
  #target: SessionTarget;
  /** Those of the target's session, once they're loaded. */
  #functions: Promise<Judged['functions']> | undefined;
  #state: State = { news: [], notes: [], busy: 'Checking your code' };
  /** Undefined while something else has the terminal. No run begins then. */
  #terminal: Terminal | undefined;
  /** The run that has to come next, and the line that announces it. */
  #due: { occasion: Occasion; news?: string } | undefined = { occasion: 'arrived' };
  /** Cancels the latest run, and its search for damage. */
  #cancel = new AbortController();
  #runs: Promise<void> = Promise.resolve();
  #polling: string[] = [];
  readonly #saves = new Saves();

  constructor(target: SessionTarget, judge: Judge, context: Context) {
    this.#target = target;
    this.#judge = judge;
    this.#context = changed(context, { signal: AbortSignal.any([context.signal, this.#crash.signal]) });
  }

  async run(): Promise<ExitCode> {
    const context = this.#context;
    const { workspace, code, fromScratch } = this.#target;
    // The loop can go on to another system.
    const folders = fromScratch
      ? (await loadLessons()).map(({ system }) => join(workspace, system))
      : Object.values(code);
    const progressFiles = [MANIFEST_FILE, LOG_FILE].map((name) => join(workspace, name));
    const files = await watchFolders(
      [...new Set(folders), join(workspace, 'compose'), ...progressFiles],
      {
        changed: (paths) => {
          const own = paths.filter((path) => !progressFiles.includes(path));
          const [saved, ...others] = this.#saves.among(own);
          const what = saved && others.length === 0 ? basename(saved) : 'Your files';
          if (saved || paths.length === 0) this.#again('saved', `${what} changed.`);
          if (own.length === paths.length) return;
          // The error might have been a conflict in one of those files.
          if (!saved && this.#state.error) this.#again('arrived');
          this.#try(() => this.#followSession());
        },
        polls: (why) => this.#polling.push(`Your files are polled instead of watched: ${why}.`),
      },
      fromScratch,
    );
    const resize = () =>
      this.#try(() => this.#state.page && this.#open(this.#state.page.name, this.#state.page.load));
    context.stdout.on('resize', resize);
    let chosen: Foreground | 'quit' | undefined;
    try {
      for (chosen = await this.#show(); typeof chosen === 'function'; chosen = await this.#show()) {
        await this.#handOver(chosen);
      }
    } finally {
      context.stdout.off('resize', resize);
      this.#cancel.abort();
      await Promise.all([files.close(), this.#runs]);
      await this.#judge.close(this.#target);
    }
    this.#crash.signal.throwIfAborted();
    context.say(this.#frame().title, ...(await farewell(this.#target, context)));
    return chosen ? ExitCode.ok : ExitCode.interrupted;
  }

  /** Shows the loop until the learner chooses something that ends it or needs the terminal. Undefined for Ctrl-C. */
  async #show(): Promise<Foreground | 'quit' | undefined> {
    let chosen: Foreground | 'quit' | undefined;
    this.#terminal = (this.#context.isTTY ? wholeScreen : appendedLines)(this.#context, () => this.#frame());
    this.#queueRun();
    await this.#terminal.run((pressed) => {
      const name = { return: 'Enter', escape: 'b' }[pressed] ?? pressed;
      const act = this.#keys().find(([key]) => key === name)?.[2];
      if (typeof act === 'function') this.#try(act);
      else chosen = name === 'q' ? 'quit' : act?.foreground;
      return chosen !== undefined;
    });
    this.#terminal = undefined;
    return chosen;
  }

  async #handOver(foreground: Foreground): Promise<void> {
    if (!this.#state.judged) this.#again('asked');
    await this.#runs;
    await runInForeground(async (interrupted) => {
      const signal = AbortSignal.any([interrupted, this.#context.signal]);
      this.#context.print('');
      const waits = await foreground(changed(this.#context, { signal })).catch((error: Error) => {
        if (signal.aborted || error.name === 'ExitPromptError') return false;
        showError(error, this.#context);
      });
      if (waits !== false && this.#context.isTTY) await waitForEnter(this.#context);
      // Ctrl-C has also ended esbuild's process. This makes the next run start another.
      if (interrupted.aborted) await (await import('esbuild')).stop();
    });
    this.#state.page = undefined;
    await this.#try(() => this.#followSession());
  }

  /** Catches up with what other commands have done. */
  async #followSession(): Promise<void> {
    const { lesson, workspace } = this.#target;
    const { target } = await this.#judge.plan(workspace);
    if (target.lesson.number !== lesson.number || formatTrack(target) !== formatTrack(this.#target)) {
      [this.#target, this.#functions] = [target, undefined];
      this.#state = { news: [], notes: [], busy: 'Checking your code' };
      this.#again('arrived');
    } else if (this.#state.step) this.#state.step = await currentStep(target, this.#context);
  }

  #again(occasion: Occasion, news?: string): void {
    this.#due = { occasion, ...(news && { news }) };
    this.#cancel.abort();
    this.#queueRun();
  }

  #queueRun(): void {
    this.#runs = this.#runs.then(async () => {
      const due = this.#terminal && this.#due;
      if (!due) return;
      this.#due = undefined;
      this.#cancel = new AbortController();
      const signal = AbortSignal.any([this.#cancel.signal, this.#context.signal]);
      const state: State = {
        news: due.news ? [due.news] : [],
        notes: [...this.#polling],
        busy: 'Checking your code',
      };
      this.#state = state;
      this.#terminal?.refresh();
      const quiet = changed(this.#context, {
        signal,
        isTTY: false,
        onStep: (text) =>
          this.#update(state, { busy: `${text.replace(/^./, (letter) => letter.toUpperCase())} ...` }),
        stderr: { write: (text) => void state.notes.push(text.trimEnd()) },
      });
      this.#saves.beginRun();
      await this.#try(async () => {
        this.#functions ??= ownFunctions(this.#target);
        const functions = await this.#functions;
        await this.#judge.run(due.occasion, quiet, (plan) =>
          this.#displayFor(plan, functions, state, signal),
        );
        if (state.judged?.result.passed) state.step = await currentStep(this.#target, this.#context);
      }, signal);
      const [ignored] = this.#saves.endRun();
      if (ignored) {
        state.notes.push(
          `${basename(ignored)} changed during this run, so dsc takes it for your nodes' data. If you edit it, press c to check again.`,
        );
      }
      if (!signal.aborted) this.#update(state, { busy: undefined });
    });
  }

  /** Turns what happens in a run into state. */
  #displayFor(plan: Plan, functions: Judged['functions'], state: State, signal: AbortSignal): Display {
    const tell = (line: string) => this.#update(state, { news: [...state.news, line] });
    let [ids, where, works] = [[] as string[], '', [] as CheckResult[]];
    return {
      show: (event) => {
        if (event.type === 'started') {
          ids = event.checks.map(({ id }) => id);
          where = event.runtime === 'simulated' ? 'In virtual time' : 'On live nodes';
        } else if (event.type === 'check-started') {
          const promise = inline(event.promise).replaceAll('`', '');
          const stage = plan.checks.find(({ id }) => id === event.id)?.stage;
          const place = stage
            ? `stage ${stage.number} of ${stage.of}`
            : `${ids.indexOf(event.id) + 1} of ${ids.length}`;
          this.#update(state, { busy: `${where}, ${place}: ${promise}` });
        } else if (event.type === 'check-finished' && event.result.verdict === 'pass') {
          if (!plan.functions.some(({ id }) => id === event.result.id)) return;
          works.push(event.result);
          if (event.result.id === ids[0]) tell(worksLine(works, this.#context));
          else if (works.length === plan.functions.length) tell(worksLine(works.slice(1), this.#context));
        } else if (event.type === 'finished' && event.result.verdict === 'pass') {
          tell(`${this.#context.paint.green('✔')} ${where}, your nodes kept their promises.`);
          this.#update(state, { busy: 'Live nodes are next, once you stop typing.' });
        }
      },
      verdict: (verified) => {
        const judged: Judged = { ...verified, plan, functions };
        this.#update(state, { judged, busy: judged.result.passed ? 'Saving your progress' : undefined });
        this.#try(async () => {
          judged.book = (await findServer(plan.target.workspace))?.url;
          const { failure } = firstToExplain(judged.result.results) ?? {};
          if (!failure?.account || !failure.culprit || failure.unwritten) return;
          const { showDamage } = await import('../verify/damage.ts');
          const search = showDamage(failure.culprit, plan.target, { seed: judged.result.seed, signal });
          // The verdict stands without it.
          state.damage = await search.catch(() => undefined);
        }, signal);
      },
    };
  }

  #update(state: State, changes: Partial<State>): void {
    Object.assign(state, changes);
    this.#terminal?.refresh();
  }

  /** Errors that the learner can fix are shown, and don't end the loop. Those after `canceled` aborts don't matter. */
  async #try(work: () => unknown, canceled?: AbortSignal): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (canceled?.aborted) return;
      if (asUserError(error)) this.#state.error = error;
      else this.#crash.abort(error);
    }
    this.#terminal?.refresh();
  }

  #frame(): Frame {
    const context = this.#context;
    const { paint, width, cwd, verbose } = context;
    const { news, busy, judged, error, damage, step, page, notes, link } = this.#state;
    const [{ number }, title] = [this.#target.lesson, titleOf(this.#target)];
    const place = [judged && placeOf(judged), step?.place].flatMap((part) => (part ? `, ${part}` : []));
    const { failure, stage } = (judged && firstToExplain(judged.result.results)) ?? {};
    const endsWithVerdict = stage ? failure?.isMissing : failure && !failure.account && !failure.notStarted;
    const body = (room: number) => {
      if (page && page.lines.length > 0) return page.lines;
      if (page && !error) return [];
      const story = damage && `${paint.bold(TITLES.damage)} ${inline(damage.sentence, paint)}.`;
      const below = [
        ...(story ? ['', paragraph('', story, width)] : []),
        ...(step ? ['', paint.bold(step.title), ...step.lines(context)] : []),
        ...[...notes, ...(link ? [link] : [])].flatMap((note) => ['', paragraph('', note, width)]),
        ...(error ? ['', renderError(error, { paint, width, cwd, verbose, json: false })] : []),
      ];
      // The damage has its room from the start, so that the verdict doesn't change when it's found.
      return [
        ...(judged ? verdictLines(judged, room - (failure?.account ? 3 : 0), false, context) : news),
        ...below,
      ];
    };
    return {
      title: `Session ${number}${place.join('')} · ${title}`,
      body,
      fromEnd: !page && Boolean(error || step || endsWithVerdict),
      busy,
      keys: [...this.#keys().map(([name, does]): [string, string] => [name, does]), ['q', 'quit']],
    };
  }

  /** The keys that apply right now, except for quit. */
  #keys(): Key[] {
    const context = this.#context;
    const state = this.#state;
    const { judged, step, page, damage } = state;
    const check = judged && firstToExplain(judged.result.results);
    const keys: Key[] = [];
    if (page) keys.push(['b', 'back', () => this.#update(state, { page: undefined })]);
    else if (step) {
      if (step.enter) keys.push(['Enter', step.enter.label, { foreground: step.enter.run }]);
      if (step.skip) keys.push(['s', 'skip', () => step.skip!().then(() => this.#followSession())]);
    }
    if (judged && check?.failure && !check.failure.notStarted) {
      const id = subjectOf(judged.result)!;
      const isOwn = judged.plan.functions.some((each) => each.id === id);
      const { hint } = state;
      if (page?.name === 'hint' && hint && (check.stage || hint.given === 2)) {
        const show = () => this.#open('solution', () => hintLines(hint, true, context));
        if (isOwn) keys.push(['h', 'our version', show]);
      } else if (page?.name !== 'solution')
        keys.push(['h', page?.name === 'hint' ? 'where to look' : 'hint', () => this.#hint(id)]);
    }
    const place = check?.toWrite?.chapter ?? check?.chapter ?? this.#target.lesson.chapters[0]!;
    if (page?.name !== 'read')
      keys.push(['r', state.wasOpened ? 'read here' : 'read', () => this.#read(place)]);
    if (judged && check?.failure && !check.toWrite && !page) {
      const story = check.failure.account ? damage : { check, run: judged.run };
      if (story?.run && !isNextStep(check) && stepsOf(story.check).length > 0) {
        const { run } = story;
        const foreground = async (context: Context) => {
          const address = judged.book && replayAddress(judged.book, run, story.check);
          if (address) state.link = `To see it break beside the chapter: ${address}`;
          await (await import('../commands/replay.ts')).run({ run, check: story.check.id }, context);
          return false;
        };
        keys.push(['s', 'see it break', { foreground }]);
      }
      if (check.failure.account) {
        const { seed, session } = judged.result;
        const words = commandWords('verify', {
          session: `${session}`,
          only: [check.id],
          seed,
          lang: judged.plan.flags.lang,
        });
        keys.push(['d', 'debug', { foreground: (context) => runDsc([...words, '--debug'], context) }]);
      }
    }
    if (judged && !check?.toWrite && !page)
      keys.push(['m', 'more', () => this.#open('more', () => verdictLines(judged, Infinity, true, context))]);
    if (page?.name !== 'list')
      keys.push(['l', 'list', () => this.#open('list', () => listLines(this.#target, context))]);
    else if (context.isTTY) keys.push(['o', 'other session', { foreground: chooseSession }]);
    keys.push(['c', judged?.plan.isResumed ? 'check from stage 1' : 'check', () => this.#again('asked')]);
    return keys;
  }

  /** The page is there at once, so that the next key is about it, even if its lines take a moment. */
  async #open(name: Page['name'], load: Page['load']): Promise<void> {
    const page: Page = { name, load, lines: [] };
    this.#state.page = page;
    page.lines = await load();
  }

  /** A nudge, and the next time, where to look. */
  #hint(id: string): Promise<void> {
    const state = this.#state;
    const { workspace, lesson } = this.#target;
    // Hints depend on the run's saved results.
    const taken = this.#runs.then(() => takeHint(workspace, { session: lesson.number, id }));
    return this.#open('hint', async () => {
      state.hint = await taken;
      return hintLines(state.hint, false, this.#context);
    });
  }

  /** Opens a place in the browser if the book is served. Otherwise, and the second time, shows it here. */
  async #read(place: string): Promise<void> {
    const state = this.#state;
    const { workspace, languages } = this.#target;
    const [path = '', anchor] = place.split('#');
    const server = state.wasOpened ? undefined : await findServer(workspace);
    if (!server) {
      const { placeAsText } = await import('../commands/book.ts');
      const reader = { language: languages[0]!, withSolution: false };
      return this.#open('read', async () => [await placeAsText({ path, anchor }, reader, this.#context)]);
    }
    const url = pageAddress(server.url, path, anchor);
    this.#update(state, {
      wasOpened: true,
      page: undefined,
      link: `If your browser doesn't open: ${url}`,
    });
    const { openInBrowser } = await import('../../machine/open-browser.ts');
    await openInBrowser(url, stateFolder(workspace)).catch(() => {});
  }
}
