// The search of the manual. It is the only script of its pages, beside the index in sections.js.
import { address } from './address.js';
import { beginningOf, searchWords } from './stems.js';

const EXCERPT_BEFORE = 60;
const EXCERPT_LENGTH = 220;

const input = /** @type {!HTMLInputElement} */ (document.querySelector('header input'));
const article = /** @type {!HTMLElement} */ (document.querySelector('article'));
const results = /** @type {!HTMLElement} */ (document.querySelector('.results'));
const nav = /** @type {!HTMLElement} */ (document.querySelector('nav'));
const root = document.body.getAttribute('data-root') || '';

/**
 * A pattern for each word, which matches to the end of the word that it finds.
 * @param {string} query
 * @return {!Array<string>}
 */
function terms(query) {
  return searchWords(query).map(word => beginningOf(word) + '[a-z]*');
}

/**
 * Matches only at the start of a word, so that "lock" does not find "clock".
 * @param {string} source
 * @return {!RegExp}
 */
function pattern(source) {
  return new RegExp('\\b(' + source + ')', 'gi');
}

/**
 * @param {!Array<string>} wanted
 * @return {!RegExp}
 */
function phrase(wanted) {
  return pattern(wanted.join('\\W+'));
}

/**
 * Headings count most, and repetitions less and less; 0 if the section lacks the word.
 * @param {!ManualSection} section
 * @param {!RegExp} word
 * @return {number}
 */
function weight(section, word) {
  return (section.title.match(word) ? 6 : 0) + (section.page.match(word) ? 1 : 0)
    + Math.log2(1 + (section.text.match(word) || []).length);
}

/**
 * The sections with all words: those of written pages first, then by weight.
 * @param {!Array<string>} wanted
 * @return {!Array<!ManualSection>}
 */
function find(wanted) {
  const words = wanted.map(pattern);
  const together = phrase(wanted);
  return MANUAL_SECTIONS
    .filter(section => words.every(word => weight(section, word) > 0))
    .map(section => {
      let score = 8 * weight(section, together);
      words.forEach(word => { score += weight(section, word); });
      return { section, score };
    })
    .sort((a, b) => Number(b.section.written) - Number(a.section.written) || b.score - a.score)
    .map(hit => hit.section);
}

/**
 * The whole phrase if the text has it, and otherwise any of its words.
 * @param {string} text
 * @param {!Array<string>} wanted
 * @return {!RegExp}
 */
function bestPattern(text, wanted) {
  return text.match(phrase(wanted)) ? phrase(wanted) : pattern(wanted.join('|'));
}

/**
 * @param {string} text
 * @param {!RegExp} found
 * @return {!DocumentFragment}
 */
function marked(text, found) {
  const fragment = document.createDocumentFragment();
  text.split(found).forEach((part, i) => {
    fragment.appendChild(i % 2 ? document.createElement('mark') : document.createTextNode('')).textContent = part;
  });
  return fragment;
}

/**
 * @param {!ManualSection} section
 * @param {!Array<string>} wanted
 * @return {!Element}
 */
function result(section, wanted) {
  const text = section.text;
  const found = bestPattern(text, wanted);
  const from = text.lastIndexOf(' ', text.search(found) - EXCERPT_BEFORE) + 1;
  const to = text.indexOf(' ', from + EXCERPT_LENGTH);
  const excerpt = (from > 0 ? '… ' : '') + (to < 0 ? text.slice(from) : text.slice(from, to) + ' …');
  const item = document.createElement('li');
  const link = document.createElement('a');
  link.setAttribute('href', root + section.file + '?mark=' + encodeURIComponent(input.value) + '#' + section.anchor);
  link.textContent = section.page + (section.title === section.page ? '' : ' › ' + section.title);
  item.appendChild(link);
  item.appendChild(document.createElement('p')).appendChild(marked(excerpt, found));
  return item;
}

function show() {
  const wanted = terms(input.value);
  const found = wanted.length > 0 ? find(wanted) : [];
  const list = results.querySelector('ol');
  results.hidden = input.value.trim() === '';
  article.hidden = !results.hidden;
  results.querySelector('p').textContent = found.length === 0 ? 'No section has all these words.'
    : found.length + (found.length === 1 ? ' section' : ' sections');
  list.textContent = '';
  found.forEach(section => { list.appendChild(result(section, wanted)); });
}

/**
 * Marks the words in the section that a result led to, and scrolls to the first, since tables can
 * be long.
 */
function markSection() {
  const wanted = terms(address.parameter('mark'));
  const heading = article.querySelector(':target');
  if (wanted.length === 0 || !heading) {
    return;
  }
  const /** !Array<!Node> */ texts = [];
  let block = heading;
  do {
    const walker = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      texts.push(/** @type {!Node} */ (walker.currentNode));
    }
    block = block.nextElementSibling;
  } while (block && !block.id);
  const found = bestPattern(texts.map(text => text.textContent).join('_ '), wanted);
  texts.forEach(text => { text.parentNode.replaceChild(marked(text.textContent, found), text); });
  const first = article.querySelector('mark');
  if (first && first.getBoundingClientRect().bottom - heading.getBoundingClientRect().top > window.innerHeight * 0.7) {
    first.scrollIntoView({ block: 'center' });
  }
}

input.hidden = false;
input.addEventListener('input', () => {
  show();
  window.scrollTo(0, 0);
});
document.addEventListener('keydown', event => {
  const key = /** @type {!KeyboardEvent} */ (event).key;
  const first = /** @type {?HTMLElement} */ (results.querySelector('a'));
  if (key === '/' && event.target !== input) {
    event.preventDefault();
    input.focus();
  } else if (key === 'Enter' && event.target === input && first) {
    first.click();
  }
});
// A link within this page loads nothing, so the article must come back before the browser scrolls
// to it.
document.addEventListener('click', event => {
  const link = /** @type {?HTMLAnchorElement} */ (/** @type {!Element} */ (event.target).closest('a'));
  if (link && address.isHere(link)) {
    results.hidden = true;
    article.hidden = false;
  }
});
// The browser restores the query and scrolls to the anchor only after these events.
addEventListener('pageshow', () => { setTimeout(show, 0); });
addEventListener('load', () => { setTimeout(markSection, 0); });
const current = /** @type {?HTMLElement} */ (nav.querySelector('[aria-current]'));
nav.scrollTop = current ? current.offsetTop - nav.clientHeight / 2 : 0;
