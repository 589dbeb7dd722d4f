import { expect } from 'vitest';
import { atKeyboard } from './at-keyboard.ts';
import { KEYS } from './made-up-terminal.ts';
import { letChecksPass } from './passing-checks.ts';

/** Opens the loop on code that passes. */
export async function afterPass(course: string) {
  letChecksPass();
  const loop = atKeyboard([], course);
  await loop.shows('Steps:');
  /** Takes the step, and returns what it printed. */
  const enter = async () => {
    loop.press(KEYS.enter);
    await loop.shows('Press Enter to continue.');
    const printed = loop.screen();
    loop.press(KEYS.enter);
    await expect.poll(loop.screen).not.toContain('Press Enter to continue.');
    return printed;
  };
  return { ...loop, enter };
}
