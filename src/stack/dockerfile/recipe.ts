/** Translates a Dockerfile into steps that need no Docker, or refuses it. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Build } from '../compose/model.ts';
import { type Command, parseScript } from './commands.ts';
import { type ContextFiles, readContext } from './context.ts';
import { copiesOf, type FileCopy, isInside, placeFiles } from './copies.ts';
import { type Manifest, type Purpose, purposeOf } from './purpose.ts';
import { DockerfileRefused, type RefusalReason } from './refusal.ts';
import { REFUSALS } from './refusal-reasons.ts';
import { findStage, type PlacedInstruction, readStages, type Stage } from './stages.ts';
import { expandText } from './syntax.ts';

/** All paths are absolute paths in the image. */
export type Step =
  /** `stage` is the index of the stage to copy from, or undefined for the code's folder. */
  | { kind: 'copy'; copy: FileCopy; stage: number | undefined }
  | { kind: 'write'; path: string; text: string; mode: number | undefined }
  /** Installs the packages in this folder's package.json. Python's are never in the image's folders. */
  | { kind: 'install'; workdir: string }
  /** `instruction` is the text of the RUN line that has the command. */
  | { kind: 'run'; command: Command; instruction: string };

export interface Recipe {
  build: Build;
  /** The steps of the stages that the image needs, by their index, in order. The image's own come last. */
  stages: Map<number, Step[]>;
  final: Stage;
  context: ContextFiles;
  /**
   * How the image's WORKDIR differs from the code's folder. With `some-files`, a few are missing or have other
   * permissions, but the rest are in the same places.
   */
  difference: 'none' | 'some-files' | 'moved-files' | 'built';
}

/** What's known about a stage after some of its instructions. */
interface TranslationState {
  steps: Step[];
  /** Each file's path in the context, by its path in the image. Files from here-documents have an empty one. */
  files: Map<string, string>;
  /** Whether a command has worked on its files, in this stage or in one that they come from. */
  isBuilt: boolean;
  /** The line that last installed npm packages, and whether it left out the devDependencies. */
  npmInstall?: { line: number; omitsDev: boolean };
}

/** These change no file. */
const SETTINGS =
  /^(CMD|ENTRYPOINT|EXPOSE|HEALTHCHECK|LABEL|MAINTAINER|ONBUILD|SHELL|STOPSIGNAL|USER|VOLUME)$/;

/** Files that describe packages and tools. As long as a stage has only these, its commands can't be building the code. */
const PROJECT_FILE =
  /\/(package(-lock)?\.json|tsconfig.*\.json|\.npmrc|.*[.-]lock(\.yaml)?|requirements.*\.txt|pyproject\.toml|install[-_]requirements\.(ts|py)|go\.(mod|sum)|Cargo\.toml|pom\.xml|.*\.gradle(\.kts)?|Gemfile|mix\.exs|.*\.csproj|\.keep)$/;

/** No program misses these if the image lacks them. */
const NEVER_LOADED =
  /\/(.*Dockerfile|\.(docker|git)ignore|\.keep|.*\.md|run-dsc\.js|package-lock\.json|requirements\.txt|tsconfig\.json)$/;

/** Where a container has its DATA_DIR. */
const VOLUME = '/data';

/** The images on which each manifest's packages are used. */
const IMAGES: Record<Manifest, RegExp> = { 'package.json': /node/i, 'requirements.txt': /python/i };

/** @throws DockerfileRefused; UserError if the Dockerfile is missing */
export async function readRecipe(build: Build): Promise<Recipe> {
  return new Translation(build, await readStages(build), await readContext(build)).recipe();
}

class Translation {
  readonly #build: Build;
  readonly #stages: readonly Stage[];
  readonly #context: ContextFiles;
  /** A stage is added when it's finished, and so after those that it copies from. */
  readonly #finished = new Map<number, TranslationState>();
  readonly #installed = new Set<Manifest>();

  constructor(build: Build, stages: readonly Stage[], context: ContextFiles) {
    this.#build = build;
    this.#stages = stages;
    this.#context = context;
  }

