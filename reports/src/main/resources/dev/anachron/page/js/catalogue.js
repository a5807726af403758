// The index and the catalogue of a site: search, and which exercises this reader has solved.
import { copyResults, resultOf, solvedOf } from './progress.js';

function ticks() {
  document.querySelectorAll('[data-score]').forEach(link => {
    const result = resultOf(link.getAttribute('href').split('#')[0]);
    link.textContent = result ? 'Again (' + result.text + ')' : 'Begin';
  });
  document.querySelectorAll('[data-results]').forEach(button => {
    button.hidden = false;
    button.onclick = copyResults;
  });
  document.querySelectorAll('[data-challenge]').forEach(link => {
    link.classList.toggle('solved', solvedOf(link.dataset.challenge).length > 0);
    link.hash = resultOf(link.dataset.challenge + ' 1')?.link.split('#')[1] ?? '';
  });
  document.querySelectorAll('[data-exercises]').forEach(link => {
    const solved = solvedOf(link.dataset.exercises).length;
    if (solved > 0) {
      link.plain = link.plain || link.textContent;
      link.textContent = link.plain + ' (' + solved + ' solved)';
    }
  });
}

/** Only letters and digits count, so that "split brain" finds "split-brain". */
function words(text) {
  return text.toLowerCase().split(/[^0-9a-z\u00c0-\u1fff\u3040-\uffff]+/).filter(Boolean);
}

/** Each wanted word must begin a word of the text: "lock" and "locks" find "locked", but not "clock". */
function matches(text, wanted) {
  return wanted.every(word => text.includes(' ' + word.replace(/(..[^s])s$/, '$1')));
}

function search(input) {
  const output = document.querySelector('.found');
  const buttons = document.querySelectorAll('.find button');
  const items = Array.from(document.querySelectorAll('.site [data-words]'));
  const texts = items.map(item => ' ' + words(item.dataset.words).join(' '));
  let level = '';
  const show = () => {
    const wanted = words(input.value);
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
  input.addEventListener('input', show);
  addEventListener('pageshow', show); // the browser may have restored the text
  buttons.forEach(button => {
    button.addEventListener('click', () => {
      level = level === button.dataset.level ? '' : button.dataset.level;
      show();
    });
  });
}

/** A link to a section that is now in the catalogue leads there. */
function forward() {
  const link = document.getElementById(location.hash.slice(1));
  if (link && link.matches('.moved a')) {
    location.replace(link.getAttribute('href') || '');
  }
}

export function startCatalogue() {
  forward();
  addEventListener('hashchange', forward);
  ticks();
  addEventListener('pageshow', ticks);
  document.querySelectorAll('#find').forEach(search);
}
