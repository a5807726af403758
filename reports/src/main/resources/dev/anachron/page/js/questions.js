// The questions about a report's runs: its author's, or derived ones.
import { Access, NONE } from './codes.js';
import { Film } from './film.js';
import { Stage } from './stage.js';

const BEFORE = 2e6;

/**
 * The author's questions about this variant and then about the others, since only those are certain
 * to be about the topic. A variant without any gets derived ones.
 *
 * @param {!Stage} stage
 */
export function questions(stage) {
  if (authored(stage.film).length === 0) {
    return derived(stage.film);
  }
  const others = stage.films.filter(film => film !== stage.film);
  return [stage.film].concat(others).flatMap(authored);
}

/** @param {!Film} film */
export function authored(film) {
  return written(film).filter(question => question.own)
    .sort((a, b) => a.stop - b.stop);
}

/**
 * In order of time: none stops before the one before it is answered.
 *
 * @param {!Film} film
 */
function derived(film) {
  const seen = elections(film).concat(reads(film));
  const decisive = written(film).filter(question => !seen.some(other => other.operation === question.operation));
  let answered = 0;
  return seen.filter(question => !decisive.some(other =>  // what decides is asked in any case
       question.stop < other.at && question.at > other.stop
    )).concat(decisive).sort((a, b) => a.at - b.at)
    .filter(question => {
      question.stop = Math.max(question.stop, answered);
      const open = question.stop < question.at && question.choices.length > 1;
      answered = open ? question.at : answered;
      return open;
    });
}

/**
 * Those in the page: its author's, or else one about the moment that decides.
 *
 * @param {!Film} film
 */
function written(film) {
  const asked = document.querySelectorAll('#' + film.anchor + ' .asked > li');
  return Array.from(asked).map(item => {
    const data = item.dataset;
    const texts = item.querySelectorAll('p');
    return { film, at: Number(data.at), stop: Number(data.stop), operation: Number(data.op), kind: 'told',
      own: data.own === 'true', ask: texts[0].textContent, right: data.right, reveal: texts[1].textContent,
      choices: Array.from(item.querySelectorAll('li'), one => one.textContent) };
  });
}

/**
 * Questions about elections. The first leader may be set by the scenario, so there is none about
 * it.
 *
 * @param {!Film} film
 */
function elections(film) {
  const names = film.parties.filter(party => !party.client)
    .map(party => party.name);
  const begin = film.moments.filter(moment => moment.kind === 'leader');
  return begin
    .filter(moment => moment.atNanos >= BEFORE)
    .slice(0, 6)
    .map(moment => {
      const earlier = begin.filter(other => other.atNanos < moment.atNanos)
        .map(other => other.atNanos);
      return { film, at: moment.atNanos, stop: Math.max.apply(null, earlier.concat(moment.atNanos - BEFORE)),
        kind: 'leader', operation: null, ask: 'A node is about to lead. Which one?', choices: names,
        right: moment.leader, reveal: moment.text + '.' };
    }).filter(question => names.indexOf(question.right) >= 0);
}

/**
 * They stop when the read is asked for: later its answer may be on its way already.
 *
 * @param {!Film} film
 */
function reads(film) {
  const operations = film.operations;
  const asked = [];
  film.story.forEach(sentence => {
    const row = film.rowOf.get(sentence.operation);
    if (row === undefined || operations.kind[row] !== Access.READ || operations.result[row] === NONE
        || asked.some(one => one.row === row)) {
      return;
    }
    const right = film.word(operations.result[row]);
    asked.push({ film, row, at: operations.returned[row], stop: operations.invoked[row], kind: 'read',
      operation: operations.id[row], ask: film.name(operations.client[row]) + ' reads ' + film.word(operations.key[row])
        + '. What does it get?',
      choices: values(film, row, right), right,
      reveal: film.operationText(row) + '. ' + sentence.text });
  });
  return asked;
}

/**
 * The values that were about, of the same kind: what it got, what others got, what was written.
 *
 * @param {!Film} film
 * @param {number} row
 */
function values(film, row, right) {
  const operations = film.operations;
  const found = [right];
  for (let other = operations.id.length - 1; other >= 0 && found.length < 4; other--) {
    const near = operations.invoked[other] < operations.returned[row]
      && operations.key[other] === operations.key[row];
    const value = film.word(operations.kind[other] === Access.CHANGE ? operations.argument[other] : operations.result[other]);
    if (near && value !== '' && found.indexOf(value) < 0 && operations.many[other] === operations.many[row]) {
      found.push(value);
    }
  }
  return found.sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}
