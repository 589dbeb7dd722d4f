import { expect, onTestFinished } from 'vitest';
import { openTab } from '../support/browsers.ts';
import { serveSite } from '../support/site.ts';

/** What a reader types in a note, a quiz, or a table that scrolls stays there, also after a reload. */
export async function expectKeysStay(browser: Parameters<typeof openTab>[0]): Promise<void> {
  const site = await serveSite();
  onTestFinished(site.close);
  const tab = await openTab(browser);
  onTestFinished(async () => void (await tab.close()));
  const chapter = `${site.url}fundamentals/02-message-passing.html`;
  const read = (selector: string, field: string) =>
    tab.evaluate(`document.querySelector('${selector}').${field}`);
  await tab.goTo(chapter);

  await tab.click("//h3[@id='annotation']/following::summary");
  await tab.click('//textarea');
  await tab.press('w', 'y', 'ArrowLeft', 'h', 'ArrowRight', '?');
  expect(await read('textarea', 'value')).toBe('why?');

  await read('form.quiz input', 'focus()');
  await tab.press('ArrowDown', 'ArrowRight', 'ArrowLeft');
  expect(await read('.quiz-score', 'textContent')).toBe('');
  await tab.press('Enter', 'ArrowDown');
  expect(await read('.quiz-score', 'textContent')).toMatch(/ of 1 right/);

  const table = '#at-work + details > .table-wrapper';
  await tab.click("//h3[@id='at-work']/following::summary");
  await read(table, "firstElementChild.style.minWidth = '3000px'");
  await read('main', "style.paddingBottom = '9px'");
  await expect.poll(() => read(table, 'tabIndex')).toBe(0);
  await read(table, 'focus()');
  await tab.press('ArrowRight');
  await expect.poll(() => read(table, 'scrollLeft')).toBeGreaterThan(0);

  await tab.goTo(chapter);
  expect([await read('textarea', 'value'), await read('form.quiz :checked', 'value')]).toEqual(['why?', 'b']);
  await tab.press('ArrowRight');
  await expect.poll(() => tab.evaluate('location.pathname')).toContain('03-queue-system');
}
