import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { courseRequirements } from '../../machine/python.ts';
import type { Language } from '../lessons/languages.ts';
import { installNodePackages, installTypes, nodePackagePath } from './node-packages.ts';
import { LOG_FILE } from './progress-log.ts';
import type { Track } from './track.ts';
import type { GivenFile } from './write-files.ts';

/** Settings for editors and git. @param languages those of the folder's code */
export async function editorFiles(track: Track, languages: readonly Language[]): Promise<GivenFile[]> {
  // Every folder has a package.json, because that's where npx finds the dsc command.
  const manifest = { name: 'dsc-course', private: true, type: 'module' };
  const optional: Record<string, string> = {};
  if (languages.includes('typescript')) {
    Object.assign(manifest, await nodeDependencies());
    const sources = track.hasProvidedCode ? { include: ['typescript'] } : { exclude: ['backups'] };
    optional['tsconfig.json'] = json({ ...TSCONFIG, ...sources });
  }
  if (languages.includes('python')) {
    optional['pyproject.toml'] = pyproject(track);
  }
  if (track.hasExercises) {
    // These let VS Code debug `dsc verify --debug`.
    const configurations = languages.map((language) => LAUNCH[language]);
    optional['.vscode/launch.json'] = json({ version: '0.2.0', configurations });
    if (languages.includes('python')) optional['.vscode/debug_dsc.py'] = DEBUG_DSC;
  }
  const lists = {
    '.gitignore': GITIGNORE,
    '.gitattributes': `* text=auto eol=lf\n${LOG_FILE} merge=union\n`,
  };
  return [
    ...asFiles({ 'package.json': json(manifest) }, { kind: 'provided' }),
    ...asFiles(optional, { kind: 'optional' }),
    ...asFiles(lists, { kind: 'list' }),
  ];
}

async function nodeDependencies(): Promise<object> {
  const versionOf = async (name: string) =>
    JSON.parse(await readFile(join(nodePackagePath(name), 'package.json'), 'utf8')).version as string;
  return {
    dependencies: { ws: await versionOf('ws') },
    devDependencies: {
      '@types/node': await versionOf('@types/node'),
      '@types/ws': await versionOf('@types/ws'),
    },
  };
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
    target: 'es2025',
    module: 'nodenext',
    lib: ['es2026'],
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

const LAUNCH: Record<Language, object> = {
  typescript: {
    name: 'Failing call (TypeScript)',
    type: 'node',
    ...IN_TERMINAL,
    program: `${ROOT}/run-dsc.js`,
    args: ['verify', '--debug', '--lang', 'ts'],
    skipFiles: ['<node_internals>/**', '**/dist/bundle/**', '**/src/{simulator,verify}/**'],
  },
  python: {
    name: 'Failing call (Python)',
    type: 'debugpy',
    ...IN_TERMINAL,
    program: `${ROOT}/.vscode/debug_dsc.py`,
    python: `${ROOT}/.venv/bin/python3`,
    windows: { python: `${ROOT}/.venv/Scripts/python.exe` },
    env: { PYTHONHASHSEED: '0', PYTHONDONTWRITEBYTECODE: '1', PYTHONUTF8: '1' },
    rules: ['simulation', '__main__'].map((module) => ({ module, include: false })),
  },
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

const pyproject = ({ hasProvidedCode }: Track) => `[project]
name = "dsc-course"
version = "0.1.0"
requires-python = ">=3.15"
# These are for editors and uv. Your nodes get the packages in their requirements.txt.
dependencies = ${JSON.stringify(courseRequirements(), null, 4)}

[tool.pyright]
${hasProvidedCode ? 'include = ["python"]\nextraPaths = ["python"]\n' : ''}venvPath = "."
venv = ".venv"

[tool.ruff]
src = ["${hasProvidedCode ? 'python' : '*'}"]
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
backups/
*.dsc-tmp
.dsc.lock
.dsc.json.lock
compose/*/.env
`;
