import type { Lesson } from './lesson.ts';

interface Explained {
  id: string;
  /** The section that explains the function, which is on the same page as its task. */
  chapter: string;
}

/** The anchor of the book's "Now write" for a function, from its name in either language: `write-on-ping`. */
export function taskAnchor(name: string): string {
  return `write-${name.replace(/_|(?=[A-Z])/g, '-').toLowerCase()}`;
}

/** Where the book asks for a function: `consensus/13-raft-leader-election.md#write-on-request-vote`. */
export function taskPlace(task: Explained): string {
  return `${pageOf(task)}#${taskAnchor(task.id)}`;
}

/**
 * Where to start reading for a function: its own place if the function before it is in the same chapter, and otherwise
 * the first chapter that no earlier function has needed.
 * @param functions those that learners write in this lesson
 */
export function placeToReadFirst(
  task: Explained,
  functions: readonly (Explained & { exercise?: string })[],
  { chapters, exercises }: Lesson,
): string {
  const inOrder = exercises.flatMap(({ id }) => functions.filter(({ exercise }) => exercise === id));
  const previous = inOrder[inOrder.findIndex(({ id }) => id === task.id) - 1];
  if (!previous) return chapters[0];
  if (pageOf(previous) === pageOf(task)) return taskPlace(task);
  return chapters[chapters.indexOf(pageOf(previous)) + 1]!;
}

function pageOf({ chapter }: Explained): string {
  return chapter.split('#')[0]!;
}
