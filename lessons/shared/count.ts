/** `count(1, 'task')` is "1 task", and `count(2, 'task')` is "2 tasks". */
export function count(number: number, one: string, many = `${one}s`): string {
  return `${number} ${number === 1 ? one : many}`;
}

/** `once`, `twice`, `3 times`. */
export function timesWords(times: number): string {
  return { 1: 'once', 2: 'twice' }[times] ?? `${times} times`;
}
