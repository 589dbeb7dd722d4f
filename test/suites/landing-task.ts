import { expect, onTestFinished, test } from 'vitest';
import type { Language } from '../../src/course/lessons/languages.ts';
import { type BrowserName, openTab } from '../support/browsers.ts';
import { serveSite } from '../support/site.ts';

/** A newcomer's attempts at the landing page's task. Each takes the place of the last line. */
const ATTEMPTS = {
  typescript: {
    guard: "if (node.state !== 'candidate' || term !== node.currentTerm || !data.voteGranted) return;\n",
    wrong: 'becomeLeader(node, effects);',
    crash: 'node.votes.push(from);',
    correct:
      'node.votes.add(from);\nif (hasMajority(node.votes.size, node.clusterSize)) becomeLeader(node, effects);',
  },
  python: {
    guard:
      "if node.state == 'candidate' and message.term == node.current_term and message.data.vote_granted:\n",
    wrong: 'become_leader(node, effects)',
    crash: 'node.votes.push(message.from_)',
    correct:
      'node.votes.add(message.from_)\nif has_majority(len(node.votes), node.cluster_size): become_leader(node, effects)',
  },
};

/** Tests what a newcomer does on the landing page, in a real browser. */
export function landingTask(browser: BrowserName, language: Language): void {
  test(`wrong, crash, correct, verify again, and a leader: ${language} in ${browser}`, async () => {
    const site = await serveSite();
    onTestFinished(site.close);
    const { guard, wrong, crash, correct } = ATTEMPTS[language];
    const tab = await openTab(browser);
    onTestFinished(async () => void (await tab.close()));
    const textOf = (selector: string) =>
      tab.evaluate(`[...document.querySelectorAll('${selector}')].map((each) => each.textContent).join('')`);
    const verify = async () => {
      await tab.press('Control+Enter');
      await expect.poll(() => textOf('.work-bar:has(.work-status) .work-main')).toBe('Verify');
      return textOf('.work-verdict');
    };
    const replaceLine = async (text: string) => {
      await tab.press('Shift+Home');
      await tab.type(text);
    };
    await tab.goTo(site.url);
    await tab.click(`.task button[data-language=${language}]`);
    await tab.click(`.task-preview[data-language=${language}] .work-main`);
    await expect.poll(() => textOf('.cm-focused')).toContain('count-votes');

    await tab.type(`${guard}no such syntax`);
    expect(await verify()).toContain('SyntaxError');
    await replaceLine(wrong);
    expect(await verify()).toContain('Wrong after');
    // In Python, the search for the bug's impact takes too long to wait for, so the next run has to end it.
    if (language === 'typescript')
      await expect.poll(() => textOf('.work-verdict')).not.toContain('Looking for');
    await replaceLine(crash);
    expect(await verify()).toMatch(/(Type|Attribute)Error.*push/);
    expect(await textOf('.cm-lintRange')).toBe(crash);
    expect(await textOf('.work-verdict')).not.toContain('Looking for');
    await replaceLine(correct);
    expect(await verify()).toContain('chapter 1');
    expect(await verify()).toContain('chapter 1');

    await tab.click('.work-verdict .work-main');
    await expect.poll(() => textOf('.own-nodes')).toMatch(/These nodes run your code\. Our code stands in/);
    await expect.poll(() => textOf('figure:has(.own-nodes)')).toMatch(/leader · term \d/);
  });
}
