/** The local date and time, in a form that sorts file names by time: `2026-01-31T14-02-11`. */
export function dateStamp(now = new Date()): string {
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replaceAll(':', '-');
}

/** The time of a date stamp, in epoch ms. Whatever follows it is ignored. */
export function readDateStamp(stamp: string): number {
  const [date = '', time = ''] = stamp.slice(0, 19).split('T');
  return new Date(`${date}T${time.replaceAll('-', ':')}`).getTime();
}
