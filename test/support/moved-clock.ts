/** Variables that put a Node program's clock this many ms ahead. dsc doesn't pass them on to its nodes and its proxy. */
export function clockAhead(ms: number): Record<string, string> {
  const program = `
    const { now } = Date;
    Date.now = () => now() + ${ms};
    Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + ${ms} });`;
  return { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(program)}` };
}
