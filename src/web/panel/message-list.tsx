import { useState } from 'preact/hooks';
import { timeOfDay } from '../../machine/time-of-day.ts';
import type { ClusterModel, Happening } from '../../observe/model/cluster-model.ts';
import { fateWords } from '../../observe/model/fate-words.ts';
import { isLost } from '../../systems/events.ts';
import { withCount } from '../../systems/streaks.ts';
import { ScrollBox } from '../widgets/scroll-box.tsx';
import { TableHead } from '../widgets/system-section.tsx';

/** How much of the past the panel's diagram shows, ms. */
export const WINDOW_MS = 6_000;
const MAX_ROWS = 15;

/** The diagram in words: how many messages there were, and the last ones that weren't routine. `now` is in epoch ms. */
export function MessageList({ model, now }: { model: ClusterModel; now: number }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <div>
      <p class="ui-faint">{summaryOf(model, now)}</p>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>The messages as text</summary>
        <ScrollBox label="Messages">
          <table>
            <TableHead names={['Time', 'From', 'To', 'Message', 'Result']} />
            <tbody>
              {latestOf(isOpen ? model.happenings : []).map(({ happening, message, count }) => (
                <tr key={happening}>
                  <td class="ui-whole">{timeOfDay(happening.at)}</td>
                  <td class="ui-whole">{message.from}</td>
                  <td class="ui-whole">{message.to}</td>
                  <td>{withCount(message.label, count)}</td>
                  <td>{fateWords(message)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </ScrollBox>
      </details>
    </div>
  );
}

function summaryOf({ cluster, messages, leftOut }: ClusterModel, now: number): string {
  const recent = messages.filter(({ sentAt, dueAt = sentAt }) => dueAt > now - WINDOW_MS);
  const count = recent.length === 1 ? '1 message' : `${recent.length} messages`;
  const late = recent.filter(({ outcome }) => outcome === 'abandoned').length;
  const lost = recent.filter(isLost).length - late;
  const parts = [`${count} in the last ${WINDOW_MS / 1000} s`];
  if (lost > 0) parts.push(`${lost} lost or refused`);
  if (late > 0) parts.push(`${late} without a response in time`);
  if (leftOut > 0) parts.push(`${leftOut} events not shown`);
  if (!cluster?.proxied) parts.push("dsc can't see messages between nodes that were started by hand");
  return parts.join(' · ');
}

/** The messages among them, newest first. */
function latestOf(happenings: readonly Happening[]) {
  const messages = happenings.flatMap((happening) => {
    const { last, count } = happening.type === 'streak' ? happening : { last: happening, count: 1 };
    return last.type === 'message' ? { happening, message: last, count } : [];
  });
  messages.sort((one, other) => one.happening.at - other.happening.at);
  return messages.slice(-MAX_ROWS).reverse();
}
