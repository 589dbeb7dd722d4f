/** The anchor of the book's "Now write" for a function, from its name in either language: `write-on-ping`. */
export function taskAnchor(name: string): string {
  return `write-${name.replace(/_|(?=[A-Z])/g, '-').toLowerCase()}`;
}

/**
 * Where the book asks for a function: `consensus/13-raft-leader-election.md#write-on-request-vote`.
 * @param chapter the section that explains the function, which is on the same page
 */
export function taskPlace({ id, chapter }: { id: string; chapter: string }): string {
  return `${chapter.split('#')[0]}#${taskAnchor(id)}`;
}
