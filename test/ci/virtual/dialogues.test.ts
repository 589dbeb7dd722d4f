import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createState, step } from '../../../solutions/consensus/core.ts';
import type { Input } from '../../../solutions/consensus/inputs.ts';
import type { LogEntry } from '../../../solutions/consensus/messages.ts';
import { StateMachine } from '../../../solutions/consensus/state-machine.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { asJson, coreHistories } from '../../support/core-histories.ts';
import { play, playCommands, type Start, type Visible, visible } from '../../support/dialogue.ts';

/** An input of a core or a state machine. */
type Line = { start: Start } | { input: Input } | { machine: true } | { apply: LogEntry };

const DIALOGUES = packagePath('test', 'fixtures', 'dialogues');
const SEEDS = 20;

const dialogues = (await readdir(DIALOGUES)).toSorted();

class TypeScriptTwin {
  #node = createState('nobody', [], { currentTerm: 0, votedFor: null, log: [] });
  #machine = new StateMachine();

  async tell(lines: readonly Line[]): Promise<unknown[]> {
    return lines.map((line) => asJson(this.#answer(asJson(line))));
  }

  #answer(line: Line): unknown {
    if ('start' in line) {
      const { id, peers, persistent, maxEntriesPerAppend } = line.start;
      this.#node = createState(id, peers, persistent, maxEntriesPerAppend);
      return visible(this.#node);
    }
    if ('input' in line) return { effects: step(this.#node, line.input), state: visible(this.#node) };
    if ('apply' in line) return this.#machine.apply(line.apply);
    this.#machine = new StateMachine();
    return null;
  }

  async end(): Promise<void> {}
}

class PythonTwin {
  readonly #child;
  readonly #answers: AsyncIterator<string>;

  private constructor(interpreter: string) {
    this.#child = spawn(interpreter, [packagePath('python', 'tests', 'run_dialogues.py')], {
      env: { PATH: process.env.PATH, PYTHONDONTWRITEBYTECODE: '1' },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.#answers = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  static async start(): Promise<PythonTwin> {
    return new PythonTwin(await pythonEnvironment(() => {}));
  }

  async tell(lines: readonly Line[]): Promise<unknown[]> {
    this.#child.stdin.write(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    const answers: unknown[] = [];
    for (const line of lines) {
      const { value, done } = await this.#answers.next();
      if (done) throw new Error(`Python does not answer ${JSON.stringify(line)}`);
      answers.push(JSON.parse(value));
    }
    return answers;
  }

  async end(): Promise<void> {
    const closed = once(this.#child, 'close');
    this.#child.stdin.end();
    await closed;
  }
}

describe.each(['typescript', 'python'] as const)('the core in %s', (language) => {
  let twin: TypeScriptTwin | PythonTwin;

  beforeAll(async () => {
    twin = language === 'python' ? await PythonTwin.start() : new TypeScriptTwin();
  });
  afterAll(() => twin.end());

  // With -u, vitest updates the dialogues with what the node does now.
  test.each(dialogues)('follows %s', async (name) => {
    const file = join(DIALOGUES, name);
    const dialogue = await readFile(file, 'utf8');
    const tell = async <Answer>(line: Line) => (await twin.tell([line]))[0] as Answer;
    await tell({ machine: true });
    const played =
      name === 'state-machine.txt'
        ? await playCommands(dialogue, (entry) => tell({ apply: entry }))
        : await play(dialogue, { start: (start) => tell({ start }), step: (input) => tell({ input }) });
    await expect(played).toMatchFileSnapshot(file);
  });
});

test(`both languages behave the same, step by step, in ${SEEDS} random histories`, async () => {
  const python = await PythonTwin.start();
  try {
    let committed = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      for (const life of coreHistories(seed)) {
        const responses = await python.tell(life.map(({ line }) => line));
        expect(responses).toEqual(life.map(({ response }) => response));
        committed += (life.at(-1)!.response as { state?: Visible }).state?.commitIndex ?? 0;
      }
    }
    expect(committed).toBeGreaterThan(10 * SEEDS);
  } finally {
    await python.end();
  }
});
