/** The sections that are shown as callouts, by their headings. */
const SECTIONS = [
  { heading: /^Predict first$/, kind: 'predict' },
  { heading: /^Going further\b/, kind: 'further' },
  { heading: /^Raft on one sheet$/, kind: 'sheet' },
] as const;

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
 * section ends at the next heading. Help for failed checks (`[!HELP]`) is folded, and so is the answer below
 * `---` in a `[!PREDICT]`.
 * @param texts a page's text, split at code and directives
 * @returns the same texts, with HTML around the callouts
 */
export function markCallouts(texts: readonly string[]): string[] {
  let open = false;
  const marked = texts.map((text) =>
    text
      .split('\n')
      .flatMap((line) => {
        const heading = /^#{1,6} (.*?)(?: \{ #\S+ \})?$/.exec(line)?.[1];
        if (heading === undefined) return line;
        const before = open ? ['</section>', ''] : [];
        const kind = sectionKind(heading);
        open = kind !== undefined;
        return [...before, ...(kind ? [`<section class="callout ${kind}">`, ''] : []), line];
      })
      .join('\n')
      .replace(NAMED_QUOTE, (_, name: string, quoted: string) => quoteHtml(name, quoted)),
  );
  if (open) marked.push(`${marked.pop()}\n\n</section>\n`);
  return marked;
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

/** The kind of callout that a section with this heading becomes; undefined for a normal section. */
export function sectionKind(heading: string): (typeof SECTIONS)[number]['kind'] | undefined {
  return SECTIONS.find((section) => section.heading.test(heading))?.kind;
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
