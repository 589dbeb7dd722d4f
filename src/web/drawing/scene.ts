import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { peopleSvg } from './people.ts';
import { type RingOptions, ringSvg } from './ring.ts';

/** The nodes with their clients, and the messages between them, as an SVG. @param people see `FigureScript.people` */
export function sceneSvg(
  model: ClusterModel,
  options: RingOptions & { people: Readonly<Record<string, string>> },
): string {
  return Object.keys(options.people).length > 0 ? peopleSvg(model, options) : ringSvg(model, options);
}
