type Attribute = string | number | boolean | null | undefined | ((event: never) => void);
type Child = Node | string | null | undefined;

/**
 * Creates an element with attributes and children. Text is never treated as HTML, so output from nodes is
 * safe. Attributes that start with "on" are listeners. Attributes that are undefined, null, or false are left
 * out.
 */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Record<string, Attribute> = {},
  ...children: Child[]
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === null || value === false) continue;
    if (typeof value === 'function') made.addEventListener(name.slice(2), value as EventListener);
    else made.setAttribute(name, value === true ? '' : String(value));
  }
  made.append(...children.filter((child) => child !== undefined && child !== null));
  return made;
}

/** Creates an SVG element. */
export function shape<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Record<string, string | number>,
): SVGElementTagNameMap[Tag] {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  return made;
}

/**
 * Finds an element that our own markup always has.
 * @throws Error if it isn't there
 */
export function partOf<Part extends Element = HTMLElement>(parent: Element, selector: string): Part {
  const found = parent.querySelector<Part>(selector);
  if (!found) throw new Error(`There's no ${selector} in this ${parent.localName}.`);
  return found;
}

export function button(label: string, onclick: () => void, attributes: Record<string, Attribute> = {}) {
  return element('button', { type: 'button', onclick, ...attributes }, label);
}

/** Changes the text only if it's different, so that a screen reader and the focus aren't disturbed. */
export function write(target: Element, text: string): void {
  if (target.textContent !== text) target.textContent = text;
}

const writtenHtml = new WeakMap<Element, string>();

/** The same for our own markup, in which text from nodes is escaped. */
export function writeHtml(target: Element, html: string): void {
  if (writtenHtml.get(target) === html) return;
  writtenHtml.set(target, html);
  target.innerHTML = html;
}

/** Shows only some of the buttons in a card. If that hides the focused one, the focus moves to the first one that's left. */
export function showButtons(card: Element, isPossible: (each: HTMLButtonElement) => boolean): void {
  const buttons = [...card.querySelectorAll('button')];
  // A browser can take the focus away as soon as its button is hidden.
  const focused = buttons.find((each) => each === document.activeElement);
  for (const each of buttons) each.hidden = !isPossible(each);
  if (focused?.hidden) buttons.find((each) => !each.hidden)?.focus();
}

/**
 * Gives `parent` a child for each item, and reuses the children that it already has.
 * @param update called for each child, new or reused
 */
export function keyed<Item, Made extends HTMLElement>(
  parent: Element,
  items: readonly Item[],
  keyOf: (item: Item) => string | number | undefined,
  make: (item: Item) => Made,
  update?: (child: Made, item: Item) => void,
): void {
  // Several items can have the same key.
  const present = Map.groupBy([...parent.children] as Made[], (child) => child.dataset.key);
  let before: Made | undefined;
  for (const item of items) {
    const key = String(keyOf(item));
    const child = present.get(key)?.shift() ?? make(item);
    child.dataset.key = key;
    const place = before ? before.nextSibling : parent.firstChild;
    if (child !== place) parent.insertBefore(child, place);
    update?.(child, item);
    before = child;
  }
  for (const gone of [...present.values()].flat()) gone.remove();
}
