import { execa } from 'execa';
import { UserError } from '../../machine/user-error.ts';

/** What a program needs to run on Linux. Absolute paths on this host. */
export interface SharedLibraries {
  /** The path of each library, by the name that programs use for it. */
  libraries: Map<string, string>;
  /** The dynamic loader, at the exact path that the program names. */
  loader: string | undefined;
}

/**
 * The shared libraries of programs and libraries, as the host's loader would find them.
 * @param files absolute paths
 * @throws UserError `no-base-image` if ldd is missing, or if there's only one file and it lacks a library
 */
export async function sharedLibraries(files: readonly string[]): Promise<SharedLibraries> {
  const found: SharedLibraries = { libraries: new Map(), loader: undefined };
  const listed = await execa('ldd', files, { reject: false, env: { LC_ALL: 'C' } });
  if (listed.failed && listed.exitCode === undefined)
    throw cannotMakeImage('This machine has no ldd', listed.cause);
  if (
    /not a dynamic executable|statically linked/.test(listed.stdout + listed.stderr) &&
    files.length === 1
  ) {
    return found;
  }
  for (const line of listed.stdout.split('\n')) {
    const [, name, path] = /^\s+(\S+) => (\/\S+|not found)/.exec(line) ?? [];
    const [, loader] = /^\s+(\/\S+) \(0x/.exec(line) ?? [];
    if (loader) found.loader = loader;
    if (!name || !path?.startsWith('/')) continue;
    // Some systems also list the loader as a library: "/lib64/ld-linux-x86-64.so.2 => /usr/lib64/...".
    if (name.startsWith('/')) found.loader = name;
    else if (!found.libraries.has(name)) found.libraries.set(name, path);
  }
  const missing = /^\s+(\S+) => not found/m.exec(files.length === 1 ? listed.stdout : '');
  if (missing) throw cannotMakeImage(`${files[0]} needs ${missing[1]}, which isn't on this machine`);
  return found;
}

/** @param why a sentence without its period */
export function cannotMakeImage(why: string, cause?: unknown): UserError {
  return new UserError("dsc can't make a fallback image from this machine's programs.", {
    code: 'no-base-image',
    why: `${why}.`,
    cause,
  });
}
