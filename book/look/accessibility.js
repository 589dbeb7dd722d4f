// Makes everything that scrolls sideways reachable and scrollable by keyboard.
(() => {
  const scrollable = () => {
    /** @type {NodeListOf<HTMLElement>} */
    const boxes = document.querySelectorAll('pre > code, .table-wrapper, figure.diagram .drawing');
    for (const box of boxes) {
      if (box.scrollWidth > box.clientWidth) {
        box.tabIndex = 0;
        box.setAttribute('role', 'region');
        box.setAttribute('aria-label', 'Scrolls sideways');
      } else if (box.getAttribute('aria-label') === 'Scrolls sideways') {
        box.removeAttribute('tabindex');
        box.removeAttribute('role');
        box.removeAttribute('aria-label');
      }
    }
  };
  new ResizeObserver(scrollable).observe(document.body);
})();

// mdBook's button for the table of contents is a <label>. This makes it a button for keyboards and screen readers, too.
(() => {
  /** @type {HTMLLabelElement | null} */
  const toggle = document.querySelector('label#mdbook-sidebar-toggle');
  if (!toggle) return;
  toggle.setAttribute('role', 'button');
  toggle.tabIndex = 0;
  toggle.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    toggle.click();
  });
})();

// On a phone, the table of contents covers the text, so a link to a section closes it.
document.querySelector('#mdbook-sidebar')?.addEventListener('click', ({ target }) => {
  const isToSection = /** @type {Element} */ (target).closest('a[href^="#"]');
  /** @type {HTMLElement | null} */
  const toggle = document.querySelector('#mdbook-sidebar-toggle');
  if (isToSection && matchMedia('(max-width: 700px)').matches) toggle?.click();
});

// The first stop of the Tab key leads past the table of contents.
(() => {
  const main = document.querySelector('main');
  if (!main) return;
  main.id ||= 'text';
  main.tabIndex = -1;
  const link = document.createElement('a');
  link.className = 'skip-link';
  link.href = `#${main.id}`;
  link.textContent = 'Skip to the text';
  document.body.prepend(link);
})();

// A browser that translates the page leaves code and transcripts as they are.
for (const code of document.querySelectorAll('code')) code.translate = false;

// A line mustn't break at the hyphen in `session-1` or `--solution`. Longer words may have to break on a phone.
for (const code of document.querySelectorAll('main :not(pre) > code:not(:has(*))')) {
  code.innerHTML = code.innerHTML.replace(/\S*-\S*/g, (word) =>
    word.length <= 20 ? `<span class="hyphenated">${word}</span>` : word,
  );
}
