import { type SystemView, systemOf } from '../../systems/systems.ts';

const RADIUS = 78;
/** The number of possible hashes, which have 32 bits. */
const WHOLE = 2 ** 32;
/** Yellow and red have other meanings. */
const COLORS = ['--dsc-accent', '--number', '--string'];

/** The system's hash ring, if it has one. Each point has an arc, in its owner's color and circle. */
export function HashRing({ view }: { view: SystemView }) {
  const { ring: points = [], rows } = systemOf(view).table(view, []);
  if (points.length === 0) return null;
  /** From the inner circle to the outer one. */
  const names = rows.map(([name]) => String(name));
  return (
    <svg viewBox="-110 -95 220 190" class="ui-ring" aria-hidden="true">
      <circle r={RADIUS} />
      {points.map(({ hash, node }, at) => {
        const owner = names.indexOf(node);
        const d = arcOf(points.at(at - 1)!.hash, hash, RADIUS - 14 + owner * 9);
        return <path d={d} fill="none" stroke-width={7} stroke={colorOf(owner)} />;
      })}
      {names.map((name, at) => (
        <text y={(at - (names.length - 1) / 2) * 14 + 4} style={{ fill: colorOf(at) }}>
          {['inner', 'middle', 'outer'][at]} {name}
        </text>
      ))}
    </svg>
  );
}

function colorOf(owner: number): string {
  return `var(${COLORS[owner % COLORS.length]})`;
}

function arcOf(from: number, to: number, radius: number): string {
  const place = (hash: number) => {
    const turn = (hash / WHOLE) * 2 * Math.PI - Math.PI / 2;
    return `${(Math.cos(turn) * radius).toFixed(1)} ${(Math.sin(turn) * radius).toFixed(1)}`;
  };
  const large = (to - from + WHOLE) % WHOLE > WHOLE / 2 ? 1 : 0;
  return `M${place(from)} A${radius} ${radius} 0 ${large} 1 ${place(to)}`;
}
