/** The index of the right one among the options "none", "some", and "all". */
export function shareOf(part: number, whole: number): number {
  if (part === 0) return 0;
  return part === whole ? 2 : 1;
}
