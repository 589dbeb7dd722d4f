/** Why a Dockerfile can be refused, and what to write instead. */
import type { Manifest } from './purpose.ts';
import type { RefusalReason } from './refusal.ts';

const ENTRYPOINT_EXAMPLES = 'ENTRYPOINT ["node", "main.ts"] or ENTRYPOINT ["python3", "main.py"]';
const BUILD_SCRIPT =
  'Give package.json a "build" script, add "AS build" to the FROM line, and put this below the COPY lines: RUN npm run build';
const WITHOUT_DOCKER = 'Your program also has to run without Docker, as it does in grading.';

const INSTALL: Record<Manifest, string> = {
  'package.json': 'RUN npm install',
  'requirements.txt': 'RUN pip install -r requirements.txt',
};

export const REFUSALS = {
  unknownKeyword: (keyword: string) => ({
    code: 'instruction',
    what: `begins with ${keyword}, which isn't an instruction`,
    why: "Each line has to begin with one of Docker's keywords, such as COPY or RUN.",
    fix: 'Correct the word. If it continues the line above, end that line with a backslash.',
  }),
  unsupportedCopy: (feature: string) => ({
    code: 'copy',
    what: `uses ${feature}, which only Docker can do`,
    why: WITHOUT_DOCKER,
    fix: "Keep the files in your program's folder, and name them in a plain COPY line.",
  }),
  missingSource: (path: string) => ({
    code: 'source',
    what: `copies ${path}, which the build doesn't get`,
    why: "It doesn't exist, .dockerignore excludes it, or it's a folder that a build makes itself, such as dist or node_modules.",
    fix: 'Correct the name or .dockerignore, or remove that line.',
  }),
  notBuildStage: (command: string) => ({
    code: 'stage',
    what: `runs "${command}", and dsc can't tell whether that builds your program`,
    why: `${WITHOUT_DOCKER} Then only a build stage's commands run, on the machine itself.`,
    fix: 'If it does, add "AS build" to the FROM line. If not, move it above the lines that copy your code.',
  }),
  needsShell: () => ({
    code: 'run',
    what: 'needs a shell',
    why: `${WITHOUT_DOCKER} Then dsc runs the build's commands itself, without pipes, redirections, or wildcards.`,
    fix: 'Use plain commands, joined by &&. Or move them to a script, and run that: RUN sh build.sh',
  }),
  otherPackages: (manifest: Manifest) => ({
    code: 'packages',
    what: `installs packages that don't come from your ${manifest}`,
    why: `For virtual time, local processes, and grading, dsc installs only what ${manifest} lists.`,
    fix: `List them in the ${manifest} beside the Dockerfile, copy that file, and then install them with: ${INSTALL[manifest]}`,
  }),
  noInstall: (manifest: Manifest) => ({
    code: 'install',
    what: `never installs the packages in ${manifest}`,
    why: 'They would be missing in a container.',
    fix: `Add this below the line that copies ${manifest}: ${INSTALL[manifest]}`,
  }),
  noLockfile: () => ({
    code: 'lockfile',
    what: 'runs npm ci without a package-lock.json',
    why: 'npm ci installs only from that file.',
    fix: `Copy it along with package.json, or write: ${INSTALL['package.json']}`,
  }),
  omitsDev: () => ({
    code: 'dev-dependencies',
    what: 'leaves out the devDependencies, although a build follows',
    why: "In a container, the build wouldn't find its tools.",
    fix: 'Remove --omit=dev or --production, and set NODE_ENV only after the build.',
  }),
  noBuildScript: () => ({
    code: 'build-script',
    what: 'builds with devDependencies, but package.json has no "build" script',
    why: 'Without Docker, dsc installs devDependencies only if there is one.',
    fix: 'Move the command to that script, and write: RUN npm run build',
  }),
  neverBuilt: (file: string) => ({
    code: 'not-built',
    what: `starts ${file}, but no line builds it`,
    why: 'If you build it by hand, dsc could judge an old version of your code.',
    fix: BUILD_SCRIPT,
  }),
  noEntrypoint: () => ({
    code: 'entrypoint',
    what: 'has no ENTRYPOINT',
    why: "CMD isn't enough, because the Compose file replaces it with your program's arguments.",
    fix: `Start your program with a line like ${ENTRYPOINT_EXAMPLES}`,
  }),
  shellEntrypoint: (keyword: string) => ({
    code: 'entrypoint',
    what: `needs its ${keyword} in JSON form`,
    why: 'Otherwise, a shell starts your program, and passes on neither its arguments nor SIGTERM.',
    fix: `Use double quotes, as in ${ENTRYPOINT_EXAMPLES}`,
  }),
  packageManager: (program: string) => ({
    code: 'entrypoint',
    what: `starts your program through ${program}`,
    why: `Then ${program} gets the SIGTERM that's meant for your program, and might not pass it on.`,
    fix: `Start it directly, as in ${ENTRYPOINT_EXAMPLES}`,
  }),
} satisfies Record<string, (detail: never) => RefusalReason>;
