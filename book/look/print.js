// On paper, each chapter has its answers at its end, and the whole book (print.html) has a title page with the contents.
(() => {
  const openings = [...document.querySelectorAll('main .opening')];
  const main = document.querySelector('main');
  if (!main) return;

  /**
   * @param {string} tag
   * @param {string} html
   * @param {string} [className]
   */
  const make = (tag, html, className = '') => {
    const made = document.createElement(tag);
    made.innerHTML = html;
    made.className = className;
    return made;
  };

  const entries = openings.map((opening) => {
    const title = opening.querySelector('h1');
    const number = opening.querySelector('.number')?.textContent ?? '';
    return `<li><a href="#${title?.id}">${number} ${title?.textContent}</a></li>`;
  });
  const cover = document.querySelector('.cover')?.outerHTML ?? '';
  const language = document.documentElement.dataset.language === 'python' ? 'Python' : 'TypeScript';
  const title = `${cover}<h1>Distributed Systems Course</h1>
    <p>With code in ${language}. To print the other language, choose it in a chapter first.</p>
    <ol>${entries.join('')}</ol>`;
  if (openings.length > 1) main.prepend(make('section', title, 'title-page'));

  for (const [index, before] of openings.entries()) {
    const next = openings[index + 1];
    const answers = [...document.querySelectorAll('form.quiz [data-right="true"]')]
      .filter((answer) => isBetween(answer, before, next))
      .map(({ innerHTML }) => `<li>${innerHTML}</li>`);
    if (answers.length === 0) continue;
    const notes = [...document.querySelectorAll('ol.annotation details > p')]
      .filter((note) => isBetween(note, before, next))
      .map(({ innerHTML }) => `<li>${innerHTML}</li>`);
    const html = `<h2>Answers</h2><h3>Code annotation</h3><ol>${notes.join('')}</ol><h3>Quiz</h3><ol>${answers.join('')}</ol>`;
    const end = [...document.querySelectorAll('.onward')].find((nav) => isBetween(nav, before, next));
    end?.before(make('section', html, 'answers'));
  }

  /**
   * @param {Element} element
   * @param {Element | undefined} from
   * @param {Element | undefined} to
   */
  function isBetween(element, from, to) {
    const follows = from && from.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING;
    return Boolean(
      follows && (!to || element.compareDocumentPosition(to) & Node.DOCUMENT_POSITION_FOLLOWING),
    );
  }
})();
