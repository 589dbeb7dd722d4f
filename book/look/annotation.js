// Adds a box for the reader's notes under each question about a line of code. The notes stay in this browser.
(() => {
  /** @type {NodeListOf<HTMLElement>} */
  const items = document.querySelectorAll('ol.annotation > li');
  for (const item of items) {
    const key = `dsc-note:${item.dataset.note}`;
    const area = document.createElement('textarea');
    area.rows = 2;
    area.setAttribute('aria-label', 'Your annotation');
    area.placeholder = 'Your annotation';
    try {
      area.value = localStorage.getItem(key) ?? '';
      area.addEventListener('input', () => localStorage.setItem(key, area.value));
    } catch {
      // Can't be saved: cookies are off, or the book is a local file.
    }
    // A box would cut a long note off on paper, so print.css shows this copy.
    window.addEventListener('beforeprint', () => {
      item.dataset.text = area.value;
    });
    item.querySelector('details')?.before(area);
  }
})();
