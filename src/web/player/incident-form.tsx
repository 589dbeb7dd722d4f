import type { ComponentChildren, VNode } from 'preact';

interface Props {
  /** The incident's. */
  id: string;
  scenario: string;
  take(steps: string): void;
  /** Why the last steps were refused. */
  problem: ComponentChildren;
}

/** Takes any lines of a scenario, and lists the reader's steps as one for the terminal. */
export function IncidentForm({ id, scenario, take, problem }: Props): VNode {
  const submit = (event: Event, box: HTMLTextAreaElement) => {
    event.preventDefault();
    take(box.value);
    box.select();
  };
  const isEnter = ({ key, shiftKey, isComposing }: KeyboardEvent) =>
    key === 'Enter' && !shiftKey && !isComposing;
  return (
    <div class="cluster-form">
      <form
        class="ui-row"
        onSubmit={(event) => submit(event, event.currentTarget.querySelector('textarea')!)}
      >
        <label>
          Or type a step:{' '}
          <textarea
            rows={1}
            required
            autocapitalize="off"
            spellcheck={false}
            onKeyDown={(event) => isEnter(event) && submit(event, event.currentTarget)}
          />
        </label>
        <button type="submit">Do it</button>
      </form>
      {problem}
      <details>
        <summary>Your scenario so far</summary>
        <p>
          To go on in the terminal, run <code>npx dsc oncall {id}</code>, and paste these lines into its{' '}
          <code>scenario.txt</code>.
        </p>
        <pre>{scenario}</pre>
      </details>
    </div>
  );
}
