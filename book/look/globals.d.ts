// Globals that a page provides for the scripts in this folder.

/** From mdBook: leads from this page to the book's top folder, e.g. `../`. */
declare const path_to_root: string;

/** From mdBook's search. */
declare const elasticlunr: { stemmer(word: string): string };

interface Window {
  /** From mdBook, and replaced by copy.js. */
  playground_text(block: HTMLPreElement): string;
  /** Loaded by diagrams.js. */
  mermaid?: {
    initialize(options: object): void;
    render(id: string, text: string): Promise<{ svg: string }>;
  };
}

/** Loaded by clusters.js: see src/web/player/main.tsx. */
declare const dscClusters: typeof import('../../src/web/player/main.tsx');

/** Loaded by clusters.js: the nodes' program of each session. */
declare const dscPrograms: Record<
  string,
  import('../../src/simulator/world/program-process.ts').CompiledProgram
>;
