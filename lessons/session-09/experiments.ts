import type { Experiment } from '../../src/verify/authoring.ts';
import { parseJson } from '../shared/parse-json.ts';
import type { Position } from '../shared/position.ts';
import { seconds } from '../shared/reigns.ts';
import { areEqual, logsOf, sentEntries } from '../shared/sent-entries.ts';

interface LogEntry extends Position {
  command: { key: string; value: unknown } | null;
}

/** How long a client waits for its 504, ms. */
const REQUEST_TIMEOUT_MS = 2_000;

export const experiments: Experiment[] = [
  {
    exercise: '14.6',
    task: 'Isolate the leader, send it a command right away, and heal the network when you get the 504.',
    outcome: "The 504 didn't say how it would end, because nobody knew yet.",
    async observe(evidence) {
      const waiting = (await sentEntries<LogEntry>(evidence, '/raft')).findLast(
        ({ entry, at, acceptedAt = Date.now() }) => entry.command && acceptedAt - at > REQUEST_TIMEOUT_MS,
      );
      const leader = evidence.nodes.find(({ health }) => health?.role === 'leader')?.name;
      if (!waiting) {
        const name = leader ?? 'node1';
        return {
          missing: 'no command has timed out.',
          next: `A leader that's alone steps down within two seconds. For more time, run dsc start session-9 --set ELECTION_MIN_MS=15000 --set ELECTION_MAX_MS=20000. Then run dsc chaos isolate ${name} (if it's the leader), and:`,
          command: `dsc call ${name} POST /command key=cinema value=Friday`,
        };
      }
      const { entry, acceptedAt, at } = waiting;
      const what = `The command for "${entry.command!.key}" was entry ${entry.index} of term ${entry.term}.`;
      if (acceptedAt !== undefined) {
        return {
          seen: [what, `A majority had it ${seconds(acceptedAt - at)} later, so it took effect after all.`],
        };
      }
      const logs = await logsOf<LogEntry>(evidence, '/log');
      const isLeft = [...logs.values()].some((log) => log[entry.index - 1]?.term === entry.term);
      if (isLeft)
        return {
          missing: `only ${waiting.leader} has the command.`,
          next: 'dsc chaos heal',
        };
      return {
        seen: [what, `${leader ?? 'The next leader'} had never heard of it. Now it isn't in any log.`],
      };
    },
  },
  {
    exercise: '14.12',
    task: 'Kill a follower, send a few commands, and restart it.',
    outcome: 'The follower came back with an old log, and the leader sent it the rest.',
    async observe(evidence) {
      const births = (await evidence.changes()).filter(
        ({ state, more }) => state === 'started' && 'entries' in more,
      );
      const logs = await logsOf<LogEntry>(evidence, '/log');
      const [longest = []] = [...logs.values()].sort((a, b) => b.length - a.length);
      const behind = births.findLast(({ node, at, more }, index) => {
        const isBack = births.slice(0, index).some((birth) => birth.node === node && birth.at < at);
        return isBack && longest.slice(Number(more.entries)).some(({ command }) => command);
      });
      const dead = evidence.nodes.find(({ state }) => state.status === 'exited')?.name;
      if (dead) {
        return {
          missing: `${dead} is dead.`,
          next: `Send a few commands to the leader, and then dsc chaos restart ${dead}`,
        };
      }
      if (!behind) {
        const follower = evidence.nodes.find(({ health }) => health?.role === 'follower')?.name ?? 'node3';
        return {
          missing: 'no node has missed a command while it was dead.',
          next: `dsc chaos kill ${follower}`,
        };
      }
      if (logs.size < evidence.nodes.length || !areEqual(logs)) {
        return {
          missing: "the logs aren't the same yet.",
          next: 'dsc chaos heal, and look again a second later.',
        };
      }
      return {
        seen: [
          `${behind.node} came back with ${behind.more.entries} of ${longest.length} entries.`,
          'Now all nodes have the same log.',
        ],
      };
    },
  },
  {
    exercise: '14.13',
    task: 'Pause a follower, write 200 commands, kill the leader, and resume the follower.',
    outcome:
      "The new leader guessed wrong about where the follower's log ended. The refusal told it where to continue.",
    async observe(evidence) {
      const appends = (await evidence.messages({ path: '/raft' })).flatMap(({ from, to, body, response }) => {
        const { type, term, data } = parseJson(body) ?? {};
        const reply = parseJson(response);
        return type === 'AppendEntries' && reply?.term === term
          ? [{ from, to, term, sent: data, reply: reply.data }]
          : [];
      });
      const refusals = appends.filter(({ reply }) => reply.success === false);
      const last = refusals.at(-1);
      if (!last) {
        return {
          missing: "no follower has refused a leader's entries.",
          next: 'Pause a follower, write many commands, kill the leader, and resume the follower.',
        };
      }
      const { from, to, term, sent, reply } = last;
      const accepted = appends.slice(appends.indexOf(last)).find((append) => {
        return append.from === from && append.to === to && append.term === term && append.reply.success;
      });
      if (!accepted) return { missing: `${to} is still refusing entries.`, next: 'Look again in a second.' };
      const number = refusals.filter((refusal) => refusal.to === to && refusal.term === term).length;
      const hint = reply.conflictIndex === undefined ? 'no hint' : `conflictIndex ${reply.conflictIndex}`;
      return {
        seen: [
          `${from} assumed that ${to} had entry ${sent.prevLogIndex}. ${to} refused, with ${hint}.`,
          `After ${number === 1 ? '1 refusal' : `${number} refusals`}, their logs agreed at entry ${accepted.sent.prevLogIndex}.`,
        ],
      };
    },
  },
];
