import type { Page } from 'playwright-core';

/**
 * Does to a page what Chrome's translation does, without changing a word: from now on, each text node that may be
 * translated is replaced with a `<font>`.
 */
export function translate(page: Page): Promise<void> {
  return page.evaluate(() => {
    const replaceIn = (node: Node): void => {
      for (const child of [...node.childNodes]) replaceIn(child);
      if (!(node instanceof Text) || !/[a-z]{2}/i.test(node.data)) return;
      if (!node.parentElement?.translate || node.parentElement.closest('font, script, style')) return;
      node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
    };
    replaceIn(document.body);
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes) addedNodes.forEach(replaceIn);
    }).observe(document.body, { childList: true, subtree: true });
  });
}
