import { render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { MeasuredAnswer, PredictionQuestion } from '../../verify/predictions/prediction.ts';
import { newRoot } from '../widgets/new-root.ts';
import { Problem } from '../widgets/problem.tsx';
import type { PredictedAction } from './backend.ts';
import { predict, type Refused } from './connection.ts';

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
      const root = newRoot();
      code.parentElement!.after(root);
      render(<PredictionForm action={action} />, root);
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
  const chapter = location.pathname.replace(/^.*\/|\.html$/g, '');
  const option = rest.indexOf('--for');
  const [, lasts] = option < 0 ? [] : rest.splice(option, 2);
  return { chapter, do: fault, args: rest, ...(lasts && { for: lasts }) };
}

type Prediction = Awaited<ReturnType<typeof predict>>;

/** Asks the questions, injects the fault, and compares the answers with what happened. */
function PredictionForm({ action }: { action: PredictedAction }) {
  const [shown, show] = useState<Prediction>({ notes: [], questions: [] });
  /** The reader's option for each question. */
  const [chosen, setChosen] = useState<Record<number, number>>({});
  const [status, setStatus] = useState('');
  const [problem, setProblem] = useState<Refused>();
  const [isWaiting, setWaiting] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => form.current!.querySelector('input')?.focus(), [shown]);

  /** Shows `meanwhile` until dsc has responded. @param take returns what to say then */
  const request = async (meanwhile: string, measure: boolean, take: (response: Prediction) => string) => {
    setWaiting(true);
    setStatus(meanwhile);
    setProblem(undefined);
    try {
      const response = await predict({ ...action, measure });
      setStatus(take(response));
      show(response);
    } catch (error) {
      setStatus('');
      setProblem(error as Refused);
    }
    setWaiting(false);
  };
  const begin = () => {
    setChosen({});
    return '';
  };
  const score = ({ notes, questions, answers = [] }: Prediction) => {
    if (JSON.stringify([notes, questions]) !== JSON.stringify([shown.notes, shown.questions])) {
      setChosen({});
      return "Your nodes changed after you were asked, so your answers weren't scored. The fault has been undone.";
    }
    const right = answers.filter(({ option }, index) => option === chosen[index]).length;
    return `You were right about ${right} of ${questions.length}. The fault has been undone.`;
  };
  const isAsking = shown.questions.length > 0 && !shown.answers;
  const submit = (event: Event) => {
    event.preventDefault();
    if (isAsking) void request('The fault is active. Watch your nodes ...', true, score);
    else void request('Looking at your nodes ...', false, begin);
  };
  const otherwise = shown.answers ? 'Again' : 'Predict it here';
  return (
    <>
      <form class="quiz" ref={form} onSubmit={submit}>
        {shown.notes.map((note) => (
          <p>{withNpx(note)}</p>
        ))}
        {shown.questions.map((question, index) => (
          // After the measurement, it's too late to predict.
          <fieldset disabled={isWaiting || !isAsking}>
            <Question
              {...question}
              name={String(index)}
              chosen={chosen[index]}
              choose={(option) => setChosen({ ...chosen, [index]: option })}
              answer={shown.answers?.[index]}
            />
          </fieldset>
        ))}
        <button type="submit" disabled={isWaiting}>
          {isAsking ? 'Break it, and measure' : otherwise}
        </button>
      </form>
      <p role="status">{status}</p>
      <Problem message={problem?.message} code={problem?.code} />
    </>
  );
}

interface QuestionProps extends PredictionQuestion {
  /** Of its radio buttons. */
  name: string;
  chosen: number | undefined;
  choose(option: number): void;
  answer: MeasuredAnswer | undefined;
}

function Question({ ask, options, name, chosen, choose, answer }: QuestionProps) {
  const markOf = (option: number) => {
    if (option === answer?.option) return 'right';
    return answer && option === chosen ? 'wrong' : undefined;
  };
  return (
    <>
      <legend>{ask}</legend>
      {options.map((text, option) => (
        <label data-mark={markOf(option)}>
          <input
            type="radio"
            name={name}
            required
            checked={option === chosen}
            onChange={() => choose(option)}
          />{' '}
          <span>{text}</span>
        </label>
      ))}
      {answer && [<p>Measured: {answer.measured}</p>, <p>{answer.why}</p>]}
    </>
  );
}
