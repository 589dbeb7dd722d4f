// Brings clusters to life (src/book/clusters). What they need is loaded only when one of them is near the view.
(() => {
  /** @type {NodeListOf<HTMLElement>} */
  const figures = document.querySelectorAll('figure.cluster');
  const folder = `${path_to_root}assets/clusters/`;
  /** How far below the view loading begins. */
  const NEAR = '1000px';

  /** A moment that someone has shared (src/web/player/shared-moment.ts). Links to headings don't have an "&". */
  const [, shared, id = ''] = /^#((cluster-[\w-]+)&.*)$/.exec(location.hash) ?? [];
  const sharedFigure = document.getElementById(id);

  /** @type {Map<string, Promise<void>>} */
  const loaded = new Map();

  /** @param {string} file */
  function load(file) {
    let loading = loaded.get(file);
    if (loading) return loading;
    loading = new Promise((resolve, reject) => {
      const isStyle = file.endsWith('.css');
      const made = document.createElement(isStyle ? 'link' : 'script');
      Object.assign(made, isStyle ? { rel: 'stylesheet', href: folder + file } : { src: folder + file });
      made.onload = () => resolve();
      made.onerror = () => reject(new Error(`${file} was not loaded, so the cluster stays a picture.`));
      document.head.append(made);
    });
    loaded.set(file, loading);
    return loading;
  }

  /** @param {HTMLElement} figure */
  async function bringToLife(figure) {
    const { session, incident } = figure.dataset;
    const script = incident ? `incident-${incident}.js` : `session-${session}.js`;
    try {
      await Promise.all(['figure.css', 'figure.js', script].map(load));
      const moment = figure === sharedFigure ? shared : undefined;
      const program = /** @type {NonNullable<(typeof dscPrograms)[string]>} */ (
        dscPrograms[incident ?? session ?? '']
      );
      const isThere = await dscClusters.bringToLife(figure, program, moment);
      if (!isThere) figure.before(apology());
      if (moment) (isThere ? figure : figure.previousElementSibling)?.scrollIntoView();
    } catch (error) {
      // The figure stays a picture, which has no question.
      figure.querySelector('figcaption details')?.setAttribute('open', '');
      throw error;
    } finally {
      figure.classList.remove('coming');
    }
  }

  /**
   * A caption answers its figure's question, so it stays folded until the figure has run, or the reader opens it.
   * @param {HTMLElement} figure
   */
  function foldCaption(figure) {
    const caption = figure.querySelector('figcaption');
    if (!caption) return;
    const details = document.createElement('details');
    details.innerHTML = '<summary>What happens</summary><div></div>';
    details.lastElementChild?.append(...caption.childNodes);
    caption.append(details);
  }

  /** For a link that's damaged, or older than a change in the course. */
  function apology() {
    const note = document.createElement('aside');
    note.className = 'callout further';
    note.setAttribute('role', 'status');
    note.innerHTML = `<p class="callout-title">That moment is gone</p>
      <p>The link that you followed leads to a moment in a cluster's run. The course has changed since then, or a part of
      the link is missing. So here's the page as usual.</p>`;
    return note;
  }

  const observer = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        if (!isIntersecting) continue;
        observer.unobserve(target);
        void bringToLife(/** @type {HTMLElement} */ (target));
      }
    },
    { rootMargin: NEAR },
  );
  for (const figure of figures) {
    figure.classList.add('coming');
    foldCaption(figure);
    observer.observe(figure);
  }
  if (sharedFigure) sharedFigure.scrollIntoView();
  else if (shared) document.querySelector('main')?.prepend(apology());
  // The same page can get another link.
  window.addEventListener('hashchange', () => {
    if (/^#cluster-.*&/.test(location.hash)) location.reload();
  });
})();
