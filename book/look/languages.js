// Tabs for TypeScript and Python. There's one choice for the whole book. It's stored in <html data-language>,
// and dsc.css shows the matching pane. Without JavaScript, and on paper, both panes are visible. The names in the
// text follow that choice, too.
(() => {
  const KEY = 'dsc-language';
  const root = document.documentElement;
  const groups = [...document.querySelectorAll('.languages')];
  const names = [...document.querySelectorAll('[data-python] > code')].map((code) => ({
    code,
    typescript: code.textContent,
    python: code.parentElement?.dataset.python ?? '',
  }));
  const tabs = groups.flatMap(addTabs);
  show(root.dataset.language);
  showTarget();

  // A link within the page, such as "Python Version" in the contents, is the reader's choice, too.
  window.addEventListener('hashchange', () => {
    showTarget();
    if (target()?.closest('.language-pane')) remember();
  });
  // Follows a choice that was made in another window.
  window.addEventListener('storage', ({ key, newValue }) => {
    if (key === KEY && newValue) show(newValue);
  });

  /**
   * @param {Element} group panes with the same code in each language
   * @param {number} number the group's position on this page
   * @returns its tabs
   */
  function addTabs(group, number) {
    const list = document.createElement('div');
    list.className = 'language-tabs';
    list.setAttribute('role', 'tablist');
    list.setAttribute('aria-label', 'Programming language');
    /** @type {NodeListOf<HTMLElement>} */
    const panes = group.querySelectorAll(':scope > .language-pane');
    const own = [...panes].map((pane) => {
      const { language = '', name = '' } = pane.dataset;
      const tab = document.createElement('button');
      tab.type = 'button';
      tab.textContent = name;
      tab.id = `language-tab-${number}-${language}`;
      tab.dataset.language = language;
      tab.setAttribute('role', 'tab');
      pane.id = `language-pane-${number}-${language}`;
      pane.setAttribute('role', 'tabpanel');
      pane.setAttribute('aria-labelledby', tab.id);
      tab.setAttribute('aria-controls', pane.id);
      tab.addEventListener('click', () => choose(tab));
      return tab;
    });
    list.append(...own);
    list.addEventListener('keydown', (event) => moveOn(event, own));
    group.prepend(list);
    return own;
  }

  /**
   * Lets the arrow keys move between tabs, as in any list of tabs.
   * @param {KeyboardEvent} event
   * @param {HTMLElement[]} own tabs of the group
   */
  function moveOn(event, own) {
    const at = own.indexOf(/** @type {HTMLElement} */ (event.target));
    const places = new Map([
      ['ArrowLeft', at - 1],
      ['ArrowRight', at + 1],
      ['Home', 0],
      ['End', own.length - 1],
    ]);
    const to = places.get(event.key);
    const tab = to === undefined ? undefined : own.at(to % own.length);
    if (!tab) return;
    event.preventDefault();
    choose(tab);
    tab.focus();
  }

  /**
   * Shows a language. The tab stays under the pointer, even though the panes above it change height.
   * @param {HTMLElement} tab
   */
  function choose(tab) {
    const before = tab.getBoundingClientRect().top;
    const { language = '' } = tab.dataset;
    show(language);
    window.scrollBy(0, tab.getBoundingClientRect().top - before);
    remember();
  }

  /** Keeps the language that's shown for the whole book. */
  function remember() {
    const { language = '' } = root.dataset;
    // After a reload, a language in the page's address would undo this choice.
    const address = new URL(location.href);
    address.searchParams.delete('lang');
    if (target()?.closest('.language-pane')) address.hash = '';
    history.replaceState(history.state, '', address);
    try {
      localStorage.setItem(KEY, language);
    } catch {
      // Can't be saved: cookies are off, or the book is a local file.
    }
  }

  /** @param {string | undefined} language */
  function show(language) {
    root.dataset.language = language;
    for (const { code, typescript, python } of names) {
      const name = language === 'python' ? python : typescript;
      // A name that's already right keeps the search's highlighting.
      if (code.textContent !== name) code.textContent = name;
    }
    for (const tab of tabs) {
      const chosen = tab.dataset.language === language;
      tab.setAttribute('aria-selected', String(chosen));
      tab.tabIndex = chosen ? 0 : -1;
    }
  }

  /** What the page's address points to. */
  function target() {
    // What follows an "&" is for clusters.js.
    const [id = ''] = location.hash.slice(1).split('&');
    return document.getElementById(decodeURIComponent(id));
  }

  /** If that's in a hidden pane, shows that pane. A search result leads to the same code in the reader's language. */
  function showTarget() {
    /** @type {HTMLElement | null | undefined} */
    const pane = target()?.closest('.language-pane');
    if (!pane || pane.dataset.language === root.dataset.language) return;
    if (!new URLSearchParams(location.search).has('highlight')) show(pane.dataset.language);
    pane.parentElement?.scrollIntoView();
  }
})();
