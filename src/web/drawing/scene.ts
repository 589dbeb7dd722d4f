import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { type PeopleOptions, peopleSvg } from './people.ts';
import { ringSvg } from './ring.ts';

/** The nodes with their clients, and the messages between them, as an SVG. @param people see `FigureScript.people` */
export function sceneSvg(model: ClusterModel, options: PeopleOptions): string {
  return Object.keys(options.people).length > 0 ? peopleSvg(model, options) : ringSvg(model, options);
}
