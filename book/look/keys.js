// mdBook turns the page, or opens its help or its search, whatever has the focus. This leaves a key to what needs it.
(() => {
  const SHORTCUTS = ['ArrowLeft', 'ArrowRight', '?', 's', '/'];
  const OWN_KEYS = 'input, textarea, select, form, figure, [role=tablist], [role=region], #live-panel';
  document.body.addEventListener('keydown', (event) => {
    const focused = /** @type {Element} */ (event.target);
    if (SHORTCUTS.includes(event.key) && focused.closest(OWN_KEYS)) event.stopPropagation();
  });
})();
