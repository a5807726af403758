// What a student has done, as this browser remembers it.
import { copyText } from './page.js';

/** This key stores the numbers of each lesson's solved exercises. */
const SOLVED = 'anachron-solved';
/** This key stores each task's result, with the link that shows it. */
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
export function solvedOf(lesson) {
  const numbers = read(SOLVED)[lesson];
  return Array.isArray(numbers) ? numbers : [];
}

/**
 * @param {string} lesson
 * @param {number} number
 * @param {string} title
 * @param {string} fragment restores the solution on this page
 */
export function keepSolution(lesson, number, title, fragment) {
  put(SOLVED, lesson, Array.from(new Set([...solvedOf(lesson), number])));
  put(RESULTS, `${lesson} ${number}`, { title, text: 'solved', link: location.pathname.split('/').pop() + fragment });
}

/**
 * Only the first score counts, since the answers are known afterwards.
 *
 * @param {string} text
 */
export function keepScore(text) {
  const page = location.pathname.split('/').pop();
  if (!resultOf(page)) {
    put(RESULTS, page, { title: document.title, text, link: '' });
  }
}

/**
 * @param {string} name the file of a lesson, or an exercise with its number
 * @return {({title: string, text: string, link: string}|undefined)}
 */
export function resultOf(name) {
  return read(RESULTS)[name];
}

/** Tells whether a fragment is a solution that this browser has stored. */
export function isOwnSolution(/** string */ fragment) {
  return Object.values(read(RESULTS)).some(result => result?.link === location.pathname.split('/').pop() + fragment);
}

/** @return {string} links to files are relative, since the lecturer's folder is elsewhere */
export function resultsText() {
  const results = read(RESULTS);
  const base = location.protocol === 'file:' ? '' : new URL('.', location.href).href;
  const withoutLink = Object.keys(read(SOLVED)).flatMap(lesson => solvedOf(lesson).map(number => `${lesson} ${number}`))
    .filter(name => !results[name]).map(name => name + ': solved');
  const text = [...Object.values(results).map(({ title, text, link }) => `${title}: ${text}` + (link ? '\n' + base + link : '')), ...withoutLink]
    .join('\n');
  return text === '' ? 'No results yet.' : text + (base === '' ? "\nTo open a link, put it in the place of 'index.html' in the address of your own copy of the course." : '');
}

/** @param {?Event} event the click on a button */
export function copyResults(event) {
  const button = /** @type {!Element} */ (event.target);
  const text = document.createElement('pre');
  text.textContent = resultsText();
  button.after(text);
  copyText(text, button);
  text.remove();
}
