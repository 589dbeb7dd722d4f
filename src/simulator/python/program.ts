/** What the simulator needs from a Python, wherever that runs. */

/** A Python that has the course's packages. */
export interface PythonHost {
  /**
   * Loads a learner's program, for all its nodes. Close the previous one first.
   * @param folder absolute path of the learner's code
   * @param system the system that runs: `store`
   * @param texts the code's files, by relative path. A host with a real disk reads the folder instead.
   */
  load(folder: string, system: string, texts: ReadonlyMap<string, string>): PythonProgram;
  /** Set once this Python has crashed for good. Only a new host can run code again. */
  readonly isBroken?: boolean;
}

/** A learner's program whose functions can be called. */
export interface Callable {
  /** Starts over with freshly loaded modules. See `perform` in python/simulation/node.py. */
  startCaller(): Caller;
  /** Call this only when nothing uses the program anymore. */
  close(): void;
}

/** A learner's program, ready to run. */
export interface PythonProgram extends Callable {
  /** Where nodes keep their files. */
  readonly files: PythonFiles;
  /** Starts a node, which waits for its first message. */
  start(start: NodeStart): Caller;
  /**
   * Runs a world. Its nodes must start and end within `work`.
   * @param lane threads that work at the same time need different lanes: 0, 1, 2, and so on
   */
  inLane<T>(lane: number, work: () => Promise<T>): Promise<T>;
}

export interface NodeStart {
  /** The module to run. */
  main: string;
  /** Its command line. */
  args: string[];
  env: Record<string, string>;
  /** Determines all of the node's random numbers. */
  seed: number;
}

/** The conversation with a node, or with the code that calls functions. */
export interface Caller {
  /** Sends a message, and waits for the response. @returns undefined if the other side has ended */
  exchange(message: unknown): unknown;
  /** @param hasExited whether the other side has already exited, or will without being killed */
  end(hasExited: boolean): void;
}

/** The file system that Python sees. Paths are absolute. */
export interface PythonFiles {
  /** Creates an empty folder. @returns its path */
  createFolder(): string;
  /** Removes such a folder, with everything in it. */
  removeFolder(folder: string): void;
  list(folder: string): string[];
  /** @returns undefined for a folder */
  inodeOf(path: string): string | undefined;
  read(path: string): Buffer;
  /** Also creates the file's folders. */
  write(path: string, content: Uint8Array): void;
  /** Makes sure that no other file gets this one's inode until the folder is removed. */
  reserveInode(folder: string, path: string, inode: string): void;
}
