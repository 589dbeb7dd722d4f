/** Wine 10 from Debian 13. Debian 12 has Wine 8, where Node 26 doesn't start. */
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { installOnce, unpackPackages } from '../rig/tools.ts';

const SUITE = 'trixie';
/** Wine's other dependencies are for graphics, sound, and devices. */
const PACKAGES = ['wine64', 'libwine', 'libc6', 'libunwind8', 'libz-mingw-w64', 'patchelf'];

const LIBRARIES = 'usr/lib/x86_64-linux-gnu';
const WINE = 'usr/lib/wine/wine64';
const SERVER = 'usr/lib/wine/wineserver64';

/**
 * Unpacks Wine into the cache, without touching the machine's own packages.
 * @returns the paths of its programs
 */
export async function unpackWine(): Promise<{ wine: string; server: string }> {
  const folder = await installOnce(`wine-${SUITE}`, async (folder) => {
    await unpackPackages(folder, SUITE, PACKAGES);
    await linkToOwnLibraries(folder);
    await addZlib(folder);
    // The server looks for its code pages in share/wine/wine, and otherwise only in the machine's own folders.
    await symlink('.', join(folder, 'usr/share/wine/wine'));
  });
  return { wine: join(folder, WINE), server: join(folder, SERVER) };
}

/** The machine's libc can be too old for Wine, and for patchelf too. */
async function linkToOwnLibraries(folder: string): Promise<void> {
  const libraries = join(folder, LIBRARIES);
  const loader = join(libraries, 'ld-linux-x86-64.so.2');
  const patchelf = ['--library-path', libraries, 'usr/bin/patchelf'];
  // Unlike a RUNPATH, an RPATH also applies to the libraries that Wine loads.
  const changes = ['--set-interpreter', loader, '--force-rpath', '--set-rpath', libraries];
  await execa({ cwd: folder })`${loader} ${patchelf} ${changes} ${WINE} ${SERVER}`;
}

/** Does the job of libwine's installation script. Wine ignores a DLL in its folder that lacks this mark. */
async function addZlib(folder: string): Promise<void> {
  const zlib = await readFile(join(folder, 'usr/x86_64-w64-mingw32/lib/zlib1.dll'));
  zlib.write('Wine builtin DLL'.padEnd(32, '\0'), 64);
  await writeFile(join(folder, LIBRARIES, 'wine/x86_64-windows/zlib1.dll'), zlib);
}
