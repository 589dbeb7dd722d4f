import { withNpx } from '../../observe/model/with-npx.ts';
import type { MeasuredAnswer, PredictionQuestion } from '../../verify/predictions/prediction.ts';
import { button, element, partOf, write } from '../widgets/dom.ts';
import type { PredictedAction } from './backend.ts';
import { predict } from './connection.ts';

/** A word of a command, which can be in double quotes. */
const WORD = /"([^"]*)"|\S+/g;

/**
 * Turns the page's "Predict, break, compare" boxes into forms that try the fault on the cluster beside the
 * text.
 */
export function enablePredictions(): void {
  for (const box of document.querySelectorAll<HTMLElement>('aside.callout.predict')) {
    for (const code of box.querySelectorAll('code')) {
      const action = predictedIn(code.textContent);
      if (!action) continue;
      code.parentElement!.after(new PredictionForm(action).body);
    }
  }
}

/**
 * The fault in `npx dsc chaos partition node1 "node2,node3" --for 7s --predict`. Undefined for any other text.
 */
function predictedIn(command: string): PredictedAction | undefined {
  const words = Array.from(command.matchAll(WORD), ([word, quoted]) => quoted ?? word);
  const [, dsc, chaos, fault, ...rest] = words;
  if (dsc !== 'dsc' || chaos !== 'chaos' || fault === undefined || rest.pop() !== '--predict')
    return undefined;
  const option = rest.indexOf('--for');
  const [, lasts] = option < 0 ? [] : rest.splice(option, 2);
  return { do: fault, args: rest, ...(lasts && { for: lasts }) };
}

/** Asks the questions, injects the fault, and compares the answers with what happened. */
class PredictionForm {
  readonly body: HTMLElement;
  readonly #action: PredictedAction;
  /** Styled like a quiz. */
  readonly #form = element('form', { class: 'quiz', onsubmit: (event: Event) => this.#submit(event) });
  readonly #begin = button('Predict it here', () => void this.#ask());
  readonly #state = element('p', { role: 'status' });
  /** The notes and questions in the form, as JSON. */
  #shown = '';

  constructor(action: PredictedAction) {
    this.#action = action;
    this.#form.append(this.#begin);
    this.body = element('div', {}, this.#form, this.#state);
  }

  async #ask(): Promise<void> {
    await this.#request('Looking at your nodes ...', async () => {
      const { notes, questions } = await predict({ ...this.#action, measure: false });
      this.#show(notes, questions);
      this.#form.querySelector('input')?.focus();
      return '';
    });
  }

  #show(notes: readonly string[], questions: readonly PredictionQuestion[]): void {
    this.#shown = JSON.stringify([notes, questions]);
    this.#form.replaceChildren(
      ...notes.map((note) => element('p', {}, withNpx(note))),
      ...questions.map(fieldset),
      element('button', { type: 'submit' }, 'Break it, and measure'),
    );
  }

  #submit(event: Event): void {
    event.preventDefault();
    void this.#request('The fault is active. Watch your nodes ...', async () => {
      const { notes, questions, answers = [] } = await predict({ ...this.#action, measure: true });
      const hasChanged = JSON.stringify([notes, questions]) !== this.#shown;
      if (hasChanged) this.#show(notes, questions);
      const fieldsets = this.#form.querySelectorAll('fieldset');
      const right = [...fieldsets].filter((question, index) => mark(question, answers[index]!)).length;
      write(this.#begin, 'Again');
      partOf(this.#form, 'button').replaceWith(this.#begin);
      const score = hasChanged
        ? "Your nodes changed after you were asked, so your answers weren't scored."
        : `You were right about ${right} of ${questions.length}.`;
      return `${score} The fault has been undone.`;
    });
  }

  /**
   * Shows `meanwhile` until a request to dsc has ended.
   * @param request returns what to say when it's done
   */
  async #request(meanwhile: string, request: () => Promise<string>): Promise<void> {
    const controls = this.#form.querySelectorAll<HTMLButtonElement | HTMLFieldSetElement>('button, fieldset');
    for (const control of controls) control.disabled = true;
    write(this.#state, meanwhile);
    write(this.#state, await request().catch((error: Error) => error.message));
    // After the measurement, it's too late to predict.
    for (const control of controls) control.disabled = control.querySelector('[data-mark]') !== null;
  }
}

function fieldset({ ask, options }: PredictionQuestion, question: number): HTMLElement {
  const choices = options.map((option, value) =>
    element(
      'label',
      {},
      element('input', { type: 'radio', name: question, value, required: true }),
      ' ',
      element('span', {}, option),
    ),
  );
  return element('fieldset', {}, element('legend', {}, ask), ...choices);
}

/** @returns whether the reader was right */
function mark(question: HTMLFieldSetElement, { option, measured, why }: MeasuredAnswer): boolean {
  const labels = [...question.querySelectorAll('label')];
  const chosen = labels.findIndex((label) => partOf<HTMLInputElement>(label, 'input').checked);
  for (const [index, label] of labels.entries()) {
    if (index === option) label.dataset.mark = 'right';
    else if (index === chosen) label.dataset.mark = 'wrong';
  }
  question.append(element('p', {}, `Measured: ${measured}`), element('p', {}, why));
  return chosen === option;
}
