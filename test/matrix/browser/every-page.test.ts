import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { contrastViolations, seriousViolations } from '../../support/accessibility.ts';
import { drawn, PHONE, read, unfold, WIDE } from '../../support/read-book.ts';
import { BOOK_URL, type RenderedBook, renderBook } from '../../support/rendered-book.ts';

/** These are tested on a wide screen with only two pages, which have a bit of everything. */
/** Our menu has only the first, but another book at the same address can have saved any of them. */
const OTHER_THEMES = ['navy', 'rust', 'coal', 'ayu'] as const;
const VARIED = ['introduction.html', 'fundamentals/03-queue-system.html'];

let book: RenderedBook;

beforeAll(async () => {
  book = await renderBook();
});

afterAll(() => book?.close());

/** Each figure's label, the length of its description, and any colors that don't come from the theme. */
const figuresOf = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('figure.diagram')].map((figure) => ({
      label: figure.getAttribute('aria-label'),
      text: figure.querySelector('details .diagram-source')?.textContent?.length ?? 0,
      colors: [
        ...new Set(
          figure.querySelector('svg')!.outerHTML.match(/(?<![\w-])#[0-9a-f]{6}\b|rgba?\(0?1, ?2, ?\d+/gi),
        ),
      ],
    })),
  );

/** Finds texts in a drawing that overlap each other. */
const overlapsOn = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('figure svg')].flatMap((drawing) => {
      const texts = [...drawing.querySelectorAll('text')].filter(({ textContent }) => textContent?.trim());
      const boxes = texts.map((text) => ({ text: text.textContent, box: text.getBoundingClientRect() }));
      const touch = (a: DOMRect, b: DOMRect) =>
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
      return boxes.flatMap((one, at) =>
        boxes
          .slice(at + 1)
          .filter(({ box }) => touch(one.box, box))
          .map(({ text }) => `${one.text} / ${text}`),
      );
    }),
  );

/** Finds arrows that disappear behind another arrow's text or run through a group's title, and notes wider than their box. */
const hiddenOn = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('figure.diagram svg')].flatMap((drawing) => {
      const arrows = [...drawing.querySelectorAll<SVGPathElement>('.edgePaths path')].map((path) => {
        const toPage = path.getScreenCTM()!;
        const steps = Array.from({ length: 100 }, (_, step) => (step / 100) * path.getTotalLength());
        return {
          id: path.dataset.id,
          points: steps.map((at) => path.getPointAtLength(at).matrixTransform(toPage)),
        };
      });
      const texts = [...drawing.querySelectorAll('.edgeLabels .edgeLabel, .cluster-label')];
      const crossed = texts.filter((text) => {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        const own = text.querySelector<SVGElement>('[data-id]')?.dataset.id;
        const isBehind = ({ x, y }: DOMPoint) =>
          x > left + 3 && x < right - 3 && y > top + 3 && y < bottom - 3;
        return arrows.some(({ id, points }) => id !== own && points.some(isBehind));
      });
      const wide = [...drawing.querySelectorAll('.noteText')].filter(
        (text) =>
          text.getBoundingClientRect().width >
          text.parentElement!.querySelector('.note')!.getBoundingClientRect().width,
      );
      return [...crossed, ...wide].map(({ textContent }) => textContent);
    }),
  );

