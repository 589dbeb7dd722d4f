import { type Cell, differenceLegend, type Log, SIGNS, type Violation } from '../../systems/display.ts';
import { type SystemView, systemOf } from '../../systems/systems.ts';
import { entriesThatFit, logHtml, logIndexesHtml, logLegendHtml } from '../drawing/logs.ts';
import { useWidth } from './hooks.ts';
import { Html } from './html.tsx';

interface Props {
  view: SystemView;
  /** Those to mark. */
  violations: readonly Violation[];
}

/** The part that's different for each system: a table, and perhaps logs. */
export function SystemSection({ view, violations }: Props) {
  const [ref, width] = useWidth<HTMLElement>();
  const system = systemOf(view);
  const table = system.table(view, violations);
  const { title, about, heads, rows } = table;
  const allLogs = system.logs?.(view, entriesThatFit(width), violations);
  const logs = allLogs?.indexes?.length ? allLogs : undefined;
  // A list or a log goes on a separate line, below the rest of its row.
  const columns = heads.length - (rows.some((row) => Array.isArray(row.at(-1))) ? 1 : 0);
  return (
    <section ref={ref}>
      <h3>{title}</h3>
      <p class="ui-faint">{about}</p>
      <table>
        {rows.length > 0 && <TableHead names={heads.slice(0, columns)} />}
        {rows.map((row) => (
          <RowPair
            row={row}
            columns={columns}
            label={heads[columns]}
            log={logs?.byOwner.get(String(row[0]))}
          />
        ))}
      </table>
      <Html
        class="ui-faint"
        html={logs ? logIndexesHtml(logs) + logLegendHtml(logs) : differenceLegend(table)}
      />
    </section>
  );
}

export function TableHead({ names }: { names: readonly string[] }) {
  return (
    <thead>
      <tr>
        {names.map((name) => (
          <th scope="col">{name}</th>
        ))}
      </tr>
    </thead>
  );
}

interface RowProps {
  row: readonly Cell[];
  /** How many of its cells are plain text. */
  columns: number;
  /** What its list has. */
  label: string | undefined;
  log: Log | undefined;
}

/** The first table row has the plain cells, and the second has a list or a log, if there is one. */
function RowPair({ row, columns, label, log }: RowProps) {
  const [name, ...cells] = Array.from({ length: columns }, (_, at) => String(row[at] ?? ''));
  const last = row[columns];
  const items = Array.isArray(last) ? last : [];
  return (
    <tbody>
      <tr>
        <th scope="row">
          <CellText text={name} />
        </th>
        {cells.map((cell) => (
          <td>
            <CellText text={cell} />
          </td>
        ))}
      </tr>
      <tr hidden={items.length === 0 && !log}>
        <td colSpan={columns}>
          <Html html={logHtml(log)} />
          <ul class="ui-items" aria-label={label || undefined}>
            {items.map(({ text, mark, title }) => (
              <li key={title ?? text} class={mark} title={title ?? String(text)}>
                {mark ? `${SIGNS[mark]} ${text}` : text}
              </li>
            ))}
          </ul>
        </td>
      </tr>
    </tbody>
  );
}

function CellText({ text }: { text: string | undefined }) {
  return (
    <span class="ui-cell" title={text}>
      {text}
    </span>
  );
}
