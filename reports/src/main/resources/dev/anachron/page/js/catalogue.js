// The index and the catalogue of a site: search, and which exercises this reader has solved.
import { address } from './address.js';
import { copyResults, forgetAll, lessonOf, resultOf, solvedOf } from './progress.js';
import { beginningOf, searchWords } from './stems.js';

/** Labels the link of each lesson, and leads the main button to the one that is next. */
function tickLessons() {
  const lessons = Array.from(document.querySelectorAll('[data-score]'), link => {
    const name = link.getAttribute('href').split('#')[0];
    const { step, finished } = lessonOf(name);
    const score = resultOf(name)?.text;
    const begun = step > 0 && !finished;
    const done = finished || score !== undefined;
    link.textContent = (begun ? 'Continue' : done ? 'Again' : 'Begin') + (score ? ` (${score})` : '');
    return { link, begun, done };
  });
  const open = lessons.filter(one => !one.done);
  const next = open.find(one => one.begun) ?? open[0] ?? lessons[0];
  const verb = open.length === 0 ? 'All done. Repeat' : lessons.some(one => one.begun || one.done) ? 'Continue with' : 'Begin with';
  document.querySelectorAll('[data-onward]').forEach(main => {
    main.textContent = `${verb} lesson ${next.link.getAttribute('data-score')}`;
    main.setAttribute('href', next.link.getAttribute('href'));
  });
}

/** @param {!Element} box */
function offerResults(box) {
  box.hidden = false;
  box.querySelector('[data-results]').addEventListener('click', copyResults);
  box.querySelector('.reset button').addEventListener('click', () => {
    forgetAll();
    box.querySelector('.reset').removeAttribute('open');
    box.querySelector('summary').focus();
    ticks();
  });
}

function ticks() {
  tickLessons();
  document.querySelectorAll('[data-challenge]').forEach(link => {
    link.classList.toggle('solved', solvedOf(link.dataset.challenge).length > 0);
  });
  document.querySelectorAll('[data-exercises]').forEach(link => {
    const solved = solvedOf(link.dataset.exercises).length;
    link.plain = link.plain || link.textContent;
    link.textContent = link.plain + (solved > 0 ? ` (${solved} solved)` : '');
  });
}

/**
 * Each wanted word must begin a word of the text: "lock" and "locks" find "locked", but not
 * "clock".
 */
function matches(text, wanted) {
  return wanted.every(word => new RegExp(' ' + beginningOf(word)).test(text));
}

function search(input) {
  const output = document.querySelector('.found');
  const buttons = document.querySelectorAll('.find button');
  const items = Array.from(document.querySelectorAll('.site [data-words]'));
  const texts = items.map(item => ` ${searchWords(item.dataset.words).join(' ')} `);
  let level = address.notes()['level'] ?? '';
  input.value = address.notes()['query'] ?? '';
  const show = () => {
    const wanted = searchWords(input.value);
    const all = wanted.length === 0 && level === '';
    items.forEach((item, i) => {
      item.hidden = !matches(texts[i], wanted) || (level !== '' && item.dataset.level !== level);
    });
    document.querySelectorAll('.site section').forEach(section => {
      const shown = section.querySelectorAll('[data-words]:not([hidden])').length;
      section.hidden = !all && shown === 0;
      section.querySelectorAll('.family > h2 .small').forEach(count => { count.textContent = shown; });
      document.querySelector('nav a[href="#' + section.id + '"]').hidden = section.hidden;
    });
    buttons.forEach(button => {
      button.setAttribute('aria-pressed', String(button.dataset.level === level));
    });
    const found = document.querySelectorAll('.family [data-words]:not([hidden])').length;
    output.textContent = all ? '' : found === 0 ? 'No scenario matches.'
      : found + (found === 1 ? ' scenario' : ' scenarios');
  };
  input.closest('.find').hidden = false;
  const remember = () => address.replace(address.fragment(), { 'level': level, 'query': input.value });
  // Not at each key, since browsers limit how often a page may write its history.
  document.addEventListener('click', remember);
  input.addEventListener('change', remember);
  address.onChange(remember);
  input.addEventListener('input', show);
  addEventListener('pageshow', show); // the browser may have restored the text
  show();
  buttons.forEach(button => {
    button.addEventListener('click', () => {
      level = level === button.dataset.level ? '' : button.dataset.level;
      show();
    });
  });
}

/** A link to a section that is now in the catalogue leads there. */
function forward() {
  const link = document.getElementById(address.fragment().slice(1));
  if (link && link.matches('.moved a')) {
    address.forward(link.getAttribute('href') || '');
  }
}

export function startCatalogue() {
  forward();
  address.onChange(forward);
  document.querySelectorAll('.results-tools').forEach(offerResults);
  ticks();
  addEventListener('pageshow', ticks);
  document.querySelectorAll('#find').forEach(search);
}
