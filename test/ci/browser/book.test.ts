import { readdir, readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { expectKeysStay } from '../../suites/readers-keys.ts';
import { drawn, PHONE, read, unfold } from '../../support/read-book.ts';
import { BOOK_URL, type RenderedBook, renderBook } from '../../support/rendered-book.ts';

const ELECTION = 'consensus/13-raft-leader-election.html';
const QUEUE = 'fundamentals/03-queue-system.html';
const MESSAGES = 'fundamentals/02-message-passing.html';

let book: RenderedBook;

beforeAll(async () => {
  book = await renderBook();
});

afterAll(() => book?.close());

describe('every page', () => {
  test('is valid HTML, has no broken links, and is smaller than 250 KB', async () => {
    const { HtmlValidate } = await import('html-validate');
    const validator = new HtmlValidate({ extends: ['html-validate:standard'], root: true });
    const { JSDOM } = await import('jsdom');
    const documents = new Map<string, Document>();
    for (const path of [...book.pages, 'print.html']) {
      const html = await readFile(join(book.folder, path), 'utf8');
      documents.set(path, new JSDOM(html).window.document);
      if (path !== 'print.html')
        expect({ path, large: html.length > 250_000 }).toEqual({ path, large: false });
      const { results } = await validator.validateString(html);
      const messages = results.flatMap((result) => result.messages);
      const errors = messages
        .filter(({ severity }) => severity === 2)
        .map(({ line, ruleId, message }) => `${path}:${line} ${ruleId} ${message}`);
      expect(errors).toEqual([]);
    }
    for (const [path, document] of documents) {
      for (const link of document.querySelectorAll<HTMLAnchorElement>('main a[href]')) {
        const href = link.getAttribute('href')!;
        if (/^https:/.test(href)) continue;
        const [file = '', anchor] = href.split('#');
        const target = file === '' ? path : posix.join(posix.dirname(path), file);
        const found = documents.get(target);
        expect({ path, href, page: found !== undefined }).toEqual({ path, href, page: true });
        if (anchor) {
          const there = found!.getElementById(decodeURIComponent(anchor)) !== null;
          expect({ path, href, anchor: there }).toEqual({ path, href, anchor: true });
        }
      }
    }
  });
});

describe('the copy button', () => {
  /** Clicks the block's button, and pastes into a text box. */
  async function copied(block: Locator): Promise<string> {
    const page = block.page();
    await block.hover();
    await block.getByRole('button', { name: 'Copy to clipboard' }).click();
    await page.setContent('<textarea></textarea>');
    await page.getByRole('textbox').press('ControlOrMeta+V');
    return page.getByRole('textbox').inputValue();
  }

  test('copies commands without their prompts and output', async () => {
    const { page } = await read(book, MESSAGES);
    const block = page.locator('pre.terminal:visible:has(.line:not(.typed) ~ .typed)').first();
    const commands = (await block.textContent())!.match(/(?<=^\$ ).*/gm)!;
    expect(commands.length).toBeGreaterThan(1);
    expect(await copied(block)).toBe(commands.join('\n'));
  });

  test('works with the keyboard', async () => {
    const { page } = await read(book, 'index.html');
    await page.getByRole('button', { name: 'Copy to clipboard' }).press('Enter');
    await page.setContent('<textarea></textarea>');
    await page.getByRole('textbox').press('ControlOrMeta+V');
    expect(await page.getByRole('textbox').inputValue()).toBe('cd dsc\nnpm run setup');
  });

  test("isn't on a terminal that has no command", async () => {
    const { page } = await read(book, 'real-time/08-websockets.html');
    const blocks = page.locator('pre.terminal').filter({ hasNotText: '$ ' });
    expect(await blocks.count()).toBeGreaterThan(0);
    expect(await blocks.locator('button').count()).toBe(0);
  });

  test('copies code as it is in its file', async () => {
    const { page } = await read(book, ELECTION);
    await page.evaluate(() => {
      for (const details of document.querySelectorAll('details')) details.open = true;
    });
    const block = page.locator('pre:visible', { hasText: 'function onRequestVoteResponse' }).first();
    const lines = ['  if (!data.voteGranted) return;', '  node.votes.add(from);'];
    expect(await copied(block)).toContain(lines.join('\n'));
  });
});

describe('a diagram', () => {
  test('follows the theme without being rendered again', async () => {
    const { page } = await read(book, QUEUE, { theme: 'light' });
    await drawn(page);
    type Marked = Element & { marked?: true };
    const look = () =>
      page.evaluate(() => {
        const label = document.querySelector('figure.diagram svg .nodeLabel, figure.diagram svg text')!;
        return { fill: getComputedStyle(label).fill, same: (label as Marked).marked === true };
      });
    await page.evaluate(() => {
      (document.querySelector('figure.diagram svg .nodeLabel, figure.diagram svg text') as Marked).marked =
        true;
    });
    const light = await look();
    await page.evaluate(() => document.querySelector<HTMLElement>('#mdbook-theme-navy')!.click());
    const dark = await look();
    expect(dark.same).toBe(true);
    expect(dark.fill).not.toBe(light.fill);
  });

  test('loads Mermaid only once it comes near', async () => {
    const { page } = await read(book, ELECTION);
    // By the second frame, the browser has reported what's near.
    await page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
    expect(await page.locator('script[src*="mermaid"]').count()).toBe(0);
    await page.locator('figure.diagram').last().scrollIntoViewIfNeeded();
    await page.locator('figure.diagram svg').last().waitFor();
  });

  test('is drawn before Ctrl-P prints', async () => {
    const { page } = await read(book, ELECTION);
    await page.addInitScript(() => {
      window.print = () => {
        document.title = `${document.querySelectorAll('figure.diagram svg').length} drawn`;
      };
    });
    await page.reload();
    await page.keyboard.press('ControlOrMeta+p');
    const diagrams = await page.locator('figure.diagram').count();
    await expect.poll(() => page.title(), { timeout: 60_000 }).toBe(`${diagrams} drawn`);
  });
});

test("Raft's rules fit on one sheet of paper", async () => {
  // What the margins leave of US Letter, which is shorter than A4, px.
  const viewport = { width: 687, height: 942 };
  const { page } = await read(book, 'consensus/12-raft-algorithm.html', { viewport });
  await page.emulateMedia({ media: 'print' });
  expect((await page.locator('.callout.sheet').boundingBox())?.height).toBeLessThan(viewport.height);
});

test("a command in a sentence doesn't break at a hyphen", async () => {
  const page = await book.browser.newPage();
  await page.goto(`file://${join(book.folder, 'fundamentals/01-what-is-ds.html')}`);
  const command = page.locator('p > code', { hasText: 'npx dsc start session-1 --solution' });
  // In so narrow a paragraph, the line breaks wherever it can.
  const lines = await command.evaluate((code) => {
    code.parentElement!.style.width = '0';
    code.style.overflowWrap = 'normal';
    return code.getClientRects().length;
  });
  expect(lines).toBe(5);
  await page.close();
});

test('the first stop of the Tab key leads past the table of contents', async () => {
  const { page } = await read(book, ELECTION);
  for (const key of ['Tab', 'Enter', 'Tab']) await page.keyboard.press(key);
  expect(await page.locator('main :focus').count()).toBe(1);
});

test("the menu bar doesn't hide a control that the browser scrolls to, or its question", async () => {
  const { page } = await read(book, ELECTION);
  const question = page.locator('form.quiz fieldset').first();
  await question
    .locator('input')
    .first()
    .evaluate((option) => option.scrollIntoView());
  expect((await question.boundingBox())!.y).toBeGreaterThan(50);
});

test.each([
  [ELECTION, 1440, ['12-raft-algorithm.html', '14-log-replication.html']],
  [ELECTION, 390, ['12-raft-algorithm.html', '14-log-replication.html']],
  ['reference/glossary.html', 1440, [expect.any(String), expect.any(String)]],
])('%s at %d px links to the previous page and the next', async (path, width, wanted) => {
  const { page } = await read(book, path, { viewport: { width, height: 900 } });
  const links = await page.locator('a[rel=prev]:visible, a[rel=next]:visible').all();
  const targets = await Promise.all(
    links.map(async (link) => posix.basename((await link.getAttribute('href'))!)),
  );
  expect(targets.sort()).toEqual(wanted);
});

test('the arrow keys reach every theme', async () => {
  const { page } = await read(book, ELECTION, { theme: 'light' });
  await page.locator('#mdbook-theme-toggle').press('Enter');
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  expect(await page.locator('html').getAttribute('class')).toContain('navy');
});

test('on a phone, a section in the contents is uncovered, and a table that scrolls says so', async () => {
  const { page } = await read(book, 'real-time/09-pub-sub.html', { viewport: PHONE });
  await page
    .locator('.table-wrapper table')
    .first()
    .evaluate((table) => table.setAttribute('width', '900'));
  await page.locator('#at-work + details > summary').click();
  await page.locator('#mdbook-sidebar-toggle').click();
  await page.locator('#mdbook-sidebar a[href="#quiz"]').click();
  expect(await page.locator('html').getAttribute('class')).not.toContain('sidebar-visible');
  const cue = (property: 'content' | 'display') =>
    page
      .locator('.table-wrapper')
      .first()
      .evaluate((box, property) => getComputedStyle(box, '::before')[property], property);
  await expect.poll(() => cue('content')).toBe('"Scroll for more →"');
  await page.emulateMedia({ media: 'print' });
  expect(await cue('display')).toBe('none');
});

test('on a phone, the menu stays at the top after a jump up the page', async () => {
  const { page } = await read(book, ELECTION, { viewport: { width: 390, height: 844 } });
  const jumpTo = (top: number) =>
    page.evaluate(async (top) => {
      const scrolled = new Promise((done) => window.addEventListener('scroll', done, { once: true }));
      window.scrollTo({ top, behavior: 'instant' });
      await scrolled;
    }, top);
  // mdBook keeps the menu at the top while the pointer is there.
  await page.mouse.move(200, 600);
  await jumpTo(3000);
  await jumpTo(2500);
  expect((await page.locator('#mdbook-menu-bar').boundingBox())?.y).toBe(0);
});

test.each([
  ['data-store/06-replication.html', 360],
  ['consensus/12-raft-algorithm.html', 360],
  ['consensus/14-log-replication.html', 390],
])('on a phone, the wide tables in %s show their last column at %d px', async (path, width) => {
  const { page } = await read(book, path, { viewport: { width, height: 740 } });
  await unfold(page);
  await page.evaluate(() => document.fonts.ready);
  const hidden = await page
    .locator('.table-wrapper:has(th:nth-child(3)):not(figure *)')
    .evaluateAll((tables) => tables.map((table) => table.scrollWidth - table.clientWidth));
  expect(Math.max(...hidden)).toBe(0);
  await page.context().close();
});

describe('the tabs', () => {
  const shown = (page: Page) =>
    page.evaluate(() => [
      ...new Set(
        [...document.querySelectorAll<HTMLElement>('.language-pane')]
          .filter((pane) => pane.offsetHeight > 0)
          .map((pane) => pane.dataset.language),
      ),
    ]);

  test('switch the names in the text, too, even on a page that has none', async () => {
    const { page } = await read(book, MESSAGES);
    const name = page.locator('[data-python=send_with_retry]').first();
    expect(await name.textContent()).toBe('sendWithRetry');
    await page.locator('[role=tab]', { hasText: 'Python' }).first().click();
    expect(await name.textContent()).toBe('send_with_retry');
    await page.goto(new URL('../reference/glossary.html', page.url()).href);
    expect(await page.locator('main').textContent()).toContain('next_index is a guess');
  });

  test('all switch together, by mouse and by keyboard, and survive a reload', async () => {
    const { page } = await read(book, MESSAGES);
    expect(await shown(page)).toEqual(['typescript']);
    await page.locator('[role=tab]', { hasText: 'Python' }).first().click();
    expect(await shown(page)).toEqual(['python']);
    await page.reload();
    expect(await shown(page)).toEqual(['python']);
    await page.locator('[role=tab][aria-selected=true]').first().focus();
    await page.keyboard.press('ArrowLeft');
    expect(await shown(page)).toEqual(['typescript']);
    expect(page.url()).toContain(MESSAGES);
    await page.goto(`${BOOK_URL}/${QUEUE}?lang=py`);
    expect(await shown(page)).toEqual(['python']);
  });

  test.each(['?lang=ts', '#typescript-version'])('keep a choice that follows %s', async (address) => {
    const { page } = await read(book, MESSAGES + address);
    await page.locator('[role=tab]', { hasText: 'Python' }).first().click();
    await page.reload();
    expect(await shown(page)).toEqual(['python']);
  });

  test('keep a choice from the table of contents in the next chapter', async () => {
    const { page } = await read(book, MESSAGES);
    await page.locator('#mdbook-sidebar a[href="#python-version"]').dispatchEvent('click');
    await expect.poll(() => shown(page)).toEqual(['python']);
    await page.goto(`${BOOK_URL}/${QUEUE}`);
    expect(await shown(page)).toEqual(['python']);
  });

  test("a search result doesn't switch them", async () => {
    const { page } = await read(book, `${MESSAGES}?highlight=retry#python-version`);
    expect(await shown(page)).toEqual(['typescript']);
  });

  test('a link to code in the hidden language shows that language', async () => {
    const { page } = await read(book, `${MESSAGES}#python-version`);
    expect(await shown(page)).toEqual(['python']);
  });

  test("aren't needed: without JavaScript, both languages are visible, each with its name", async () => {
    const { page } = await read(book, MESSAGES, { javaScriptEnabled: false });
    expect(await page.locator('.language-pane').first().isVisible()).toBe(true);
    expect(await page.locator('.language-pane').nth(1).isVisible()).toBe(true);
    expect(await page.locator('#python-version').isVisible()).toBe(true);
  });
});

describe('the quiz', () => {
  test('explains each choice, keeps the score, and saves the answers', async () => {
    const { page } = await read(book, MESSAGES);
    const first = page.locator('fieldset[data-question]').first();
    expect(await first.locator('.answer').isVisible()).toBe(false);
    const right = await first.locator('[data-right=true]').getAttribute('data-option');
    const wrong = right === 'a' ? 'b' : 'a';
    await first.locator(`input[value=${wrong}]`).check();
    expect(await first.locator(`[data-option=${wrong}]`).isVisible()).toBe(true);
    expect(await page.locator('.quiz-score').textContent()).toContain('0 of 1 right, 7 to go');
    await first.locator(`label:has([value=${right}])`).click({ force: true });
    expect(await page.locator('.quiz-score').textContent()).toContain('0 of 1 right');
    await page.reload();
    expect(await page.locator('.quiz-score').textContent()).toContain('0 of 1 right');
    await page.locator('form.quiz > button').click();
    expect(await first.locator('.answer').isVisible()).toBe(false);
    await first.locator(`input[value=${right}]`).check();
    expect(await page.locator('.quiz-score').textContent()).toContain('1 of 1 right');
  });

  test("is on paper with its answers, and with the reader's notes", async () => {
    const { page } = await read(book, MESSAGES);
    await page.locator('#annotation + details > summary').click();
    await page.getByLabel('Your annotation').first().fill('It waits.');
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    const why = await page.locator('[data-right=true]').first().textContent();
    expect(await page.locator('.answers').innerText()).toContain(why);
    const note = page.locator('ol.annotation > li').first();
    expect(await note.evaluate((item) => getComputedStyle(item, '::after').content)).toBe('"It waits."');
  });

  test('shows its answers on a click without JavaScript', async () => {
    const { page } = await read(book, MESSAGES, { javaScriptEnabled: false });
    const first = page.locator('fieldset[data-question]').first();
    await first.locator('summary').click();
    expect(await first.locator('[data-right=true]').isVisible()).toBe(true);
  });
});

test('what learners write is folded, except on paper and when a search finds something in it', async () => {
  const solution = 'details.folded pre';
  const { page } = await read(book, MESSAGES);
  expect(await page.locator(solution).first().isVisible()).toBe(false);
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator(solution).first().isVisible()).toBe(true);
  await page.emulateMedia({ media: 'screen' });
  await page.goto(`${BOOK_URL}/${MESSAGES}?highlight=backoffMs`);
  await page.locator(`${solution} mark`).first().waitFor({ state: 'visible' });
});

