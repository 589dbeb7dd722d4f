import { expect, test } from 'vitest';
import type { Directive } from '../../../../../src/book/directives/directive.ts';
import { course } from '../../../../../src/book/figures/course.ts';
import { logs } from '../../../../../src/book/figures/logs.ts';
import { operations } from '../../../../../src/book/figures/operations.ts';
import { picture } from '../../../../../src/book/figures/picture.ts';
import { ring } from '../../../../../src/book/figures/ring.ts';
import { terms } from '../../../../../src/book/figures/terms.ts';

/** Renders a figure for the browser and the terminal. Also returns any problems with it. */
function figure(directive: Directive, argument: string, sources: object = {}) {
  const problems: string[] = [];
  const use = {
    argument,
    sources: sources as never,
    chapter: undefined,
    report: (text: string) => problems.push(text),
  };
  return {
    html: directive.html(use),
    text: directive.terminal(use, { language: 'typescript', withSolution: false }),
    problems,
  };
}

const THREE_LOGS = `Three logs of *one* cluster.
node1 leader   | 1 1 2 3
node2 follower | 1 1 2   | a note
node3 dead     | 1 1 1 1
committed      | 3`;

test('logs are a table with the leader, the commit line, and every entry after the first different one', () => {
  const { html, text, problems } = figure(logs, THREE_LOGS);
  expect(problems).toEqual([]);
  expect(html).toContain('<span class="role leader">node1<span class="unseen">, leader</span></span>');
  expect(html.match(/differs[^>]*><b>1<\/b>/g)).toHaveLength(2);
  expect(html).toContain('<td colspan="3"><span class="unseen">up to entry 3</span></td>');
  expect(html).toContain('<figcaption>Three logs of <em>one</em> cluster.</figcaption>');
  expect(html).not.toContain('\n\n');
  expect(text).toMatch(/node3 +1 +1 +1 +1 +dead\ncommitted up to entry 3\n/);
});

test('a figure without a caption belongs to the text, and needs no legend', () => {
  const { html } = figure(logs, 'node1 leader | 1 2');
  expect(html).not.toMatch(/figcaption|legend/);
});

test('operations are the bars that dsc verify prints', () => {
  const { html, text } = figure(operations, 'Wrong.\nAnn | put x=7 | 0 30\nBen | get x -> 4 | 10 20 !');
  expect(text).toContain('Ann  put x=7     |--');
  expect(text).toMatch(/Ben {2}get x -> 4 +\|=+\| +10 \.\. 20 ms/);
  expect(html).toContain('class="bar last" style="left:33.33%;width:33.33%"');
  expect(html).not.toContain('instant');
});

test('terms are on an axis of seconds', () => {
  const { html, text } = figure(terms, 'Terms.\nnode1 | 0 leader 1 | 2.5 leader cut 1 | 10');
  expect(html).toContain('class="bar leader cut" style="left:25%;width:75%"');
  expect(text).toContain(
    '- node1: leader in term 1 from 0 to 2.5 s, leader and cut off in term 1 from 2.5 to 10 s',
  );
});

test('a ring has the places of chapter 4, and shows which arc got a new owner', () => {
  const { html, text } = figure(ring, 'Two.\nnode1 node2 node3 | lemon\nnode1 node2 node3 node4 | price');
  expect(text).toContain('node2 at 30.7%, node3 at 47.5%, node1 at 87.0%. lemon at 95.5% belongs to node2.');
  expect(text).toContain('price at 40.7% belongs to node4.');
  expect(html.match(/moved/g)).toHaveLength(1);
  expect(html).toContain('owner-4 moved');
});

test('the course is a wire with a node for each chapter', () => {
  const sources = {
    pages: [{ part: 'Data Store', path: 'data-store/06-replication.md', title: 'Replication' }],
    chapters: [{ page: 'data-store/06-replication.md', name: '06-replication', session: 4 }],
  };
  const { html, problems } = figure(course, 'Data Store | a store', sources);
  expect(html).toContain('<b>Data Store</b> Session 4: you build a store.');
  expect(html).toContain('href="data-store/06-replication.html"><span class="stop">6</span> Replication</a>');
  expect(problems).toEqual([]);
  expect(figure(course, 'Elsewhere | a store', sources).problems[0]).toContain('no part "Elsewhere"');
});

test('a picture has one file for each kind of theme, and a description', () => {
  const { html, text } = figure(picture, 'The panel.\npanel | Three "nodes".');
  expect(html).toContain('src="../pictures/panel-dark.png" alt="Three &quot;nodes&quot;."');
  expect(text).toContain('Three "nodes".');
  expect(figure(picture, 'panel').problems).toHaveLength(1);
});

test('mistakes in the data are reported', () => {
  expect(figure(logs, 'No rows.').problems[0]).toContain('needs rows');
  expect(figure(logs, 'node1 boss | 1').problems[0]).toContain('"boss" isn\'t one of leader');
  expect(figure(operations, 'Ann | put | 9 3').problems[0]).toContain('"9 3"');
  expect(figure(terms, 'node1 | 3 leader | 2').problems[0]).toContain('"3 leader"');
});
