// What a student has done, as this browser remembers it.
import { address } from './address.js';
import { copyText } from './page.js';

/** This key stores the numbers of each lesson's solved exercises. */
const SOLVED = 'anachron-solved';
/** This key stores each task's result, with the link that shows it, the latest last. */
const RESULTS = 'anachron-results';
/** This key stores each lesson's answers, and where the reader left it. */
const LESSONS = 'anachron-lessons';
/**
 * This key stores where the work on exercises came from, by a hash of that work, so that every tab
 * knows it until a reset.
 */
const ORIGINS = 'anachron-origins';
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
 * @param {!Object} all
 */
function write(key, all) {
  try {
    localStorage.setItem(key, JSON.stringify(all));
    unsaved.delete(key);
  } catch (failure) {
    unsaved.set(key, all);
  }
}

/**
 * @param {string} key
 * @param {string} name
 * @param {*} value undefined deletes it
 */
function put(key, name, value) {
  const others = Object.entries(read(key)).filter(([other]) => other !== name);
  write(key, Object.fromEntries(value === undefined ? others : [...others, [name, value]]));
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
  put(RESULTS, `${lesson} ${number}`, { title, text: 'solved', link: address.file() + fragment });
}

/**
 * @return {!Array<string>} the fragments of the solutions that were found on this page, the latest
 *     last
 */
function ownSolutions() {
  const page = address.file();
  return Object.values(read(RESULTS)).map(result => String(result?.link)).filter(link => link.startsWith(page + '#')).map(link => link.slice(page.length));
}

/** Tells whether a fragment is a solution that this browser has stored. */
export function isOwnSolution(/** string */ fragment) {
  return ownSolutions().includes(fragment);
}

/** @return {string} */
function hashOf(/** !Object */ work) {
  return String(Array.from(address.file() + JSON.stringify(work)).reduce((hash, sign) => (hash * 131 + sign.charCodeAt(0)) % (2 ** 45 - 55), 0));
}

/**
 * Notes for which tasks some work on this page is someone else's: for none, if it is the reader's
 * own.
 */
export function keepOrigin(/** !Object */ work, /** !Array<number> */ borrowed) {
  put(ORIGINS, hashOf(work), borrowed);
}

/**
 * @return {(!Array<number>|undefined)} what {@link keepOrigin} noted; undefined for work that this
 *     browser has not seen
 */
export function originOf(/** !Object */ work) {
  return read(ORIGINS)[hashOf(work)];
}

/**
 * An exercise opens with its latest solution, unless the address or an earlier visit of this entry
 * says otherwise.
 */
export function reopenSolution() {
  const latest = ownSolutions().pop();
  if (latest && address.fragment() === '' && Object.keys(address.notes()).length === 0) {
    address.replace(latest, { 'reopened': true });
  }
}

/**
 * @param {string} name
 * @return {!StoredLesson}
 */
export function lessonOf(name) {
  const { step, finished, round, first } = Object(read(LESSONS)[name]);
  return { step: Number.isInteger(step) && step > 0 ? step : 0, finished: finished === true, round: Object(round), first: Object(first) };
}

/**
 * @param {string} name
 * @param {!Object} changes some fields of a {@link StoredLesson}
 */
export function keepLesson(name, changes) {
  put(LESSONS, name, { ...lessonOf(name), ...changes });
}

/**
 * @param {string} name
 * @param {string} title
 * @param {string} text
 */
export function keepScore(name, title, text) {
  put(RESULTS, name, { title, text, link: '' });
}

/** @param {string} name */
export function forgetLesson(name) {
  [LESSONS, RESULTS].forEach(key => put(key, name, undefined));
}

/** @return {void} */
export function forgetAll() {
  [LESSONS, ORIGINS, RESULTS, SOLVED].forEach(key => write(key, {}));
}

/**
 * @param {string} name the file of a lesson, or an exercise with its number
 * @return {({title: string, text: string, link: string}|undefined)}
 */
export function resultOf(name) {
  return read(RESULTS)[name];
}

/** @return {!Array<string>} in the order of the course; those that it lacks come last */
function inOrder(/** !Array<string> */ names) {
  const order = document.querySelector('[data-order]')?.getAttribute('data-order').split(' ') ?? [];
  const place = (/** string */ name) => order.indexOf(name.split(' ')[0]) + 1 || order.length + 1;
  return names.sort((a, b) => place(a) - place(b) || a.localeCompare(b, 'en', { numeric: true }));
}

/** @return {string} links to files are relative, since the lecturer's folder is elsewhere */
export function resultsText() {
  const results = read(RESULTS);
  const base = address.folder();
  const solved = Object.keys(read(SOLVED)).flatMap(lesson => solvedOf(lesson).map(number => `${lesson} ${number}`));
  const all = inOrder(Array.from(new Set([...Object.keys(results), ...solved]))).map(name => results[name] || { title: name, text: 'solved', link: '' });
  const lines = all.map(({ title, text, link }) => `${title}: ${text}` + (link ? '\n' + base + link : ''));
  if (base === '' && all.some(result => result.link)) {
    lines.push("To open a link, put it in the place of 'index.html' in the address of your own copy of the course.");
  }
  return lines.join('\n') || 'No results yet.';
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
