/** Identifies a process, even across dsc commands. The start time distinguishes it from a later one with the same pid. */
export interface ProcessIdentity {
  pid: number;
  /** Letters, digits, and dashes. The format depends on the system. */
  startedAt: string;
}

export type ProcessState = 'running' | 'paused' | 'gone';

/** A process ends with an exit code, or because of a signal. */
export interface Ending {
  exitCode: number | null;
  signal: string | null;
}

/** What an operating system has to provide for processes.ts, which documents these functions. */
export interface ProcessControl {
  inspect(pid: number): { startedAt: string; state: ProcessState } | undefined;
  /** A shortcut for systems where `inspect` is slow. */
  exists?(pid: number): boolean;
  memoryOf(leaders: readonly ProcessIdentity[]): Promise<number[]>;
  stoppable(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
  kill(leader: ProcessIdentity): void;
  pause(leader: ProcessIdentity): void;
  resume(leader: ProcessIdentity): void;
  askToStop(leader: ProcessIdentity): boolean;
  /** @param reported the ending as Node reports it */
  ending(reported: Ending): Ending;
}
