// Explains the first answer that the reader confirms, and saves it. Without JavaScript, a click shows the answers.
(() => {
  for (const form of document.querySelectorAll('form.quiz')) {
    /** @type {HTMLFieldSetElement[]} */
    const questions = Array.from(form.querySelectorAll('fieldset[data-question]'));
    const score = document.createElement('p');
    score.className = 'quiz-score';
    score.setAttribute('role', 'status');
    const again = document.createElement('button');
    again.type = 'button';
    again.textContent = 'Try again';
    again.addEventListener('click', () => {
      for (const question of questions) forget(question);
      count();
      form.querySelector('input')?.focus();
    });
    form.append(score, again);
    form.addEventListener('submit', (event) => event.preventDefault());
    for (const question of questions) {
      answerOf(question).hidden = true;
      onConfirm(question, (letter) => {
        mark(question, letter);
        write(question, letter);
        count();
      });
      const kept = read(question);
      if (kept) mark(question, kept);
    }
    count();

    function count() {
      const answered = questions.filter(({ dataset }) => dataset.answer).length;
      const right = questions.filter(({ dataset }) => dataset.answer === 'right').length;
      const left = questions.length - answered;
      score.textContent =
        answered === 0 ? '' : `${right} of ${answered} right${left > 0 ? `, ${left} to go` : ''}.`;
      again.hidden = answered === 0;
    }
  }

  /**
   * A click confirms an option, and so do Enter and the space bar. The arrow keys only move between options.
   * @param {HTMLFieldSetElement} question
   * @param {(letter: string) => void} confirm
   */
  function onConfirm(question, confirm) {
    const how = document.createElement('p');
    how.className = 'quiz-keys';
    how.textContent = 'Press Enter to answer.';
    answerOf(question).before(how);
    // Browsers report an arrow key as a click, too.
    let isMoving = false;
    question.addEventListener('pointerdown', () => {
      isMoving = false;
    });
    for (const radio of question.querySelectorAll('input')) {
      radio.addEventListener('keydown', ({ key }) => {
        isMoving = key.startsWith('Arrow');
        if (key === 'Enter' || key === ' ') confirm(radio.value);
      });
      radio.addEventListener('click', () => isMoving || confirm(radio.value));
    }
  }

  /**
   * The explanations, folded up until a choice is made.
   * @param {HTMLFieldSetElement} question
   * @returns {HTMLDetailsElement}
   */
  function answerOf(question) {
    return /** @type {HTMLDetailsElement} */ (question.querySelector('details.answer'));
  }

  /**
   * @param {HTMLFieldSetElement} question
   * @param {string} letter of the choice
   */
  function mark(question, letter) {
    const answer = answerOf(question);
    /** @param {string} option */
    const isRight = (option) => answer.querySelector(`[data-option="${option}"][data-right=true]`) !== null;
    question.dataset.answer = isRight(letter) ? 'right' : 'wrong';
    for (const label of question.querySelectorAll('label')) {
      const radio = /** @type {HTMLInputElement} */ (label.querySelector('input'));
      radio.checked = radio.value === letter;
      radio.disabled = !radio.checked;
      label.dataset.mark = isRight(radio.value) ? 'right' : radio.checked ? 'wrong' : '';
    }
    answer.hidden = false;
    answer.open = true;
  }

  /** @param {HTMLFieldSetElement} question */
  function forget(question) {
    delete question.dataset.answer;
    for (const label of question.querySelectorAll('label')) delete label.dataset.mark;
    for (const radio of question.querySelectorAll('input'))
      Object.assign(radio, { checked: false, disabled: false });
    const answer = answerOf(question);
    answer.open = false;
    answer.hidden = true;
    write(question, null);
  }

  /** @param {HTMLFieldSetElement} question */
  function read({ dataset }) {
    try {
      return localStorage.getItem(`dsc-quiz:${dataset.question}`);
    } catch {
      return null;
    }
  }

  /**
   * @param {HTMLFieldSetElement} question
   * @param {string | null} letter null forgets the choice
   */
  function write({ dataset }, letter) {
    try {
      if (letter === null) localStorage.removeItem(`dsc-quiz:${dataset.question}`);
      else localStorage.setItem(`dsc-quiz:${dataset.question}`, letter);
    } catch {
      // Can't be saved: cookies are off, or the book is a local file.
    }
  }
})();
