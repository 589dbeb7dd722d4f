import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';

/** The headless shells come first, because they need less than half the time. */
const NAMES = [
  'chromium-headless-shell',
  'chrome-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
];

/** Finds Chromium: DSC_CHROMIUM, or the first one on PATH. */
export function findChromium(): string | undefined {
  return process.env.DSC_CHROMIUM || NAMES.map(findProgram).find((file) => file !== undefined);
}

/** @returns the program's path, if it's on PATH */
export function findProgram(name: string): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter);
  return folders.map((folder) => join(folder, name)).find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Starts Chromium. Machines that run tests have no graphics card, and imitating one takes a lot of time. */
export function launchChromium(): Promise<Browser> {
  const args = ['--no-sandbox', '--disable-gpu', '--disable-gpu-rasterization'];
  return chromium.launch({ executablePath: findChromium()!, args });
}
