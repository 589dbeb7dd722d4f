import { HttpError } from '../shared/http-error.ts';
import type { HttpRequest, Route } from '../shared/http-server.ts';
import { objectBody, stringField, valueField } from '../shared/json-body.ts';
import type { Shell } from './shell.ts';

/** Lets clients add a command to the leader's log. */
export function commandRoutes(shell: Shell): Route[] {
  // ANCHOR: raft-command
  const command = async ({ body }: HttpRequest) => {
    const fields = objectBody(body);
    const committed = await shell.propose({
      key: stringField(fields, 'key'),
      value: valueField(fields, 'value'),
    });
    if (committed === null) throw notLeader(shell.node.id, shell.node.leader);
    const { index, term } = committed;
    return { status: 200, body: { index, term } };
  };
  // ANCHOR_END: raft-command
  return [{ method: 'POST', path: '/command', handle: command }];
}

/** 421 `not_leader`: the command wasn't added. The response names the leader, if this node knows it. */
function notLeader(nodeId: string, leader: string | null): HttpError {
  const known = leader === null || leader === nodeId ? null : leader;
  const advice = known === null ? 'and has no leader' : `but ${known} does`;
  return new HttpError(421, 'not_leader', `${nodeId} doesn't lead, ${advice}.`, { leader: known });
}
