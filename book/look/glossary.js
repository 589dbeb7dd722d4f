// Search finds only headings, so it leads to the top of the glossary. This goes on to the entry.
(() => {
  const searched = new URLSearchParams(location.search).get('highlight');
  if (!searched || location.hash !== '#glossary') return;
  /** @param {string} text */
  const stemsOf = (text) => (text.toLowerCase().match(/\w+/g) ?? []).map((word) => elasticlunr.stemmer(word));
  const wanted = stemsOf(searched);
  /** As in the search, a word can be incomplete. @param {Element | null} element */
  const matches = (element) => {
    const stems = stemsOf(element?.textContent ?? '');
    return wanted.every((word) => stems.some((stem) => stem.startsWith(word)));
  };
  const terms = [...document.querySelectorAll('main dt')];
  const [shortest] = terms.filter(matches).sort((a, b) => a.textContent.length - b.textContent.length);
  const entry = shortest ?? terms.find((term) => matches(term.nextElementSibling));
  if (entry) location.replace(`#${entry.id}`);
})();
