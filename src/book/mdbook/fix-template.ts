import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Fixes for invalid HTML in mdBook 0.5's page template, and for themes that look like two others in this book. We don't
 * replace the whole template, because ours would miss mdBook's later changes.
 */
const FIXES: readonly [RegExp, string][] = [
  [/(<iframe class="sidebar-iframe-outer")(?! title)/g, '$1 title="Table of contents"'],
  [/(<a rel="[^"]*?) ?prefetch/g, '$1'],
  [/<li role="none"><button [^>]*id="mdbook-theme-(rust|coal|ayu)".*<\/li>/g, ''],
];

/** @param folder the rendered pages */
export async function fixTemplate(folder: string): Promise<void> {
  const names = await readdir(folder, { recursive: true });
  const pages = names.filter((name) => name.endsWith('.html')).map((name) => join(folder, name));
  await Promise.all(
    pages.map(async (page) => {
      const html = await readFile(page, 'utf8');
      const fixed = FIXES.reduce((text, [wrong, right]) => text.replace(wrong, right), html);
      if (fixed !== html) await writeFile(page, fixed);
    }),
  );
  await linkFonts(join(folder, 'fonts'));
}

/** mdBook adds a hash to each font's name. On Windows, it then fails to put those names into the style sheet. */
async function linkFonts(folder: string): Promise<void> {
  const names = await readdir(folder);
  const hashed = (name: string) => names.find((each) => each.replace(/-[0-9a-f]{8}\./, '.') === name) ?? name;
  for (const sheet of names.filter((name) => name.endsWith('.css')).map((name) => join(folder, name))) {
    await writeFile(sheet, (await readFile(sheet, 'utf8')).replace(/[\w-]+\.woff2/g, hashed));
  }
}
