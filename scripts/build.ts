/** Builds what the published package needs: the book, and compiled code, because Node doesn't strip types in node_modules. */
import { cp, rm } from 'node:fs/promises';
import { execa } from 'execa';
import { bookSource, buildBook } from '../src/book/mdbook/mdbook.ts';
import { availableSessions, sessionFolder } from '../src/course/lessons/sessions.ts';
import { packagePath } from '../src/machine/package-root.ts';

for (const folder of ['src', 'lessons'])
  await rm(packagePath('dist', folder), { recursive: true, force: true });
await execa('tsc', ['-p', 'tsconfig.build.json'], {
  cwd: packagePath(),
  preferLocal: true,
  stdio: 'inherit',
});
for (const session of await availableSessions()) {
  for (const part of ['chapters', 'exercises.md', 'hints.md']) {
    const path = `lessons/${sessionFolder(session)}/${part}`;
    await cp(packagePath(path), packagePath('dist', path), { recursive: true });
  }
}
await cp(packagePath('lessons/shared/slips.md'), packagePath('dist/lessons/shared/slips.md'));
await rm(packagePath('dist', 'book'), { recursive: true, force: true });
await buildBook({ source: bookSource(), report: console.log, complain: console.error });