  recipe(): Recipe {
    const last = this.#stages.length - 1;
    const final = this.#stages[last]!;
    const image = this.#translate(last);
    for (const manifest of this.#context.manifests) {
      const isUsed = this.#stages.some((stage) => IMAGES[manifest].test(stage.image));
      if (isUsed && !this.#installed.has(manifest)) this.#refuse(REFUSALS.noInstall(manifest));
    }
    return {
      build: this.#build,
      stages: new Map([...this.#finished].map(([index, { steps }]) => [index, steps])),
      final,
      context: this.#context,
      difference: this.#difference(image, final),
    };
  }

  #translate(index: number): TranslationState {
    const known = this.#finished.get(index);
    if (known) return known;
    const progress: TranslationState = { steps: [], files: new Map(), isBuilt: false };
    const { instructions, workdir } = this.#stages[index]!;
    for (const instruction of instructions) {
      const { keyword, line } = instruction;
      if (SETTINGS.test(keyword)) continue;
      if (!/^(COPY|ADD|RUN)$/.test(keyword)) this.#refuse(REFUSALS.unknownKeyword(keyword), line);
      for (const copy of copiesOf(instruction)) this.#copy(copy, instruction, progress);
      if (keyword === 'RUN') this.#run(instruction, progress, workdir);
    }
    this.#finished.set(index, progress);
    return progress;
  }

  #copy(copy: FileCopy, instruction: PlacedInstruction, progress: TranslationState): void {
    const { line, documents, variables, workdir } = instruction;
    const feature = dockerOnlyFeature(copy, instruction);
    if (feature) this.#refuse(REFUSALS.unsupportedCopy(feature), line);

    const document = documents.find(({ name }) => copy.source.replace(/^\/<<-?/, '') === name);
    if (document) {
      const path = posix.join(copy.target, copy.target.endsWith('/') ? document.name : '');
      const text = document.isLiteral ? document.text : expandText(document.text, variables);
      progress.steps.push({ kind: 'write', path, text, mode: copy.mode });
      progress.files.set(path, '');
      return;
    }
    if (copy.from === undefined) {
      const placed = placeFiles(this.#context.sent, copy);
      const isMissing = placed.length === 0 && !/[*?[]/.test(copy.source) && !this.#context.has(copy.source);
      if (isMissing) this.#refuse(REFUSALS.missingSource(copy.source.slice(1)), line);
      for (const [from, to] of placed) progress.files.set(to, from);
      progress.steps.push({ kind: 'copy', copy, stage: undefined });
      return;
    }
    const stage = findStage(this.#stages.slice(0, instruction.stage), copy.from);
    if (stage < 0) {
      // Anywhere else, it's a tool, which this machine has to have itself.
      if (workdir === '/' || !isInside(copy.target, workdir)) return;
      this.#refuse(REFUSALS.unsupportedCopy(`files from the image ${copy.from}`), line);
    }
    const other = this.#translate(stage);
    for (const [from, to] of placeFiles(other.files.keys(), copy))
      progress.files.set(to, other.files.get(from) ?? '');
    progress.isBuilt ||= other.isBuilt;
    progress.steps.push({ kind: 'copy', copy, stage });
  }

  #run(instruction: PlacedInstruction, progress: TranslationState, codeFolder: string): void {
    const { line, text } = instruction;
    const { commands, needsShell } = parseScript(instruction);
    const isCode = ([path, source]: [string, string]) =>
      !isInside(path, VOLUME) && !PROJECT_FILE.test(source);
    const hasCode = progress.isBuilt || [...progress.files].some(isCode);
    // Without a WORKDIR, the code is in the same folder as the system.
    const isCodePath = (path: string) =>
      codeFolder === '/'
        ? [...progress.files].some((file) => isCode(file) && isInside(file[0], path))
        : isInside(path, codeFolder);
    // To compile its packages early, a Dockerfile can write a placeholder for a file that it copies later.
    const isNewFile = (path: string) =>
      isCodePath(path) && !this.#context.has(`/${posix.relative(codeFolder, path)}`);
    for (const command of commands) {
      const purpose = purposeOf(command, isCodePath);
      if (purpose.kind === 'other-packages') this.#refuse(REFUSALS.otherPackages(purpose.manifest), line);
      if (purpose.kind === 'listed-packages') this.#install(purpose, line, progress);
      if (purpose.kind !== 'unknown' || !(hasCode || command.outputs.some(isNewFile))) continue;
      if (needsShell) this.#refuse(REFUSALS.needsShell(), line);
      this.#checkBuildCommand(command, instruction, progress);
      progress.steps.push({ kind: 'run', command, instruction: text });
      progress.isBuilt = true;
    }
  }

  #install(purpose: Purpose & { kind: 'listed-packages' }, line: number, progress: TranslationState): void {
    const { manifest, list, needsLockfile, omitsDev } = purpose;
    const workdir = posix.dirname(list);
    if (progress.files.get(list) !== `/${manifest}`) this.#refuse(REFUSALS.otherPackages(manifest), line);
    if (needsLockfile && !progress.files.has(posix.join(workdir, 'package-lock.json')))
      this.#refuse(REFUSALS.noLockfile(), line);
    this.#installed.add(manifest);
    if (manifest !== 'package.json') return;
    progress.steps.push({ kind: 'install', workdir });
    progress.npmInstall = { line, omitsDev };
  }

  #checkBuildCommand(
    { words }: Command,
    { line, stage }: PlacedInstruction,
    { npmInstall }: TranslationState,
  ): void {
    // The final stage's commands might never have been meant for anything but a container.
    const isBuildStage = stage < this.#stages.length - 1 || /^build/.test(this.#stages[stage]?.name ?? '');
    if (!isBuildStage) this.#refuse(REFUSALS.notBuildStage(words.join(' ')), line);
    const { hasDevDependencies, hasBuildScript } = this.#context;
    const usesPackages = /^(npm|npx|yarn|pnpm)$|node_modules/.test(words[0] ?? '');
    if (!hasDevDependencies || !usesPackages) return;
    if (!hasBuildScript) this.#refuse(REFUSALS.noBuildScript(), line);
    if (npmInstall?.omitsDev) this.#refuse(REFUSALS.omitsDev(), npmInstall.line);
  }

  #difference({ files, steps, isBuilt }: TranslationState, { image, workdir }: Stage): Recipe['difference'] {
    if (image === '') return 'none';
    if (isBuilt) return 'built';
    const isMoved = ([path, source]: [string, string]) =>
      path !== posix.join(workdir, source) && !isInside(path, VOLUME) && !NEVER_LOADED.test(source);
    const changesModes = steps.some((step) => step.kind === 'copy' && step.copy.mode !== undefined);
    if ([...files].some(isMoved)) return 'moved-files';
    const isLacking = (source: string) =>
      !files.has(posix.join(workdir, source)) && !NEVER_LOADED.test(source);
    const hasOldOutput = existsSync(join(this.#build.context, 'dist'));
    return hasOldOutput || changesModes || this.#context.files.some(isLacking) ? 'some-files' : 'none';
  }

  #refuse(reason: RefusalReason, line?: number): never {
    throw new DockerfileRefused(this.#build, { ...reason, ...(line && { line }) });
  }
}

/** @returns undefined if dsc can copy the same way */
function dockerOnlyFeature({ source }: FileCopy, { keyword, flags }: PlacedInstruction): string | undefined {
  if (keyword === 'RUN') return undefined;
  const flag = flags.find(([name]) => !['from', 'chown', 'chmod', 'link'].includes(name));
  if (flag) return `--${flag[0]}`;
  const isSpecial = /^\/(\w+:\/|git@)|\.(tar(\.\w+)?|tgz)$/.test(source);
  return keyword === 'ADD' && isSpecial ? 'ADD to download or unpack something' : undefined;
}
