/** Starts one of the `LARGE_PROGRAMS`. The bundle has a copy of this module under the name of each one. */
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { crc32 } from 'node:zlib';
import { compileCache } from '../files/cache-folder.ts';
import { ExitCode } from '../user-error.ts';
import { type CachedScript, compileWithCache } from './code-cache.ts';
import { AUTHORING, OWN_SCRIPT, SCRIPTS, scriptFile } from './programs.ts';

interface OwnScript {
  programs: Record<string, () => Promise<{ main?: unknown }>>;
  authoring(): unknown;
}

/** By then, a busy worker has run most of the functions that the next one will need, ms. */
const WORKER_WARM_AFTER_MS = 1_500;

const program = basename(import.meta.filename, '.js');
const requireFromDisk = createRequire(import.meta.url);
const loaded = new Map<string, CachedScript & { value: unknown }>();

// Node doesn't warn about code in node_modules, but it can't tell that the bundled packages came from there.
// With --no-deprecation, this is already set, and read-only.
process.noDeprecation ||= true;

const own = load(OWN_SCRIPT) as OwnScript;

/** Only the CLI has one. The other programs start when they're imported. */
export const { main } = await own.programs[program]!();

if (isMainThread) {
  // A command that couldn't do its work hasn't run the usual functions.
  process.once('exit', (code) => code <= ExitCode.checksFailed && saveCaches());
} else {
  // A worker can be terminated at any time, without an event.
  saveCaches();
  setTimeout(saveCaches, WORKER_WARM_AFTER_MS).unref();
}

/** Runs a script, unless it has already run. @returns its exports */
function load(name: string): unknown {
  if (!loaded.has(name)) {
    const compiled = compileWithCache(scriptFile(name), cacheFile(name));
    const module = { exports: {} };
    // The script is a function with these parameters. See scripts/bundle/build.ts.
    compiled.script.runInThisContext()(module, requireInScript, import.meta, import.meta.dirname);
    loaded.set(name, { ...compiled, value: module.exports });
  }
  return loaded.get(name)!.value;
}

function requireInScript(name: string): unknown {
  if (name === AUTHORING) return own.authoring();
  return SCRIPTS.includes(name) ? load(name) : requireFromDisk(name);
}

function saveCaches(): void {
  for (const script of loaded.values()) script.save();
}

/** For dsc's own code, each command has its own cache, so that a quick one doesn't have to load what others need. */
function cacheFile(script: string): string | undefined {
  const folder = compileCache();
  const usedBy = script === OWN_SCRIPT ? [program, commandName()] : [];
  const name = [script, ...usedBy, process.version, crc32(import.meta.dirname)].filter(Boolean).join('-');
  return folder && join(folder, 'bundle', name);
}

function commandName(): string | undefined {
  const [first = '', ...others] = process.argv.slice(2);
  if (others.includes('--help') || first.startsWith('-')) return 'help';
  return /^[a-z]+$/.test(first) ? first : undefined;
}
