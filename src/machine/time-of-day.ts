/** `12:00:03`, in local time. @param at epoch ms */
export function timeOfDay(at: number): string {
  return new Date(at).toTimeString().slice(0, 8);
}
