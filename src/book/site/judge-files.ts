import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { solutionFiles } from '../../course/derive/derive-tree.ts';
import { LANGUAGES } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons, sessionFolder } from '../../course/lessons/sessions.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { packagePath } from '../../machine/package-root.ts';
import { withSlashes } from '../../machine/system.ts';
import { readLaunch } from '../../verify/local/launch.ts';
import { licensesOf } from './licenses.ts';
import { pythonFiles } from './python-files.ts';
import { withNode } from './with-node.ts';

const SOLUTIONS = { typescript: 'solutions', python: 'python/solutions' };

/** What a `JudgeClient` loads from its folder, by path. */
export async function judgeFiles(): Promise<Map<string, string | Uint8Array>> {
  const lessons = await loadLessons();
  const options = await withNode();
  const packs: Plugin = {
    name: 'packs',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^session-\d+$/ }, ({ path }) => ({ path, namespace: 'pack' }));
      onLoad({ filter: /./, namespace: 'pack' }, async ({ path }) => ({
        contents: await packOf(lessons.find(({ number }) => path === `session-${number}`)!, lessons),
        resolveDir: packagePath(),
      }));
    },
  };
  const { outputFiles, metafile } = await build({
    ...options,
    entryPoints: [
      packagePath('src/web/judge/worker.ts'),
      ...lessons.map(({ number }) => `session-${number}`),
    ],
    entryNames: '[name]',
    splitting: true,
    outdir: 'judge',
    plugins: [packs, ...options.plugins],
  });
  const files = new Map<string, string | Uint8Array>(
    outputFiles.map(({ path, text }) => [basename(path), text]),
  );
  for (const [name, content] of await pythonFiles()) files.set(`python/${name}`, content);
  return files.set('LICENSES.txt', licensesOf(metafile));
}

/** @returns a module that exports a `Pack` (`web/judge/pack.ts`) */
async function packOf(lesson: Lesson, lessons: readonly Lesson[]): Promise<string> {
  const folderOf = ({ number }: Lesson) => `lessons/${sessionFolder(number)}`;
  const ofSystem = lessons.filter(({ system }) => system === lesson.system);
  // A session also judges the functions of earlier ones.
  const soFar = ofSystem.filter(({ number }) => number <= lesson.number);
  const find = (sessions: Lesson[], pattern: string) =>
    globSync(
      sessions.map((each) => `${folderOf(each)}/${pattern}`),
      { cwd: packagePath() },
    )
      .map(withSlashes)
      .sort();
  const modules = [
    ...find(ofSystem, 'lesson.ts'),
    ...find(soFar, 'functions/order.ts'),
    ...find([lesson], 'checks/*.ts'),
    ...find([lesson], 'impact-runs.ts'),
  ];
  const pages = [
    'lessons/shared/common-mistakes.md',
    ...find(ofSystem, 'exercises.md'),
    ...find(soFar, 'hints.md'),
  ];
  const texts = Object.fromEntries(pages.map((path) => [path, readFileSync(packagePath(path), 'utf8')]));
  const launches: Record<string, unknown> = {};
  const code = { typescript: packagePath(SOLUTIONS.typescript), python: packagePath(SOLUTIONS.python) };
  for (const language of LANGUAGES) {
    for (const [path, text] of await solutionFiles(language)) {
      const isOthers = lessons.some(
        ({ system }) => system !== lesson.system && path.startsWith(`${system}/`),
      );
      if (!isOthers) texts[`${SOLUTIONS[language]}/${path}`] = text;
    }
    launches[language] = await readLaunch({
      lesson,
      languages: [language],
      code,
      composeFile: composeFile(packagePath(), lesson),
    });
  }
  const packages = lesson.system === 'chat' ? { ws: await bundleWs() } : {};
  // The course's site shouldn't say where it was built.
  const data = JSON.stringify({ texts, packages, launches }, (_, value) =>
    typeof value === 'string' && value.startsWith(packagePath()) ? value.slice(packagePath().length) : value,
  );
  return [
    ...modules.map((path, index) => `import * as module${index} from './${path}';`),
    `export default { ...${data}, modules: { ${modules.map((path, index) => `'${path}': module${index}`)} } };`,
  ].join('\n');
}

async function bundleWs(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [packagePath('node_modules/ws/index.js')],
    bundle: true,
    write: false,
    minify: true,
    platform: 'node',
    define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
  });
  return outputFiles[0]!.text;
}
