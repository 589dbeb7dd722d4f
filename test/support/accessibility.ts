/** Runs axe in a page. Only serious and critical problems count. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { AxeResults, RunOptions } from 'axe-core';
import type { Page } from 'playwright-core';

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** These rules are slow. The first runs separately, and what the second finds is never serious. */
const WITHOUT_SLOW_RULES = { rules: { 'color-contrast': { enabled: false }, region: { enabled: false } } };

/** A page's window, once axe is loaded. */
export type WithAxe = typeof window & { axe: typeof import('axe-core') };

/** @param where a CSS selector */
export async function seriousViolations(page: Page, where = 'html'): Promise<string[]> {
  await addAxe(page);
  const others = await page.evaluate(
    ({ where, options }) => (window as WithAxe).axe.run(where, { resultTypes: ['violations'], ...options }),
    { where, options: WITHOUT_SLOW_RULES },
  );
  return [...describe(others), ...(await contrastViolations(page, where))];
}

/** By tab, the styles whose contrast has been measured. */
const measuredStyles = new WeakMap<Page, string[]>();

/**
 * Only the rule for the contrast of text, which is all that a theme can break. A page can have thousands of texts, so
 * of those with the same style on the same backgrounds, one stands for all, even on the tab's later pages.
 */
export async function contrastViolations(page: Page, where = 'html'): Promise<string[]> {
  await addAxe(page);
  const measured = measuredStyles.get(page) ?? [];
  const { styles, violations } = await page.evaluate(
    async ({ where, measured }) => {
      const backgroundsOf = (element: Element | null): string => {
        if (!element) return '';
        const { backgroundColor, opacity } = getComputedStyle(element);
        const isInvisible = backgroundColor === 'rgba(0, 0, 0, 0)' && opacity === '1';
        return (isInvisible ? '' : backgroundColor + opacity) + backgroundsOf(element.parentElement);
      };
      const hasWords = ({ childNodes }: Element) =>
        [...childNodes].some((node) => node instanceof Text && /\w\w/.test(node.data));
      const samples = new Map<string, Element>();
      for (const element of document.querySelectorAll(`:is(${where}), :is(${where}) *`)) {
        if (!hasWords(element) || !element.checkVisibility()) continue;
        const { color, fill, fontSize, fontWeight } = getComputedStyle(element);
        const style = [color, fill, fontSize, fontWeight, backgroundsOf(element)].join();
        if (!samples.has(style) && !measured.includes(style)) samples.set(style, element);
      }
      if (samples.size === 0) return { styles: [], violations: [] };
      const options: RunOptions = { runOnly: ['color-contrast'], resultTypes: ['violations'] };
      const { violations } = await (window as WithAxe).axe.run([...samples.values()], options);
      return { styles: [...samples.keys()], violations };
    },
    { where, measured },
  );
  measuredStyles.set(page, [...measured, ...styles]);
  return describe({ violations });
}

async function addAxe(page: Page): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(await readFile(AXE, 'utf8'));
}

function describe({ violations }: Pick<AxeResults, 'violations'>): string[] {
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes[0]!.html.slice(0, 200)} ${nodes[0]!.failureSummary}`);
}
