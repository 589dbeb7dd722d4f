import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { courseRequirements } from '../../machine/python.ts';
import { installNodePackages, installTypes, nodePackagePath } from './node-packages.ts';
import { LOG_FILE } from './progress-log.ts';
import type { Track } from './track.ts';
import type { GivenFile } from './write-files.ts';

/** Settings for editors and git, and a README. */
export async function editorFiles({ work }: Track): Promise<GivenFile[]> {
  const versionOf = async (name: string) =>
    JSON.parse(await readFile(join(nodePackagePath(name), 'package.json'), 'utf8')).version as string;
  const provided = {
    'package.json': json({
      name: 'dsc-course',
      private: true,
      type: 'module',
      dependencies: { ws: await versionOf('ws') },
      devDependencies: {
        '@types/node': await versionOf('@types/node'),
        '@types/ws': await versionOf('@types/ws'),
      },
    }),
  };
  const optional = {
    functions: {
      'tsconfig.json': json({ ...TSCONFIG, include: ['typescript'] }),
      'pyproject.toml': pyproject(),
      'README.md': README,
      // These let VS Code debug `dsc verify --debug`, in either language.
      '.vscode/launch.json': json(LAUNCH),
      '.vscode/debug_dsc.py': DEBUG_DSC,
    },
    fix: { 'tsconfig.json': json({ ...TSCONFIG, include: ['typescript'] }), 'pyproject.toml': pyproject() },
    program: {
      'tsconfig.json': json({ ...TSCONFIG, exclude: ['backups'] }),
      'pyproject.toml': pyproject().replace(/^.*"python"\]\n/gm, ''),
      'README.md': README_FROM_SCRATCH,
    },
  };
  const lists = {
    '.gitignore': GITIGNORE,
    '.gitattributes': `* text=auto eol=lf\n${LOG_FILE} merge=union\n`,
  };
  return [
    ...asFiles(provided, { kind: 'provided' }),
    ...asFiles(optional[work], { kind: 'optional' }),
    ...asFiles(lists, { kind: 'list' }),
  ];
}

function asFiles(texts: Record<string, string>, role: GivenFile['role']): GivenFile[] {
  return Object.entries(texts).map(([path, content]) => ({ path, content, role }));
}

/**
 * Fills the workspace's node_modules with the packages that nodes import, and their types. That way, nodes run
 * and editors show no false errors, even offline. Skips whatever already exists.
 */
export async function fillNodeModules(workspace: string): Promise<void> {
  await installNodePackages(workspace);
  await installTypes(workspace);
}

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

const TSCONFIG = {
  compilerOptions: {
    target: 'es2024',
    module: 'nodenext',
    lib: ['es2024'],
    types: ['node'],
    strict: true,
    noImplicitOverride: true,
    erasableSyntaxOnly: true,
    verbatimModuleSyntax: true,
    allowImportingTsExtensions: true,
    skipLibCheck: true,
    noEmit: true,
  },
};

const ROOT = `\${workspaceFolder}`;
const IN_TERMINAL = { request: 'launch', cwd: ROOT, console: 'integratedTerminal' };

const LAUNCH = {
  version: '0.2.0',
  configurations: [
    {
      name: 'Failing call (TypeScript)',
      type: 'node',
      ...IN_TERMINAL,
      program: `${ROOT}/run-dsc.js`,
      args: ['verify', '--debug', '--lang', 'ts'],
      skipFiles: ['<node_internals>/**', '**/dist/bundle/**', '**/src/{simulator,verify}/**'],
    },
    {
      name: 'Failing call (Python)',
      type: 'debugpy',
      ...IN_TERMINAL,
      program: `${ROOT}/.vscode/debug_dsc.py`,
      python: `${ROOT}/.venv/bin/python3`,
      windows: { python: `${ROOT}/.venv/Scripts/python.exe` },
      env: { PYTHONHASHSEED: '0', PYTHONDONTWRITEBYTECODE: '1', PYTHONUTF8: '1' },
      rules: ['simulation', '__main__'].map((module) => ({ module, include: false })),
    },
  ],
};

const DEBUG_DSC = `"""Asks dsc for the failing call, and runs it in this process, where VS Code's debugger sees it."""

import importlib
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

with tempfile.TemporaryDirectory() as folder:
    file = Path(folder, "call.json")
    command = ["node", "run-dsc.js", "verify", "--debug", "--lang", "py", *sys.argv[1:]]
    subprocess.run(command, env={**os.environ, "DSC_CALL_FILE": str(file)})
    if file.exists():
        sys.path[0], sys.argv[1:] = json.loads(file.read_bytes())["dsc"], [str(file)]
        importlib.import_module("simulation.debugging")
`;

const pyproject = () => `[project]
name = "dsc-course"
version = "0.1.0"
requires-python = ">=3.11"
# These are for editors and uv. Your nodes get the packages in their requirements.txt.
dependencies = ["${courseRequirements().join('", "')}"]

[tool.pyright]
include = ["python"]
extraPaths = ["python"]
venvPath = "."
venv = ".venv"

[tool.ruff]
src = ["python"]
line-length = 110

[tool.ruff.lint]
# Starters import what you'll need, so imports that are still unused have to stay.
unfixable = ["F401"]
`;

const GITIGNORE = `node_modules/
.venv
__pycache__/
target/
.dsc/
*.dsc-tmp
.dsc.lock
.dsc.json.lock
compose/*/.env
`;

const README = `# My distributed systems course

| where | what |
| --- | --- |
| \`typescript/\`, \`python/\` | your nodes' code; the functions that you'll write say \`not implemented\` |
| \`compose/\` | the Docker Compose file of each system, which \`dsc start\` runs with your changes |
| \`dsc-progress.jsonl\`, \`dsc.json\` | your progress, and which dsc made this folder; keep them with the code |
| \`run-dsc.js\` | what \`npx dsc\` runs here; if dsc is gone, it gets the same one again |
| \`backups/\` | your version of every file that dsc has replaced or merged |
| \`.dsc/\` | logs and data of running nodes |

| command | what it does |
| --- | --- |
| \`npx dsc\` | checks your code whenever you save it, and leads you through the session |
| \`npx dsc verify\` | checks your live nodes while faults hit them |
| \`npx dsc verify --debug\` | steps through a function's failing call; in VS Code, press F5 |
| \`npx dsc hint\` | helps with the first check that failed |
| \`npx dsc chaos kill node2\` | breaks something; \`npx dsc chaos heal\` undoes it |
| \`npx dsc status\`, \`npx dsc logs node1\` | shows the state of the nodes, and what they print |
| \`npx dsc book\`, \`npx dsc quiz\` | opens the book where you are; asks this session's questions |
| \`npx dsc solution --diff\` | compares your code with a solution |
| \`npx dsc list\`, \`npx dsc next\` | shows the sessions and your progress; starts the next one |
| \`npx dsc stop\` | stops the nodes |
`;

const README_FROM_SCRATCH = `# My distributed systems, from scratch

Each system's program has a folder here, such as \`consensus/\`, and dsc never changes it. \`dsc-progress.jsonl\` has your progress.

Run \`npx dsc\` in this folder to see what to build next. \`npx dsc book from-scratch\` explains the rest.
`;
