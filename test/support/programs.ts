/** Small programs from scratch, which pass the first stage. Each writes to its DATA_DIR, and needs its argument. */
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { emptyProgram } from '../../src/course/workspace/program-templates.ts';
import { writeTree } from './course-fixture.ts';
import { dsc } from './dsc.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const NODE_SERVER = `import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { NODE_ID: id, CLUSTER_ID: cluster, HOST, PORT, DATA_DIR } = process.env;
if (process.argv[2] !== 'messaging') process.exit(2);
writeFileSync(DATA_DIR + '/started', '');
createServer((_, response) => response.end(JSON.stringify({ id, cluster }))).listen(Number(PORT), HOST);
process.on('SIGTERM', () => process.exit(0));
`;

export const PYTHON_SERVER = `import os, pathlib, sys
from aiohttp import web

async def health(request):
    return web.json_response({"id": os.environ["NODE_ID"], "cluster": os.environ["CLUSTER_ID"]})

assert sys.argv[1] == "messaging"
pathlib.Path(os.environ["DATA_DIR"], "started").write_text("")
app = web.Application()
app.router.add_get("/health", health)
web.run_app(app, host=os.environ["HOST"], port=int(os.environ["PORT"]))
`;

export const NODE_DOCKERFILE = String(emptyProgram('messaging', 'typescript').Dockerfile);

/** Set up as the book says. It needs a compiler because of its enum, and has what an earlier build by hand left. */
export const COMPILED_WITH_TSC = {
  'main.ts': `enum Role { Leader }\n${NODE_SERVER}`,
  'package.json': JSON.stringify({
    type: 'module',
    scripts: { build: 'tsc' },
    devDependencies: { typescript: '5.9.3', '@types/node': '^24.0.0' },
  }),
  'tsconfig.json': '{ "compilerOptions": { "module": "nodenext", "types": ["node"], "outDir": "dist" } }',
  'program.json': '{ "build": ["npm", "run", "build"], "start": ["node", "dist/main.js"] }',
  Dockerfile: NODE_DOCKERFILE.replace('USER', 'RUN npm run build\nUSER').replace('main.ts', 'dist/main.js'),
  'dist/main.js': 'throw new Error("stale")',
};

/** Starts session 1 from scratch, and writes these files over the template. The nodes stop with the test. */
export async function programWith(files: Record<string, string>, runtime: string, lang = 'ts') {
  const course = await temporaryFolder();
  const run = (...words: string[]) => dsc(words, course);
  onTestFinished(async () => void (await run('stop', '--wipe')));
  const { exitCode, stderr } = await run(
    'start',
    '1',
    '--from-scratch',
    '--yes',
    '--lang',
    lang,
    '--runtime',
    runtime,
  );
  if (exitCode !== 0) throw new Error(stderr);
  const code = join(course, 'messaging');
  await writeTree(code, files);
  return { course, code, run };
}
