/** The address of a page such as `consensus/13-raft.md#terms`. */
export function pageOf(chapter: string): string {
  return `${path_to_root}${chapter.replace(/\.md(?=#|$)/, '.html')}`;
}
