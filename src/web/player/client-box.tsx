import { useRef } from 'preact/hooks';
import { silenceWords } from '../../observe/model/fate-words.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { CLIENT } from '../../scenario/step.ts';
import type { MessageEvent } from '../../systems/events.ts';
import { Button } from '../widgets/button.tsx';
import type { OnFault } from '../widgets/cluster-faults.tsx';
import type { FigureSetup } from './figure-setup.ts';

/** How many of the latest requests are listed. */
const MAX_SHOWN = 4;

/** What the reader's client can request, and what became of its requests. */
export function ClientBox({
  setup: { requests, server, plan },
  run,
  act,
}: {
  setup: FigureSetup;
  run: ClusterRun;
  act: OnFault;
}) {
  const node = useRef<HTMLSelectElement>(null);
  /** Each `#` in the request becomes its number. */
  const send = (request: readonly string[]) => {
    const { actions, now } = run;
    const sent = actions.filter(({ do: what, at }) => what === 'call' && at <= now).length;
    const args = request.map((part) => part.replaceAll('#', String(sent + 1)));
    act('call', [server ?? node.current!.value, ...args]);
  };
  const calls = run.model.messages.filter(({ from }) => from === CLIENT).slice(-MAX_SHOWN);
  return (
    <div class="cluster-client">
      <div class="ui-row">
        Client:
        {Object.entries(requests).map(([name, request]) => (
          <Button onClick={() => send(request)}>{name}</Button>
        ))}
        at{' '}
        {server ?? (
          <select aria-label="Node" ref={node}>
            {plan.about.services.map((name) => (
              <option>{name}</option>
            ))}
          </select>
        )}
      </div>
      <ol class="cluster-calls">
        {calls.map((call) => (
          <li key={call.seq}>
            <code>{call.summary.request}</code> at {call.to}: {fateOf(call)}
          </li>
        ))}
      </ol>
    </div>
  );
}

function fateOf(message: MessageEvent): string {
  if (message.outcome === 'waiting') return 'waiting ...';
  return message.outcome === 'responded' ? message.summary.response : silenceWords(message);
}
