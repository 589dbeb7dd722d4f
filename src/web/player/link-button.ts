import { button } from '../widgets/dom.ts';
import type { News } from './news.ts';

/** How long the button says that the link was copied, ms. */
const PRAISE_MS = 2_000;

/**
 * Copies a link to the moment that the figure shows, and puts it into the address bar.
 * @param makeLink the part of the link after the `#`
 */
export function linkButton(makeLink: () => Promise<string>, news: News): HTMLButtonElement {
  const copy = async () => {
    history.replaceState(null, '', `#${await makeLink()}`);
    try {
      await navigator.clipboard.writeText(location.href);
      news.tell('The link to this moment was copied');
      made.textContent = 'Copied';
      setTimeout(() => (made.textContent = 'Copy link'), PRAISE_MS);
    } catch {
      news.refuse("Your browser didn't copy the link. You can copy it from the address bar.");
    }
  };
  const made = button('Copy link', () => void copy());
  return made;
}
