/**
 * An empty element for Preact to fill. A browser that translates it would replace its text nodes, and Preact would go on
 * updating the old ones.
 */
export function newRoot(className = ''): HTMLElement {
  return Object.assign(document.createElement('div'), { className, translate: false });
}
