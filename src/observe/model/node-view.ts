/** What an observer can see of a node. */
export interface NodeView {
  name: string;
  url: string;
  language: string;
  status: 'running' | 'paused' | 'exited' | 'absent';
  /** For `exited`; null if it was killed by a signal. */
  exitCode?: number | null;
  /** Whether the node just responded to GET /health; false unless it's running. */
  responds: boolean;
  /** From /health; absent if it doesn't say. */
  role?: string;
  term?: number;
  leader?: string | null;
  /** The other fields of /health in words: `commitIndex 12`. */
  more: string[];
}
