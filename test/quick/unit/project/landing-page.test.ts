import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/machine/package-root.ts';

const read = (path: string) => readFile(packagePath(path), 'utf8');

test.each(['index.md', 'introduction.md'])('%s starts the course as the README does', async (name) => {
  const [readme, page] = await Promise.all(['README.md', `book/src/${name}`].map(read));
  const [, command] = /<!-- start-command -->\n```\n(.*)\n```/.exec(readme!)!;
  expect(page).toContain(`$ ${command}\n`);
});

test('the introduction says the same about platforms as the README', async () => {
  const [platforms] = /We've tested dsc on .*\*\*/.exec(await read('README.md'))!;
  expect((await read('book/src/introduction.md')).replaceAll('\n', ' ')).toContain(platforms);
});

test("the README's setup is one npm script, so that it works in every shell", async () => {
  const [, script = ''] =
    /<!-- start-command -->\n```\nnpm run (\w+)\n```/.exec(await read('README.md')) ?? [];
  expect(JSON.parse(await read('package.json')).scripts[script]).toMatch(
    /^npm run install-packages && npm run build && npx dsc start /,
  );
});

test.each(['README.md', 'book/src/index.md', 'book/src/introduction.md'])(
  '%s asks for the Node that dsc needs, however it was installed',
  async (path) => {
    const [, version] = /Node(?:\.js)?\W+([\d.]+) or newer/.exec(await read(path)) ?? [];
    expect(`>=${version}`).toBe(JSON.parse(await read('package.json')).engines.node);
  },
);

test('"Start" in the README has at most 200 words', async () => {
  const [section] = /(?<=^## Start\n).*?(?=^## )/ms.exec(await read('README.md'))!;
  expect(section.match(/\S+/g)!.length).toBeLessThanOrEqual(200);
});
