/** The sections that are set apart from the text, by their headings. The optional ones start folded. */
const SECTIONS = [
  { heading: /^Predict first$/, classes: 'callout predict' },
  { heading: /^Raft on one sheet$/, classes: 'callout sheet' },
  { heading: /^Going further\b/, classes: 'callout further optional' },
  { heading: /^Extend it: /, classes: 'optional' },
  { heading: /^(If time allows|At home|Code annotation|At work)$/, classes: 'optional' },
] as const;

const HEADING = /^#{1,3} (.*?)(?: \{ #\S+ \})?$/;

/** Answers have a fold of their own, which serves all the sections of exercises above it. */
const ANSWERS = '<details class="folded">';

/** Titles for quotes that start with `[!NAME]`. */
const QUOTES: Readonly<Record<string, string>> = {
  WARNING: 'Warning',
  HELP: 'If a check fails',
  PREDICT: 'Predict, break, compare',
};

/** In a prediction, the answer follows this line. */
const ANSWER = /^> ---\n/m;

const NAMED_QUOTE = new RegExp(`^> \\[!(${Object.keys(QUOTES).join('|')})\\]\\n((?:>.*\\n?)+)`, 'gm');

/**
 * Turns sections with certain headings, and quotes that start with a mark like `[!WARNING]`, into callouts. A
 * section ends at the next heading above `####`, or at the exercises' answers. Optional ones are folded below their headings.
 * Help for failed checks (`[!HELP]`) is folded, too, and so is the answer below `---` in a `[!PREDICT]`.
 * @param texts a page's text, split at code and directives
 * @returns the same texts, with HTML around the callouts
 */
export function markCallouts(texts: readonly string[]): string[] {
  let closing: string[] = [];
  const marked = texts.map((text) =>
    text
      .split('\n')
      .flatMap((line) => {
        if (!HEADING.test(line) && line !== ANSWERS) return line;
        const section = sectionAt(line);
        const lines = [...closing, ...section.opening];
        closing = section.closing;
        return lines;
      })
      .join('\n')
      .replace(NAMED_QUOTE, (_, name: string, quoted: string) => quoteHtml(name, quoted)),
  );
  if (closing.length > 0) marked.push([marked.pop(), '', ...closing].join('\n'));
  return marked;
}

/** The lines that open and close the section that begins with this line. */
function sectionAt(line: string): { opening: string[]; closing: string[] } {
  const classes = classesOf(line);
  if (!classes) return { opening: [line], closing: [] };
  const opening = [`<section class="${classes}">`, '', line];
  const closing = ['</section>', ''];
  if (!opensOptionalSection(line)) return { opening, closing };
  return {
    opening: [...opening, '', '<details>', '<summary>Read more</summary>', ''],
    closing: ['</details>', ...closing],
  };
}

function classesOf(line: string): string | undefined {
  const title = HEADING.exec(line)?.[1] ?? '';
  return SECTIONS.find(({ heading }) => heading.test(title))?.classes;
}

/** Turns quotes that start with `[!NAME]` into common Markdown, for the terminal. */
export function titleQuotes(text: string): string {
  return text.replace(
    NAMED_QUOTE,
    (_, name: string, quoted: string) => `> **${QUOTES[name]}**\n>\n${quoted}`,
  );
}

/** Like `titleQuotes`, but folds help and answers, for renderers that can. */
export function foldQuotes(text: string): string {
  return text.replace(NAMED_QUOTE, (_, name: string, quoted: string) => {
    if (name === 'HELP') return quoteHtml(name, quoted);
    const [question = '', answer] = quoted.split(ANSWER);
    const more = answer === undefined ? '' : `\n${measuredHtml(withoutMarks(answer))}`;
    return `> **${QUOTES[name]}**\n>\n${question}${more}`;
  });
}

/** Whether this line is the heading of a section that readers can skip. */
export function opensOptionalSection(line: string): boolean {
  return classesOf(line)?.includes('optional') ?? false;
}

/** The text without its folded parts. */
export function withoutFolded(text: string): string {
  return text.replace(NAMED_QUOTE, (quote, name: string) => {
    return name === 'HELP' ? '' : quote.split(ANSWER)[0]!;
  });
}

function quoteHtml(name: string, quoted: string): string {
  const title = QUOTES[name]!;
  const [text = '', answer] = quoted.split(ANSWER).map(withoutMarks);
  if (name === 'HELP') return folded('help', title, text);
  const more = answer === undefined ? '' : `${measuredHtml(answer)}\n`;
  return `<aside class="callout ${name.toLowerCase()}">\n<p class="callout-title">${title}</p>\n\n${text}\n\n${more}</aside>\n`;
}

function measuredHtml(answer: string): string {
  return folded('measured', 'What we measured', answer);
}

function folded(kind: string, title: string, text: string): string {
  return `<details class="${kind}">\n<summary>${title}</summary>\n\n${text}\n\n</details>\n`;
}

function withoutMarks(quoted: string): string {
  return quoted.replace(/^> ?/gm, '').trim();
}
