/** Lays out a function's failure, so that its title and its input are still on the screen when the report ends. */
import widthOf from 'fast-string-width';
import type { CallReport, Fact, StoryEvent, WrongFunction } from '../../verify/outcome.ts';
import { storyTimes, TITLES } from '../../verify/report/wording.ts';
import { type Page, paragraph, unbroken, wrap } from '../output/paragraph.ts';
import { FOLD, heightOf, row, stacked, withDots } from '../output/rows.ts';

/** Labels are padded to the longest one, within these limits. */
const LABEL = { least: 9, most: 16 };

/** The list of events gets at least this many lines, however small the terminal is. */
const LEAST_LINES = 3;

/** Where the details scroll, they get at least this many, so that what the learner has printed is among them. */
const SCROLLING_LINES = 14;

type ReportPage = Page & { hasKeys?: boolean };

/**
 * What's wrong, the values involved, and as many of the events that led to it as fit.
 * @param help where to look, and a hint. It comes last, or on the loop's screen, before the details.
 * @param room how many lines it may take; Infinity if there's no limit
 */
export function wrongFunction(
  { title, expected, seen, account }: WrongFunction,
  help: string[],
  room: number,
  page: ReportPage,
): string[] {
  const top = [
    page.paint.red.bold(paragraph('✖ ', title, page.width)),
    row('Expected', expected.replaceAll(': ', unbroken), page),
    row('Yours', seen.replaceAll(': ', unbroken), page),
  ];
  const left = room - heightOf([...top, '', ...help], page.width);
  if (page.hasKeys) return [...top, ...help, FOLD, ...detailLines(account, left, page)];
  const failure = [...top, ...detailLines(account, left, page)];
  const inOrder = stacked(failure, help);
  if (heightOf(inOrder, page.width) <= room) return inOrder;
  // In a low terminal, the beginning scrolls away, so the help that doesn't fit goes there.
  const kept = help.filter(
    (_, last) => heightOf([...failure, ...help.slice(0, last + 1)], page.width) <= room,
  );
  return stacked(help.slice(kept.length), [...failure, ...kept]);
}

function detailLines({ facts, story }: CallReport, room: number, page: ReportPage): string[] {
  const whole = storyLines(story, new Set(story), new Set(story), page);
  const forStory = story.length === 0 ? 0 : Math.min(LEAST_LINES, whole.length) + 1;
  const top = factRows(facts, room - forStory, page);
  if (story.length === 0) return top;
  const most = page.hasKeys ? Math.max(room, SCROLLING_LINES) : room;
  const left = Math.max(LEAST_LINES, most - heightOf(top, page.width) - 1);
  const title = `  ${page.paint.bold(TITLES.story)}`;
  if (whole.length <= left) return [...top, title, ...whole];
  const how = page.hasKeys ? 'press m' : 'add "| more" to the command';
  const note = page.paint.dim(`(shortened; ${how} to see all of it)`);
  return [...top, `${title} ${note}`, ...fitted(story, left, page)];
}

/** If there's too little room, the last facts are cut to two lines, because they matter least. */
export function factRows(facts: readonly Fact[], room: number, { paint, width }: Page): string[] {
  const lengths = facts.map(({ label }) => label.length).filter((length) => length <= LABEL.most);
  const all = facts.map(({ label, text }) => {
    const lead = `  ${paint.bold(label.padEnd(Math.max(LABEL.least, ...lengths)))} `;
    return paragraph(lead, text.replaceAll(': ', unbroken), width).split('\n');
  });
  for (const lines of all.toReversed()) {
    const keep = Math.max(2, lines.length - (all.flat().length - room));
    if (keep < lines.length) lines.splice(keep - 1, lines.length, withDots(lines[keep - 1]!, width));
  }
  return all.flat();
}

/** Cuts an event to one line. Its result can use half of the width, or more if its text is short. */
function onOneLine({ text, result }: StoryEvent, width: number): string {
  const within = (part: string, room: number) => (part.length <= room ? part : withDots(part, room));
  const end = within(result, Math.max(width - text.length, Math.floor(width / 2)));
  return within(text, width - end.length) + end;
}

/** Takes the events that matter most, and cuts them to a line each if need be. */
function fitted(story: readonly StoryEvent[], room: number, page: Page): string[] {
  const byRank = story.toSorted((a, b) => a.rank - b.rank);
  const shown = new Set(story.filter(({ rank }) => rank === 0));
  const whole = new Set<StoryEvent>();
  const tryToAdd = (event: StoryEvent, to: Set<StoryEvent>) => {
    if (to.has(event)) return;
    to.add(event);
    if (storyLines(story, shown, whole, page).length > room) to.delete(event);
  };
  for (const event of story) if (event.isMarked) tryToAdd(event, whole);
  for (const event of byRank) tryToAdd(event, shown);
  for (const event of byRank) tryToAdd(event, whole);
  return storyLines(story, shown, whole, page);
}

/** A line or more for each event that's shown. */
function storyLines(
  story: readonly StoryEvent[],
  shown: ReadonlySet<StoryEvent>,
  whole: ReadonlySet<StoryEvent>,
  { paint, width }: Page,
): string[] {
  const times = storyTimes(story).map((time) => time && `${time}  `);
  const column = Math.max(...times.map((time) => time.length));
  const lines: string[] = [];
  let skipped = 0;
  let lastTime = '';
  for (const [n, event] of story.entries()) {
    skipped += (event.skipped ?? 0) + (shown.has(event) ? 0 : 1);
    if (!shown.has(event)) continue;
    const gap = `... ${skipped} more`;
    const hasRoom = lines.length > 0 && widthOf(lines.at(-1)!) + gap.length + 2 <= width;
    if (skipped > 0) lines.push(`${hasRoom ? lines.pop() : ' '.repeat(column + 2)}  ${paint.dim(gap)}`);
    const time = times[n] === lastTime ? '' : times[n]!;
    const lead = `  ${event.isMarked ? paint.red('>') : ' '} ${paint.dim(time.padStart(column))}`;
    const text = (event.text + event.result).replaceAll(': ', unbroken);
    const [first, ...rest] = wrap(text, Math.max(20, width - widthOf(lead) - 2), { hard: true }).split('\n');
    if (!whole.has(event) && rest.length > 0) lines.push(lead + onOneLine(event, width - widthOf(lead)));
    else lines.push(lead + first, ...rest.map((line) => ' '.repeat(widthOf(lead) + 2) + line));
    skipped = 0;
    lastTime = times[n]!;
  }
  return lines;
}
