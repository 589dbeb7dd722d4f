// An optional section starts folded (src/book/pages/callouts.ts). A link to it, or to anything in it, opens it.
(() => {
  /** @param {string} hash the end of an address */
  function open(hash) {
    // What follows an "&" is for clusters.js.
    const [id = ''] = hash.slice(1).split('&');
    const section = document.getElementById(id)?.closest('.optional');
    section?.querySelector('details')?.setAttribute('open', '');
  }

  open(location.hash);
  window.addEventListener('hashchange', () => open(location.hash));
  // The address doesn't change if the reader folds a section, and follows the same link again.
  document.addEventListener('click', ({ target }) => {
    const link = /** @type {Element} */ (target).closest('a');
    if (link?.pathname === location.pathname) open(link.hash);
  });
})();
