/** If a node prints something without a newline, its next trace continues that line. This separates the two. */
export function splitOffTrace(line: string): string[] {
  return line.split(/(?=\{"ts":[\d.]+,"node":"[^"]*","event":)/);
}
