import { dsc, json } from './dsc.ts';
import type { DoctorOutput } from './outputs.ts';

export async function findingsIn(folder: string) {
  const { findings } = json<DoctorOutput>(await dsc(['doctor', '--json'], folder));
  return Object.fromEntries(findings.map((finding) => [finding.subject, finding]));
}
