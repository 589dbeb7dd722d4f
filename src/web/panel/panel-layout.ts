/** How the panel shares the window with mdBook's text and table of contents. */

/** Whether the reader wants the panel open, and whether the table of contents has given way to it. */
type Setting = 'dsc-panel-open' | 'dsc-contents-gave-way';

/** The panel fits beside the text. Otherwise, it covers it. */
export const wide = window.matchMedia('(min-width: 1280px)');
/** The table of contents fits beside the panel and the text at its full width. */
const roomForAll = window.matchMedia('(min-width: 1780px)');

for (const query of [wide, roomForAll]) query.addEventListener('change', fitContents);

/** Makes room for the panel, or gives that room back. */
export function makeRoom(isOpen: boolean): void {
  // The text wraps differently beside the panel, and browsers don't keep the reader's place then.
  const blocks = [...document.querySelectorAll('main > *')];
  const place = blocks.find((block) => block.getBoundingClientRect().top > 0);
  const top = place?.getBoundingClientRect().top ?? 0;
  document.documentElement.classList.toggle('ui-open', isOpen);
  fitContents();
  if (place && scrollY > 0) scrollBy(0, place.getBoundingClientRect().top - top);
}

/** The table of contents gives way before the text does, but only once. If readers open it again, it stays. */
function fitContents(): void {
  const isTight = document.documentElement.classList.contains('ui-open') && !roomForAll.matches;
  if (!wide.matches || isTight === (remembered('dsc-contents-gave-way') ?? false)) return;
  showContents(!isTight);
  remember(isTight, 'dsc-contents-gave-way');
}

/** Uses mdBook's own switch, which it remembers, so that the next page doesn't begin with the wrong layout. */
function showContents(isVisible: boolean): void {
  if (document.documentElement.classList.contains('sidebar-visible') === isVisible) return;
  document.querySelector<HTMLElement>('#mdbook-sidebar-toggle')?.click();
}

/** The first page has a cluster of its own, and two buttons that say "Kill the leader" would be confusing. */
export function opensByItself(): boolean {
  const isFirstPage = document.querySelector('#landing') !== null;
  return wide.matches && !isFirstPage && remembered('dsc-panel-open') !== false;
}

/** Saves the reader's choice for the next page. */
export function remember(isSet: boolean, setting: Setting = 'dsc-panel-open'): void {
  try {
    localStorage.setItem(setting, isSet ? 'yes' : 'no');
  } catch {
    // Cookies are disabled, so the choice isn't saved.
  }
}

/** @returns undefined if the reader hasn't chosen yet */
function remembered(setting: Setting): boolean | undefined {
  try {
    const kept = localStorage.getItem(setting);
    return kept === null ? undefined : kept === 'yes';
  } catch {
    // Cookies are disabled.
    return undefined;
  }
}
