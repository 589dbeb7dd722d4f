/** The programs of a from-scratch folder: one for each system, in a folder with that system's name. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeLeftovers, temporaryName } from '../../machine/files/atomic-write.ts';
import { move, writeTree } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import type { AnyLanguage } from '../lessons/languages.ts';
import type { SystemName } from '../lessons/lesson.ts';

/** Where the learner begins. */
export const FIRST_FILES: Readonly<Record<AnyLanguage, string>> = {
  go: 'main.go',
  python: 'main.py',
  typescript: 'main.ts',
  other: 'Dockerfile',
};

/**
 * The language of what the ENTRYPOINT starts, or if that doesn't show, of the first of `FIRST_FILES` that's there.
 * @returns undefined if there's no program for this system yet
 */
export function programLanguage(workspace: string, system: SystemName): AnyLanguage | undefined {
  const has = (file: string) => existsSync(join(workspace, system, file));
  if (!has('.')) return undefined;
  const dockerfile = has('Dockerfile') ? readFileSync(join(workspace, system, 'Dockerfile'), 'utf8') : '';
  const starts =
    dockerfile
      .replace(/\\\r?\n/g, '')
      .match(/^\s*ENTRYPOINT\s.*/gim)
      ?.at(-1) ?? '';
  if (/"node".*\.ts"/.test(starts)) return 'typescript';
  if (/"python[\d.]*"/.test(starts)) return 'python';
  const languages = Object.keys(FIRST_FILES) as AnyLanguage[];
  return has('go.mod') ? 'go' : (languages.find((language) => has(FIRST_FILES[language])) ?? 'other');
}

/** Whether the learner hasn't begun to write this system's program. */
export function isEmptyProgram(workspace: string, system: SystemName): boolean {
  const language = programLanguage(workspace, system) ?? 'other';
  const files = Object.entries(emptyProgram(system, language));
  const isOwn = (entry: string) =>
    !entry.startsWith('.') && !files.some(([name]) => name.split('/')[0] === entry);
  const isAsWritten = ([name, text]: [string, string]) => {
    // It might be from another version of dsc, and without code, it makes no difference.
    if (name === 'Dockerfile' && language !== 'other') return true;
    const file = join(workspace, system, name);
    return existsSync(file) && readFileSync(file, 'utf8') === text;
  };
  return files.every(isAsWritten) && !readdirSync(join(workspace, system)).some(isOwn);
}

/**
 * Creates the program's folder with all its files at once, unless it exists. From then on, it's the learner's.
 * @returns the new files' paths in the workspace
 */
export async function writeEmptyProgram(
  workspace: string,
  system: SystemName,
  language: AnyLanguage,
): Promise<string[]> {
  const folder = join(workspace, system);
  if (existsSync(folder)) return [];
  await removeLeftovers(folder);
  const aside = join(workspace, temporaryName(system));
  const files = emptyProgram(system, language);
  await writeTree(aside, new Map(Object.entries(files)));
  await move(aside, folder);
  return Object.keys(files).map((name) => `${system}/${name}`);
}

/** The Dockerfile of each language's empty program. Between systems, they differ only in comments. */
export function providedDockerfiles(): string[] {
  const languages = Object.keys(FIRST_FILES) as AnyLanguage[];
  return languages.flatMap((language) => emptyProgram('messaging', language).Dockerfile ?? []);
}

const DATA_DIR = `# Creates DATA_DIR, for the user that nodes run as.
COPY --chown=10001:10001 .keep /data/`;

function emptyProgram(system: SystemName, language: AnyLanguage): Record<string, string> {
  const args = system === 'workqueue' ? 'workqueue broker, workqueue worker, or workqueue producer' : system;
  const begin = (comment: string, ...more: string[]) =>
    [
      'Begin here: run `npx dsc` and leave it open. After each save, it shows what to build next.',
      `Every node runs this program, with these arguments: ${args}`,
      'Its settings are environment variables. First, listen for HTTP requests on HOST and PORT.',
      ...(system === 'chat' ? ["You don't have to write the chat's web page: it's in page/."] : []),
      ...more,
    ]
      .map((line) => `${comment} ${line}\n`)
      .join('');
  const ours = (...path: string[]) => readFileSync(packagePath(...path), 'utf8');
  const base = (...folder: string[]) => /^ARG[\s\S]*?^WORKDIR.*/m.exec(ours(...folder, 'Dockerfile'))![0];
  const programs: Record<AnyLanguage, () => Record<string, string>> = {
    typescript: () => ({
      'main.ts': begin('//', `You can use node:http, fetch, and node:fs, and the ws package for WebSockets.`),
      Dockerfile: `${base('solutions')}
# Installs ws, unless the image already has it.
RUN ["node", "-e", "try { require('ws') } catch { child_process.execSync('npm install --no-save ws@${JSON.parse(ours('solutions', 'package.json')).dependencies.ws}') }"]
${DATA_DIR}
COPY --chown=10001:10001 . .
USER 10001:10001
ENTRYPOINT ["node", "main.ts"]
`,
    }),
    python: () => ({
      'main.py': begin('#', 'dsc can simulate asyncio with aiohttp and websockets, which are installed.'),
      Dockerfile: `${base('python', 'solutions')}
# Installs the packages, unless the image already has them.
RUN ["python3", "-c", "import importlib.util, os; importlib.util.find_spec('aiohttp') or os.execvp('pip', 'pip install ${ours('python', 'solutions', 'requirements.txt').trim().replace(/\s+/g, ' ')}'.split())"]
ENV PYTHONDONTWRITEBYTECODE=1
${DATA_DIR}
COPY --chown=10001:10001 . .
USER 10001:10001
ENTRYPOINT ["python3", "-u", "-m", "main"]
`,
    }),
    go: () => ({
      'main.go': `package main\n\n${begin('//')}func main() {\n}\n`,
      'go.mod': `module ${system}\n\ngo 1.22\n`,
      Dockerfile: `ARG GO_IMAGE=golang:1.26-bookworm
FROM \${GO_IMAGE} AS build
WORKDIR /app
ENV CGO_ENABLED=0
# Compiled before the code is copied, so that a change to the code doesn't repeat this.
RUN ["go", "build", "net/http", "encoding/json"]
COPY . .
# Without Docker, dsc runs the lines from here to the next FROM on your machine, in a copy of this folder.
RUN ["go", "build", "-o", "server", "."]

FROM scratch
WORKDIR /app
${DATA_DIR}
COPY --from=build /app/server .
USER 10001:10001
ENTRYPOINT ["./server"]
`,
    }),
    other: () => ({
      Dockerfile: `${begin('#')}#
# Put your code in this folder, and change the three numbered lines. The example is for C.
# Without Docker, dsc runs 2 and 3 on your machine, in a copy of this folder. So keep their
# paths relative, and write each as a JSON list on one line.

# 1. An image with your language's tools. Keep "AS build".
FROM gcc:14 AS build
WORKDIR /app
${DATA_DIR}
COPY --chown=10001:10001 . .
# 2. How to build, such as ["javac", "Main.java"]. Delete it if there's nothing to build.
RUN ["gcc", "-o", "server", "main.c"]
USER 10001:10001
# 3. How to start a node, such as ["java", "Main"] or ["ruby", "main.rb"].
ENTRYPOINT ["./server"]
`,
    }),
  };
  const page = system === 'chat' ? readdirSync(packagePath('solutions', 'chat', 'page')) : [];
  const given = page.map((name) => [`page/${name}`, ours('solutions', 'chat', 'page', name)]);
  return { ...programs[language](), ...Object.fromEntries(given), '.keep': '' };
}
