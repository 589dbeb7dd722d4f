#!/usr/bin/env node
// In a course folder, `npx dsc` runs this file, which starts the folder's own dsc. If that's gone, it gets the
// same one again: dsc.json says where it came from. Keep this file with your code.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const course = dirname(fileURLToPath(import.meta.url));
const state = join(course, '.dsc');
const lastUsed = join(state, 'installation.json');
const wanted = readJson(join(course, 'dsc.json')).dsc ?? {};

try {
  const dsc = find() ?? getAgain();
  import(pathToFileURL(join(dsc, 'bin', 'dsc.js')).href);
} catch (error) {
  const problem = explain(error);
  const text = `✖ ${problem.what}\n  Why: ${problem.why}\n  Fix: ${problem.fix}`;
  console.error(process.argv.includes('--json') ? JSON.stringify({ error: problem }) : text);
  process.exitCode = 3;
}

function explain(error) {
  const manifest = attempt(() => fs.readFileSync(join(course, 'dsc.json'), 'utf8')) ?? '';
  if (/^(<{7}|>{7})/m.test(manifest)) {
    return {
      code: 'merge-conflict',
      what: 'dsc.json has a merge conflict.',
      why: "Git couldn't combine two versions of this file, so it kept both.",
      fix: 'Keep the newer side, and delete the lines with <<<<<<<, =======, and >>>>>>>.',
    };
  }
  return {
    code: 'dsc-missing',
    what: `This course folder needs dsc${wanted.version ? ` ${wanted.version}` : ''}, which isn't here.`,
    why: error.stderr?.toString().trim() || error.message,
    fix: `Run the command again, or tell this folder where dsc is. For a clone: node <clone>/bin/dsc.js verify
       For a tarball: npx --package <tarball> dsc verify`,
  };
}

/** Finds dsc on this machine, even if it or the course folder has been moved or renamed. */
function find() {
  const { folder, fromCourse, owner, inode } = readJson(lastUsed);
  const beside = folder ? attempt(() => fs.readdirSync(dirname(folder))) : [];
  const renamed = beside
    ?.map((name) => join(dirname(folder), name))
    .find((path) => stat(path)?.ino === inode);
  // In a shared folder, someone else could have put a program in its place.
  const owners = [owner, stat(course).uid];
  return [fromCourse, folder, renamed, wanted.folder]
    .filter(Boolean)
    .map((path) => resolve(course, path))
    .find((path) => owners.includes(stat(join(path, 'bin', 'run-dsc.js'))?.uid ?? -1) && fits(path));
}

/** A newer dsc will do if the learner has put it there. But npx replaces its copy of a registry's package by itself. */
function fits(dsc) {
  const release = (version = '0') => version.split('-')[0];
  const { version } = readJson(join(dsc, 'package.json'));
  if (wanted.from === 'registry') return version === wanted.version;
  return release(version).localeCompare(release(wanted.version), 'en', { numeric: true }) >= 0;
}

/** Installs dsc in the course folder. Nothing that it fetches is run before its hash has been checked. */
function getAgain() {
  if (!wanted.source || !wanted.hash)
    throw new Error("It was moved or deleted, and dsc.json doesn't say how to get it.");
  if (!process.argv.includes('--json'))
    console.error(`Getting dsc ${wanted.version} again, from ${wanted.source} ...`);
  fs.mkdirSync(state, { recursive: true, mode: 0o700 });
  const target = fs.mkdtempSync(join(state, 'dsc-'));
  // Ctrl-C ends only the program that we're waiting for, so that we can clean up.
  const carryOn = () => {};
  process.on('SIGINT', carryOn);
  try {
    const folder = wanted.from === 'clone' ? clone(target) : install(target);
    fs.writeFileSync(lastUsed, JSON.stringify({ fromCourse: relative(course, folder) }));
    return folder;
  } catch (error) {
    fs.rmSync(target, { recursive: true, force: true });
    throw error;
  } finally {
    process.off('SIGINT', carryOn);
  }
}

function clone(target) {
  run(target, 'git', 'clone', '--quiet', '--no-checkout', '--', wanted.source, '.');
  run(target, 'git', 'checkout', '--quiet', '--detach', wanted.hash);
  npm(target, 'ci', '--include=dev');
  npm(target, 'run', 'build', '--if-present');
  return target;
}

function install(target) {
  const { from, source, hash } = wanted;
  const different = new Error(`${source} isn't the package that made this folder, so it wasn't installed.`);
  fs.writeFileSync(join(target, 'package.json'), '{}');
  if (from === 'registry' && npm(target, 'view', source, 'dist.integrity') !== hash) throw different;
  if (from === 'tarball' && !source.includes('://') && !stat(source))
    throw new Error(`${source} is gone, too.`);
  npm(target, 'pack', '--allow-remote=all', source);
  const tarball = fs.readdirSync(target).find((name) => name.endsWith('.tgz'));
  const bytes = fs.readFileSync(join(target, tarball));
  if (`sha512-${createHash('sha512').update(bytes).digest('base64')}` !== hash) throw different;
  npm(target, 'install', `dsc@file:${tarball}`);
  return join(target, 'node_modules', 'dsc');
}

/** Runs the npm that npx belongs to. On Windows, the `npm` command itself would need a shell. */
function npm(cwd, ...words) {
  const cli = process.env.npm_execpath && join(dirname(process.env.npm_execpath), 'npm-cli.js');
  if (!cli || !stat(cli)) throw new Error('Only npx dsc can get it again.');
  // npx passes this setting on in a variable, which `npm install` refuses.
  delete process.env.npm_config_allow_scripts;
  return run(cwd, process.execPath, cli, ...words, '--ignore-scripts', '--no-audit', '--loglevel=error');
}

function run(cwd, program, ...words) {
  return execFileSync(program, words, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();
}

function readJson(file) {
  return attempt(() => JSON.parse(fs.readFileSync(file, 'utf8'))) ?? {};
}

function stat(path) {
  return attempt(() => fs.statSync(path));
}

function attempt(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}
