import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { ScrollBox } from '../widgets/scroll-box.tsx';

/** The last lines of the nodes' output. It scrolls along while the reader is at the end. */
export function LogTail({ model: { nodes, lines } }: { model: ClusterModel }) {
  const [chosen, choose] = useState('');
  const wanted = nodes.some(({ name }) => name === chosen) ? chosen : '';
  const shown = wanted ? lines.filter(({ node }) => node === wanted) : lines;
  const box = useRef<HTMLDivElement>(null);
  const { scrollTop = 0, clientHeight = 0, scrollHeight = 0 } = box.current ?? {};
  const wasAtEnd = scrollTop + clientHeight >= scrollHeight - 8;
  useLayoutEffect(() => {
    if (wasAtEnd) box.current!.scrollTop = box.current!.scrollHeight;
  });
  return (
    <div>
      <p class="ui-row">
        <select aria-label="Show the log of" onChange={({ currentTarget }) => choose(currentTarget.value)}>
          <option value="">all nodes</option>
          {nodes.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </p>
      {/* Keeps screen readers from reading every new line aloud. */}
      <ScrollBox label="Log" role="log" aria-live="off" ref={box}>
        <ol class="ui-log">
          {shown.map((line) => (
            <li key={line}>
              <b>{line.node}</b> {line.text}
            </li>
          ))}
        </ol>
      </ScrollBox>
    </div>
  );
}
