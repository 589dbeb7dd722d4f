import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { Person } from '../../systems/display.ts';
import { logHtml, logLegendHtml, logsIn } from '../drawing/logs.ts';
import { peopleIn, personSign } from '../drawing/people.ts';
import { Button, FaultButton } from '../widgets/button.tsx';
import { Card } from '../widgets/card.tsx';
import type { OnFault } from '../widgets/cluster-faults.tsx';
import { useWidth } from '../widgets/hooks.ts';
import { Html } from '../widgets/html.tsx';

/** The room for a person's sign, left of what they see, px. */
const SIGN_PX = 26;

interface Props {
  model: ClusterModel;
  act: OnFault;
  /** The node that each person is connected to. */
  servers: Readonly<Record<string, string>>;
}

/** The people in a figure, each with what they see, and what can be done as them or to their programs. */
export function PeopleList({ model, act, servers }: Props) {
  const [ref, width] = useWidth();
  const logs = logsIn(model, width - SIGN_PX);
  const cards = peopleIn(model).map((person) => {
    const { name } = person;
    const { isPaused, isCut } = personSign(name, model.faults);
    const fault = (what: string, label: string, isPossible: boolean) => (
      <FaultButton
        data-fault={what}
        aria-label={`${label} ${name}`}
        hidden={!isPossible}
        onPress={() => act(what, [name])}
      >
        {label}
      </FaultButton>
    );
    const buttons = [
      <Button
        aria-label={`Say hello as ${name}`}
        hidden={isPaused}
        onClick={() => act('say', [name, 'hello'])}
      >
        Say hello
      </Button>,
      fault('pause', 'Pause', !isPaused),
      fault('resume', 'Resume', isPaused),
      fault('isolate', 'Isolate', !isCut),
    ];
    const state = isPaused ? 'paused' : stateOf(person, servers[name]!);
    return (
      <Card key={name} name={name} sign={{ role: 'follower', cut: isCut }} state={state} buttons={buttons}>
        <Html class="cluster-screen" html={logHtml(logs?.byOwner.get(name))} />
      </Card>
    );
  });
  return (
    <div ref={ref}>
      <ul class="cluster-people">{cards}</ul>
      {logs && <Html html={logLegendHtml(logs)} />}
    </div>
  );
}

function stateOf({ state, sees }: Person, server: string): string {
  return state === 'connected' ? `at ${server}, sees ${sees.join(' and ') || 'nobody else'}` : state;
}
