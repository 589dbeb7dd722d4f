// Mermaid draws each diagram once, in placeholder colors that are then replaced with CSS variables (dsc.css).
// That way, a drawing follows the theme without being drawn again, and prints in light colors.
(() => {
  const figures = [...document.querySelectorAll('figure.diagram')];
  if (figures.length === 0) return;
  const PLACEHOLDERS = {
    surface: '#010203',
    node: '#010205',
    text: '#010207',
    border: '#010209',
    line: '#01020b',
    note: '#01020d',
    group: '#01020f',
  };
  const { surface, node, text, border, line, note, group } = PLACEHOLDERS;
  const themeVariables = {
    darkMode: false,
    useGradient: false,
    dropShadow: 'none',
    background: surface,
    primaryColor: node,
    primaryTextColor: text,
    primaryBorderColor: border,
    secondaryColor: group,
    secondaryTextColor: text,
    secondaryBorderColor: border,
    tertiaryColor: group,
    tertiaryTextColor: text,
    tertiaryBorderColor: border,
    lineColor: line,
    arrowheadColor: line,
    textColor: text,
    titleColor: text,
    mainBkg: node,
    nodeBkg: node,
    nodeBorder: border,
    nodeTextColor: text,
    clusterBkg: group,
    clusterBorder: border,
    edgeLabelBackground: surface,
    defaultLinkColor: line,
    actorBkg: node,
    actorBorder: border,
    actorTextColor: text,
    actorLineColor: line,
    signalColor: line,
    signalTextColor: text,
    labelBoxBkgColor: group,
    labelBoxBorderColor: border,
    labelTextColor: text,
    loopTextColor: text,
    noteBkgColor: note,
    noteTextColor: text,
    noteBorderColor: border,
    activationBkgColor: group,
    activationBorderColor: border,
    sequenceNumberColor: surface,
    stateBkg: node,
    stateBorder: border,
    stateLabelColor: text,
    transitionColor: line,
    transitionLabelColor: text,
    labelBackgroundColor: surface,
    compositeBackground: group,
    compositeTitleBackground: group,
    compositeBorder: border,
    altBackground: group,
    innerEndBackground: line,
    specialStateColor: line,
    errorBkgColor: note,
    errorTextColor: text,
    classText: text,
    fontFamily: 'inherit',
    xyChart: {
      backgroundColor: 'transparent',
      plotColorPalette: `${text}, ${border}`,
      xAxisLabelColor: text,
      xAxisTitleColor: text,
      xAxisTickColor: line,
      xAxisLineColor: line,
      yAxisLabelColor: text,
      yAxisTitleColor: text,
      yAxisTickColor: line,
      yAxisLineColor: line,
    },
  };

  /** How far from the view a diagram has to be for Mermaid to be loaded. It's most of a chapter's download. */
  const NEAR = '1500px';

  /** @type {Promise<void> | undefined} */
  let drawn;
  const draw = () => (drawn ??= drawAll());

  const observer = new IntersectionObserver(
    (entries) => entries.some(({ isIntersecting }) => isIntersecting) && draw(),
    { rootMargin: NEAR },
  );
  for (const figure of figures) observer.observe(figure);

  // Printing waits for every diagram, also on print.html, which prints 100 ms after it has loaded.
  const print = window.print.bind(window);
  window.print = () => draw().finally(print);
  window.addEventListener('keydown', (event) => {
    if (event.key !== 'p' || !(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey) return;
    event.preventDefault();
    window.print();
  });
  // A browser's menu can't be made to wait. Until they're drawn, diagrams are printed in words.
  window.addEventListener('beforeprint', draw);

  async function drawAll() {
    const { table, mermaid } = await openTable();
    mermaid.initialize({
      startOnLoad: false,
      theme: 'base',
      themeVariables,
      look: 'classic',
      htmlLabels: false,
      deterministicIds: true,
      securityLevel: 'strict',
      flowchart: { htmlLabels: false },
      state: { nodeSpacing: 90 },
      // Narrow enough for a phone.
      xyChart: { width: 340, height: 280 },
      // Narrow enough for five participants on a page.
      sequence: { width: 100, actorMargin: 30 },
    });
    /** @type {(() => void)[]} */
    const insertions = [];
    for (const [number, figure] of figures.entries()) {
      const source = figure.querySelector('.diagram-source');
      if (!source) continue;
      const { svg } = await mermaid.render(`diagram-${number}`, source.textContent);
      const drawing = table.ownerDocument.createElement('div');
      drawing.className = 'drawing';
      drawing.innerHTML = withVariables(svg);
      table.append(drawing);
      for (const picture of drawing.querySelectorAll('svg')) {
        cutOffGap(picture);
        keepReadable(picture);
      }
      for (const state of drawing.querySelectorAll('.statediagram-state')) center(state);
      for (const group of drawing.querySelectorAll('.cluster')) moveTitle(group);
      for (const name of drawing.querySelectorAll('text.actor')) showRole(name);
      insertions.push(() => {
        figure.prepend(drawing);
        fold(figure, source);
      });
    }
    // All at once, because each drawing has styles of its own, which the browser applies to the whole page.
    for (const insert of insertions) insert();
    document.querySelector('.drawing-table')?.remove();
    document.documentElement.dataset.diagrams = 'drawn';
  }

  /**
   * Prepares a place to draw in, with Mermaid and the page's styles. Mermaid measures hundreds of texts, and each time, the
   * browser updates the styles of the whole document. On the page with the whole book (print.html), that took half a
   * minute, so there, the place is in a small document of its own.
   */
  async function openTable() {
    const isWholeBook = document.querySelectorAll('main .opening').length > 1;
    const script = `${path_to_root}assets/mermaid.tiny.js`;
    const table = await (isWholeBook ? openFrame(script) : openPlace(script));
    const { mermaid } = /** @type {Window} */ (table.ownerDocument.defaultView);
    if (!mermaid) throw new Error('Mermaid was not loaded, so the diagrams are shown as text.');
    await table.ownerDocument.fonts.ready;
    return { table, mermaid };
  }

  /**
   * @param {string} src
   * @returns {Promise<HTMLElement>} an invisible place in this page
   */
  async function openPlace(src) {
    const place = document.createElement('div');
    place.className = 'drawing-table';
    const script = document.createElement('script');
    script.src = src;
    const loaded = new Promise((resolve) => {
      script.onload = script.onerror = resolve;
    });
    document.body.append(place, script);
    await loaded;
    return place;
  }

  /**
   * @param {string} src
   * @returns {Promise<HTMLElement>} the body of an invisible frame
   */
  async function openFrame(src) {
    const frame = document.createElement('iframe');
    frame.className = 'drawing-table';
    const styles = [...document.querySelectorAll('link[rel=stylesheet]')].map(({ outerHTML }) => outerHTML);
    // The browser loads only fonts that a text needs.
    const texts = '<p>text <b>text</b> <code>text</code></p>';
    frame.srcdoc = `<!doctype html>${styles.join('')}<script src="${src}"></script>${texts}`;
    const loaded = new Promise((resolve) => frame.addEventListener('load', resolve));
    document.body.append(frame);
    await loaded;
    return /** @type {Document} */ (frame.contentDocument).body;
  }

  /**
   * `#010203` and `rgb(1, 2, 3)` both become `var(--diagram-surface)`.
   * @param {string} svg
   */
  function withVariables(svg) {
    return Object.entries(PLACEHOLDERS).reduce((text, [name, hex]) => {
      const [r, g, b] = [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16));
      const variable = `var(--diagram-${name})`;
      const faded = `color-mix(in srgb, ${variable} calc($1 * 100%), transparent)`;
      return text
        .replace(new RegExp(hex, 'gi'), variable)
        .replace(new RegExp(`rgb\\(${r}, ?${g}, ?${b}\\)`, 'g'), variable)
        .replace(new RegExp(`rgba\\(${r}, ?${g}, ?${b}, ?([\\d.]+)\\)`, 'g'), faded);
    }, svg);
  }

  /**
   * Folds what the diagram says in words, for readers who can't see the drawing or want to know more.
   * @param {Element} figure
   * @param {Element} source
   */
  function fold(figure, source) {
    const details = document.createElement('details');
    const summary = document.createElement('summary');
    summary.textContent = 'The diagram in words';
    details.append(
      summary,
      .../** @type {Iterable<Element>} */ (figure.querySelectorAll('.diagram-description')),
      source,
    );
    figure.append(details);
  }

  /**
   * Centers a state's name. Without HTML labels, Mermaid 12 puts it at the left edge of the box.
   * @param {Element} state
   */
  function center(state) {
    /** @type {SVGGraphicsElement | null} */
    const box = state.querySelector('rect.label-container');
    const text = state.querySelector('.label text');
    if (!box || !text) return;
    /** @param {Element} element */
    const middle = (element) => {
      const { left, width } = element.getBoundingClientRect();
      return left + width / 2;
    };
    const scale = box.getBoundingClientRect().width / box.getBBox().width;
    const off = middle(box) - middle(text);
    text.setAttribute('transform', `translate(${off / scale} 0)`);
  }

  /**
   * Moves a group's title to the left, because arrows often enter the group in the middle of its upper edge.
   * @param {Element} group
   */
  function moveTitle(group) {
    const box = group.querySelector('rect');
    const title = /** @type {SVGGraphicsElement | null} */ (group.querySelector('.cluster-label'));
    if (!box || !title) return;
    const { x, y } = title.getBBox();
    const edge = box.getBBox();
    title.setAttribute('transform', `translate(${edge.x + 8 - x} ${edge.y + 4 - y})`);
  }

  /**
   * Draws a participant called "node1, leader" as a leader.
   * @param {Element} name
   */
  function showRole(name) {
    const role = /, (leader|candidate|follower|dead)$/.exec(name.textContent ?? '')?.[1];
    if (role) name.parentElement?.classList.add(role);
  }

  /**
   * Cuts off the empty space below a state that has an arrow to itself. Mermaid leaves room for the arrow's invisible
   * helpers.
   * @param {SVGSVGElement} svg
   */
  function cutOffGap(svg) {
    const helpers = svg.querySelectorAll('.nodes > .edgeLabel');
    if (helpers.length === 0) return;
    for (const helper of helpers) helper.remove();
    const { y, height } = svg.getBBox();
    svg.viewBox.baseVal.height = y + height + 8;
  }

  /**
   * Lets a wide drawing scroll on a phone, because it would be unreadable if it shrank to fit.
   * @param {SVGSVGElement} svg
   */
  function keepReadable(svg) {
    svg.style.minWidth = `calc(${Math.round(svg.viewBox.baseVal.width)}px * var(--smallest-scale))`;
  }
})();