async function expectGoodDiagramsAndLayout(page: Page, path: string): Promise<void> {
  const seen = await page.evaluate(() => ({
    figures: document.querySelectorAll('figure.diagram').length,
    drawings: [...document.querySelectorAll('figure.diagram svg')].filter(
      (svg) => svg.getBoundingClientRect().width > 100 && svg.getBoundingClientRect().height > 30,
    ).length,
    overflow: document.documentElement.scrollWidth - window.innerWidth,
    // Readers expect to scroll on a phone, but on a larger screen, they'd miss what's cut off.
    cut: [...document.querySelectorAll('figure.diagram .drawing')].filter(
      (drawing) => window.innerWidth > 1000 && drawing.scrollWidth > drawing.clientWidth,
    ).length,
    // A leader is yellow in every theme, so its text is always dark.
    pale: [...document.querySelectorAll('.drawing .leader:not(.cluster) :is(text, tspan)')].filter(
      (text) => !getComputedStyle(text).fill.startsWith('rgb(23,'),
    ).length,
  }));
  const { drawings, cut, pale } = seen;
  expect({ path, drawings, cut, pale }).toEqual({
    path,
    drawings: seen.figures,
    cut: 0,
    pale: 0,
  });
  expect(seen.overflow, path).toBeLessThanOrEqual(0);
  expect({ path, overlaps: await overlapsOn(page) }).toEqual({ path, overlaps: [] });
  expect({ path, hidden: await hiddenOn(page) }).toEqual({ path, hidden: [] });
  // Every diagram has a label and a description, and no colors of its own.
  for (const { label, text, colors } of await figuresOf(page)) {
    expect(label).toBeTruthy();
    expect(text).toBeGreaterThan(10);
    expect(colors.filter((color) => color.toLowerCase().startsWith('#0102'))).toEqual([]);
  }
}

// Themes change only colors, so one width for each is enough. One tab visits all pages, so that Mermaid is compiled once.
test.for([
  { theme: 'light', viewport: WIDE, findViolations: seriousViolations },
  { theme: 'navy', viewport: PHONE, findViolations: contrastViolations },
])(
  'in $theme, at $viewport.width px, every page loads offline without errors, with its diagrams, and is accessible',
  async ({ theme, viewport, findViolations }) => {
    const { page, complaints } = await read(book, book.pages[0]!, { theme, viewport });
    for (const path of book.pages) {
      await page.goto(`${BOOK_URL}/${path}`);
      await unfold(page);
      await drawn(page);
      await expectGoodDiagramsAndLayout(page, path);
      expect({ path, complaints }).toEqual({ path, complaints: [] });
      expect({ path, found: await findViolations(page) }).toEqual({ path, found: [] });
    }
    await page.context().close();
  },
);

test.for(VARIED)('%s is readable in the other themes', async (path) => {
  for (const theme of OTHER_THEMES) {
    const { page } = await read(book, path, { theme });
    await drawn(page);
    expect({ theme, found: await contrastViolations(page) }).toEqual({ theme, found: [] });
    await page.context().close();
  }
});

type Printed = typeof window & { printed: { figures: number; drawings: number } };

test('a diagram is rendered in light colors before the print page prints itself', async () => {
  const { page } = await read(book, 'introduction.html', { theme: 'navy' });
  await page.addInitScript(() => {
    window.print = () => {
      (window as Printed).printed = {
        figures: document.querySelectorAll('figure.diagram').length,
        drawings: document.querySelectorAll('figure.diagram svg').length,
      };
    };
  });
  await page.goto(`${BOOK_URL}/print.html`);
  await page.waitForFunction(() => (window as Printed).printed);
  const { figures, drawings } = await page.evaluate(() => (window as Printed).printed);
  expect(figures).toBeGreaterThan(5);
  expect(drawings).toBe(figures);
  await page.emulateMedia({ media: 'print' });
  const paper = await page.evaluate(() => ({
    label: getComputedStyle(document.querySelector('figure.diagram svg text')!).fill,
    page: getComputedStyle(document.documentElement).backgroundColor,
    code: getComputedStyle(document.querySelector('.hljs span')!).color,
    languages: [...document.querySelectorAll<HTMLElement>('.language-pane')]
      .filter((pane) => pane.offsetHeight > 0)
      .map((pane) => pane.dataset.language)
      .filter((language, at, all) => all.indexOf(language) === at),
    contents: document.querySelectorAll('.title-page li').length,
    // Answers come after the summary, not beside the questions.
    answers: document.querySelectorAll('.answers').length,
    beside: [...document.querySelectorAll<HTMLElement>('.quiz .answer, .annotation details')].filter(
      (answer) => answer.offsetHeight > 0,
    ).length,
  }));
  expect(paper).toEqual({
    label: 'rgb(27, 38, 49)',
    page: 'rgb(255, 255, 255)',
    code: 'rgb(0, 0, 0)',
    languages: ['typescript'],
    contents: book.pages.length,
    answers: 15,
    beside: 0,
  });
});