describe('an optional section', () => {
  const text = (page: Page) => page.locator('#pre-vote + details > p').first();

  test('starts folded, but is whole on paper', async () => {
    const { page } = await read(book, ELECTION);
    expect(await page.locator('.optional > h3:visible').count()).toBeGreaterThan(5);
    expect(await page.locator('.optional > details > p:visible').count()).toBe(0);
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('.optional > details > p:not(:visible)').count()).toBe(0);
  });

  test('opens for a link from elsewhere, and for one in the page, even a second time', async () => {
    const { page } = await read(book, `${ELECTION}#pre-vote`);
    expect(await text(page).isVisible()).toBe(true);
    await page.locator('#pre-vote + details > summary').click();
    expect(await text(page).isVisible()).toBe(false);
    await page.locator('#pre-vote > a').click();
    expect(await text(page).isVisible()).toBe(true);
    await page.goto(`${BOOK_URL}/${ELECTION}#at-work`);
    await page.locator('#at-work + details table').waitFor();
  });

  test('opens for a search result', async () => {
    const { page } = await read(book, `${MESSAGES}?search=pre-vote`);
    await page.locator('#mdbook-searchresults a[href*="13-raft"][href$="#pre-vote"]').click();
    await page.locator('#pre-vote + details[open] mark').first().waitFor();
  });
});

