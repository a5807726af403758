// What a student has done, as this browser remembers it.
(function () {
  'use strict';

  /** By lesson, the numbers of its solved exercises. */
  const SOLVED = 'anachron-solved';
  /** By page and task, a result with the link that shows it. */
  const RESULTS = 'anachron-results';
  /** A browser may refuse to remember anything; then results last as long as the page. */
  const unsaved = new Map();

  /**
   * @param {string} key
   * @return {?}
   */
  function read(key) {
    try {
      return unsaved.get(key) || Object(JSON.parse(localStorage.getItem(key) || '{}'));
    } catch (failure) {
      return {};
    }
  }

  /**
   * @param {string} key
   * @param {string} name
   * @param {*} value
   */
  function put(key, name, value) {
    const all = { ...read(key), [name]: value };
    try {
      localStorage.setItem(key, JSON.stringify(all));
    } catch (failure) {
      unsaved.set(key, all);
    }
  }

  /**
   * @param {string} lesson
   * @return {!Array<number>}
   */
  Anachron.solvedOf = function (lesson) {
    const numbers = read(SOLVED)[lesson];
    return Array.isArray(numbers) ? numbers : [];
  };

  /**
   * @param {string} lesson
   * @param {number} number
   * @param {string} title
   * @param {string} fragment restores the solution on this page
   */
  Anachron.keepSolution = function (lesson, number, title, fragment) {
    put(SOLVED, lesson, Array.from(new Set([...Anachron.solvedOf(lesson), number])));
    put(RESULTS, `${lesson} ${number}`, { title, text: 'solved', link: location.pathname.split('/').pop() + fragment });
  };

  /**
   * Only the first score counts, since the answers are known afterwards.
   *
   * @param {string} text
   */
  Anachron.keepScore = function (text) {
    const page = location.pathname.split('/').pop();
    if (!Anachron.resultOf(page)) {
      put(RESULTS, page, { title: document.title, text, link: '' });
    }
  };

  /**
   * @param {string} name the file of a lesson, or an exercise with its number
   * @return {({title: string, text: string, link: string}|undefined)}
   */
  Anachron.resultOf = function (name) {
    return read(RESULTS)[name];
  };

  /** @return {string} links to files are relative, since the lecturer's folder is elsewhere */
  Anachron.resultsText = function () {
    const results = read(RESULTS);
    const base = location.protocol === 'file:' ? '' : new URL('.', location.href).href;
    const withoutLink = Object.keys(read(SOLVED)).flatMap(lesson => Anachron.solvedOf(lesson).map(number => `${lesson} ${number}`))
      .filter(name => !results[name]).map(name => name + ': solved');
    return [...Object.values(results).map(({ title, text, link }) => `${title}: ${text}` + (link ? '\n' + base + link : '')), ...withoutLink]
      .join('\n') || 'No results yet.';
  };

  /** @param {!Event} event the click on a button */
  Anachron.copyResults = function (event) {
    const button = /** @type {!Element} */ (event.target);
    const text = document.createElement('pre');
    text.textContent = Anachron.resultsText();
    button.after(text);
    Anachron.copy(text, button);
    text.remove();
  };
}());
