import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { whyNodeCannotLoad } from '../../../../../src/simulator/node/load-test.ts';
import { folderWith } from '../../../../support/simulated-node.ts';

const FS = "import fs from 'node:fs';";

test.each([
  ["import { Shape } from './helper.ts';", "does not provide an export named 'Shape'"],
  ["import './helper';", 'Cannot find module'],
  ['enum Color { red }', 'enum is not supported'],
  ["import settings from './settings.json';", 'needs an import attribute'],
  ["const fs = require('node:fs');", /require is not defined|both require\(\) and top-level await/],
  ["import './other.ts'; export const early = 1;", "Cannot access 'early' before initialization"],
])("Node can't load %s", async (code, message) => {
  const other = { 'app/other.ts': "import { early } from './main.ts'; console.log(early);" };
  expect(await whyNodeCannotLoad(await folderWith(code, other), 'app')).toMatch(message);
});

test.each([
  `${FS} fs.writeFileSync('debug.log', 'a');`,
  'process.env.NODE_ID!.length;',
  "if (!process.env.NODE_ID) { console.error('no id'); process.exit(1); }",
  'export const isDebug = SET_IN_MAIN;',
  "import { createServer } from 'node:http'; createServer().listen(0); require('reached');",
  'await new Promise(() => setInterval(() => {}, 1));',
])('loading has no effects, and finds nothing wrong with %s', async (code) => {
  const folder = await folderWith(code, { 'main.ts': "require('reached');" });
  expect(await whyNodeCannotLoad(folder, 'app')).toBeUndefined();
  expect(existsSync(join(folder, 'debug.log'))).toBe(false);
});
