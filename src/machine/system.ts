/** Which operating system this is. Only the modules in this folder ask. */
export const isWindows = process.platform === 'win32';
export const isLinux = process.platform === 'linux';
