import { expect, test } from 'vitest';
import { codeBlock, terminalBlock } from '../../../../../src/book/directives/code-block.ts';
import { markCallouts, titleQuotes } from '../../../../../src/book/pages/callouts.ts';

test('a prediction ends at the next heading, even with a record in between', () => {
  const texts = ['# A\n### Predict first\n1. What?', 'still the prediction\n### Next\ntext'];
  expect(markCallouts(texts).join('\n')).toBe(
    '# A\n<section class="callout predict">\n\n### Predict first\n1. What?\nstill the prediction\n</section>\n\n### Next\ntext',
  );
});

test('a callout at the end of a page is closed', () => {
  expect(markCallouts(['### Going further: In the wild { #wild }\nEtcd.'])[0]).toMatch(
    /callout further[\s\S]*<\/section>\n$/,
  );
});

test.each(['Going further: Paxos { #paxos }', 'If time allows', 'At home', 'At work { #at-work }'])(
  'the section "%s" is folded below its heading',
  (title) => {
    const [text] = markCallouts([`### ${title}\nText.\n## Next`]);
    expect(text).toContain(`### ${title}\n\n<details>\n`);
    expect(text).toContain('Text.\n</details>\n</section>\n\n## Next');
  },
);

test("an extension's stages are folded with it", () => {
  const [text] = markCallouts(['### Extend it: groups\nText.\n#### 1. First\nMore.\n## Next']);
  expect(text).toContain('Text.\n#### 1. First\nMore.\n</details>');
});

test("the exercises' answers aren't folded into the last of their sections", () => {
  const [text] = markCallouts(['### At home\n1. Why?\n\n<details class="folded">']);
  expect(text).toContain('</section>\n\n<details class="folded">');
});

test('a warning becomes a callout of its own, and other quotes stay', () => {
  const [text] = markCallouts(['> [!WARNING]\n> All of *them*.\n> Really.\n\n> A rule.']);
  expect(text).toContain('<p class="callout-title">Warning</p>\n\nAll of *them*.\nReally.\n\n</aside>');
  expect(text).toContain('\n> A rule.');
});

test('help for a failed check is folded in the browser, and a titled quote in the terminal', () => {
  const text = '> [!HELP]\n> - Look here.\n';
  expect(markCallouts([text])[0]).toBe(
    '<details class="help">\n<summary>If a check fails</summary>\n\n- Look here.\n\n</details>\n',
  );
  expect(titleQuotes(text)).toBe('> **If a check fails**\n>\n> - Look here.\n');
});

test('the answer to a prediction is folded', () => {
  const text = '> [!PREDICT]\n> Who leads?\n>\n> ---\n>\n> Nobody.\n';
  expect(markCallouts([text])[0]).toBe(
    '<aside class="callout predict">\n<p class="callout-title">Predict, break, compare</p>\n\nWho leads?\n\n' +
      '<details class="measured">\n<summary>What we measured</summary>\n\nNobody.\n\n</details>\n\n</aside>\n',
  );
});

test('a line of code knows its indentation, and its number stays a comment', () => {
  const html = codeBlock('python', 'if x < 1:\n    go()  # (2)\n', true);
  expect(html).toContain('<span class="line">if x &lt; 1:\n</span>');
  expect(html).toContain('style="--in:4">    go()  <span class="at" data-n="2"># (2)</span>\n</span>');
});

test('a record shows the roles that nodes say they have, but not the same words in fields, commands, or sentences', () => {
  const html = terminalBlock(
    [
      '$ dsc chaos kill-leader',
      '{"state":"leader","leader":null}',
      'Undo: dsc chaos kill-leader',
      '{ "error": "no_leader", "message": "node1 has no leader right now." }',
    ].join('\n'),
  );
  expect(html.match(/class="role leader"/g)).toHaveLength(1);
  expect(html).toContain('<span class="line typed"><i>$ </i>dsc chaos kill-leader\n</span>');
});

test('a record marks the status of a request that failed', () => {
  const html = terminalBlock('PUT /roof -> 200 in 504 ms\nPUT /roof -> 504 in 19 ms');
  expect(html.match(/<b class="error-status">.*/g)).toEqual(['<b class="error-status">504</b> in 19 ms']);
});
