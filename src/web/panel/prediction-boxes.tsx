import { render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { codeNotes, conditionNotes, conditionOf } from '../../observe/model/condition.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { MeasuredAnswer, PredictionQuestion } from '../../verify/predictions/prediction.ts';
import { Button } from '../widgets/button.tsx';
import { newRoot } from '../widgets/new-root.ts';
import { Problem } from '../widgets/problem.tsx';
import type { PredictedAction, Prediction } from './backend.ts';
import { predict, Refused } from './connection.ts';
import { asRefusal, type Failure, type LiveCluster } from './live-cluster.ts';
import { useConnection } from './use-connection.ts';

/** A word of a command, which can be in double quotes. */
const WORD = /"([^"]*)"|\S+/g;

/**
 * Turns the page's "Predict, break, compare" boxes into forms that try the fault on the cluster beside the
 * text.
 */
export function enablePredictions(live: LiveCluster): void {
  for (const box of document.querySelectorAll<HTMLElement>('aside.callout.predict')) {
    for (const code of box.querySelectorAll('code')) {
      const action = predictedIn(code.textContent);
      if (!action) continue;
      const root = newRoot();
      code.parentElement!.after(root);
      render(<PredictionBox box={box} live={live} action={action} />, root);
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

interface Props {
  live: LiveCluster;
  action: PredictedAction;
}

/** Follows the cluster while the box is in view, even if the panel is closed. Each cluster gets a new form. */
function PredictionBox({ box, live, action }: Props & { box: HTMLElement }) {
  const [isInView, setInView] = useState(false);
  useLayoutEffect(() => {
    // A busy page gets several changes at once.
    new IntersectionObserver((entries) => setInView(entries.at(-1)!.isIntersecting)).observe(box);
  }, [box]);
  useConnection(live, isInView);
  return <PredictionForm key={live.clusterKey} live={live} action={action} />;
}

/** What the form can ask dsc for, and what it says in the meantime. */
const MEANWHILE = {
  questions: 'Looking at your nodes ...',
  answers: 'The fault is active. Watch your nodes ...',
};

type Wanted = keyof typeof MEANWHILE;

/** The reader's options, by the texts of their questions. They stay if a question is asked again. */
type Choices = Readonly<Record<string, string>>;

/** Asks the questions, injects the fault, and compares the answers with what happened. */
function PredictionForm({ live, action }: Props) {
  const [shown, show] = useState<Prediction>({ questions: [] });
  const [choices, setChoices] = useState<Choices>({});
  const [awaited, setAwaited] = useState<Wanted>();
  const [score, setScore] = useState('');
  const [failure, setFailure] = useState<Failure>();
  if (failure && !failure.isCurrent()) setFailure(undefined);
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => form.current!.querySelector('input')?.focus(), [shown]);

  const request = async (wanted: Wanted) => {
    setAwaited(wanted);
    setScore('');
    setFailure(undefined);
    const response = await predict({ ...action, measure: wanted === 'answers' }).catch(asRefusal);
    setAwaited(undefined);
    if (response instanceof Refused) {
      // A measurement changes the nodes itself, so its failure stays until the reader tries again.
      const isOfMeasurement = wanted === 'answers' && !response.details.isBusy;
      return setFailure(
        isOfMeasurement ? { error: response, isCurrent: () => true } : live.failureOf(response),
      );
    }
    if (shown.answers) setChoices({});
    setScore(scoreOf(response, choices));
    show(response);
  };
  const isAsking = shown.questions.length > 0 && !shown.answers;
  const submit = (event: Event) => {
    event.preventDefault();
    void request(isAsking ? 'answers' : 'questions');
  };
  const { code, faults, nodes } = live.model;
  const notes = [...codeNotes(code), ...conditionNotes(conditionOf(faults, nodes))];
  const isWaiting = awaited !== undefined;
  const otherwise = shown.answers ? 'Again' : 'Predict it here';
  return (
    <>
      <form class="quiz" ref={form} onSubmit={submit}>
        {isAsking && !isWaiting && notes.map((note) => <p>{withNpx(note)}</p>)}
        {shown.questions.map((question, index) => (
          // After the measurement, it's too late to predict.
          <fieldset disabled={isWaiting || !isAsking}>
            <Question
              {...question}
              name={String(index)}
              chosen={chosenIn(question, choices)}
              choose={(option) => setChoices({ ...choices, [question.ask]: option })}
              answer={shown.answers?.[index]}
            />
          </fieldset>
        ))}
        <button type="submit" disabled={isWaiting}>
          {isAsking ? 'Break it, and measure' : otherwise}
        </button>{' '}
        {isAsking && (
          <Button disabled={isWaiting} onClick={() => request('questions')}>
            Ask again
          </Button>
        )}
      </form>
      <p role="status">{awaited ? MEANWHILE[awaited] : score}</p>
      <Problem message={failure?.error.message} code={failure?.error.details.code} />
    </>
  );
}

/** The index of the reader's option; undefined if they haven't chosen any of these. */
function chosenIn({ ask, options }: PredictionQuestion, choices: Choices): number | undefined {
  const index = options.indexOf(choices[ask] ?? '');
  return index === -1 ? undefined : index;
}

/** Empty before the measurement. */
function scoreOf({ questions, answers }: Prediction, choices: Choices): string {
  if (!answers) return '';
  const chosen = questions.map((question) => chosenIn(question, choices));
  if (chosen.includes(undefined))
    return "Your nodes changed after you were asked, so your answers weren't scored. The fault has been undone.";
  const right = answers.filter(({ option }, index) => option === chosen[index]).length;
  return `You were right about ${right} of ${questions.length}. The fault has been undone.`;
}

interface QuestionProps extends PredictionQuestion {
  /** Of its radio buttons. */
  name: string;
  chosen: number | undefined;
  choose(option: string): void;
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
            onChange={() => choose(text)}
          />{' '}
          <span>{text}</span>
        </label>
      ))}
      {answer && [<p>Measured: {answer.measured}</p>, <p>{answer.why}</p>]}
    </>
  );
}