test.each([
  ['split brain', 'split brain'],
  ['WAL', 'write-ahead log'],
  ['linearizability', 'linearizab'],
  ['heartbeats', 'heartbeat'],
])('a search for %s leads to its entry in the glossary', async (words, term) => {
  const { page } = await read(book, `reference/glossary.html?highlight=${words}#glossary`);
  expect(await page.locator('dt:target').textContent()).toMatch(new RegExp(`^${term}`));
});

test('search shows no answer of a quiz, and no source of a diagram', async () => {
  const { page } = await read(book, `${MESSAGES}?search=wrong%20answer`);
  await page.locator('#mdbook-searchresults a[href$="#quiz"]').first().waitFor();
  expect(await page.locator('#mdbook-searchresults').innerText()).not.toMatch(
    /is (a wrong|the right) answer/,
  );
  const index = (await readdir(book.folder)).find((name) => name.startsWith('searchindex'))!;
  expect(await readFile(join(book.folder, index), 'utf8')).not.toContain('accDescr');
});

test('code in both languages and YAML is highlighted', async () => {
  const { page } = await read(book, QUEUE);
  for (const language of ['typescript', 'python', 'yaml']) {
    expect(await page.locator(`code.language-${language} span[class^=hljs]`).count()).toBeGreaterThan(3);
  }
});

test("a reader's keys stay where they're typed", () => expectKeysStay('Chromium'));
