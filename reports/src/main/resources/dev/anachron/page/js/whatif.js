// What if: the command that runs the same again without the message or the fault that is chosen.
import { Fate } from './codes.js';
import { Film } from './film.js';
import { copyText } from './page.js';
import { posixWord } from './shell.js';
import { Stage } from './stage.js';

const BOTH = ' This runs both, side by side:';

/**
 * The changes of this variant and one more; what is changed already is changed again.
 *
 * @param {!Film} film
 */
function changesWith(film, path, value) {
  let changes = film.again.changes.map(change => {
    const place = change.indexOf(': ');
    return [change.slice(0, place), change.slice(place + 2)];
  }).filter(change => change[0] !== 'expect' && change[0].indexOf('expect.') !== 0);
  const same = changes.find(change => change[0] === path);
  if (same && path === 'faults.+') {
    const list = /^\[([\s\S]*)\]$/.exec(same[1]);
    same[1] = '[ ' + (list ? list[1].trim() : same[1]) + ', ' + value + ' ]';
  } else {
    changes = changes.filter(change => change !== same);
    changes.push([path, value]);
  }
  changes.push(['expect', '{}']);
  return '{ ' + changes.map(change => change.join(': ')).join(', ') + ' }';
}

/**
 * A variant's name that is not taken, also not by the what-if that this page is of.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 */
function freeName(film, stage) {
  const taken = name => stage.films.some(other => other.variant.toLowerCase() === name)
      || film.again.sets.some(set => set.split('=')[0] === 'variants.' + name);
  let number = 1;
  let name = 'what-if';
  while (taken(name)) {
    number += 1;
    name = 'what-if-' + number;
  }
  return name;
}

/**
 * Its result lies beside the one that is being looked at, which stays.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 */
function command(film, stage, path, value) {
  const name = freeName(film, stage);
  return film.again.command + ' --variant ' + posixWord(film.variant) + ' --variant ' + name
    + ' --set ' + posixWord('variants.' + name + '=' + changesWith(film, path, value))
    + ' --out ' + posixWord('out/' + film.again.scenario + '/' + name);
}

/**
 * A question and its command; null when nothing is chosen that could be taken out.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 */
function whatIf(film, stage) {
  const selection = stage.selection;
  if (selection === null || selection.film !== film) {
    return null;
  }
  return selection.kind === 'fault' ? withoutFault(film, stage, film.faults[selection.id])
    : selection.kind === 'message' ? otherwise(film, stage, selection.id) : null;
}

/**
 * @param {!Film} film
 * @param {!Stage} stage
 */
function withoutFault(film, stage, fault) {
  const ask = 'What if this fault had not struck: ' + fault.what + '?';
  if (fault.number !== 0) {
    return { ask: ask + BOTH, command: command(film, stage, 'faults.' + fault.number, 'none') };
  }
  return { ask: ask + ' It was drawn, or recurs. This writes the scenario out with all that was drawn;'
    + ' put none in the place of the fault there, and run that:',
  command: film.again.command.replace('anachron run ', 'anachron show ') + ' --variant '
    + posixWord(film.variant) + ' --drawn' };
}

/**
 * One that was lost comes through instead; when its receiver was down, it still is.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 * @param {number} row
 */
function otherwise(film, stage, row) {
  const messages = film.messages;
  const what = film.word(messages.text[row]);
  if (messages.from[row] === messages.to[row]) {
    return { ask: 'This message crosses no network and cannot be lost: ' + what + '.',
      command: null };
  }
  const micros = Math.max(0, Math.floor(messages.sent[row] / 1000) - 1);
  const lost = messages.fate[row] === Fate.LOST;
  const other = '{ at: ' + micros + 'us, for: 3us, '
    + (lost ? 'spare: { number: ' : 'loss: { share: 100%, number: ') + messages.number[row] + ' } }';
  return { ask: 'What if this message had ' + (lost ? 'come through: ' : 'been lost: ') + what + '?' + BOTH,
    command: command(film, stage, 'faults.+', other) };
}

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function whatIfView(box, film, stage) {
  const ask = document.createElement('p');
  const line = document.createElement('p');
  const code = document.createElement('code');
  const copy = document.createElement('button');
  code.id = 'what-if-' + film.number;
  copy.type = 'button';
  copy.textContent = 'Copy';
  copy.addEventListener('click', () => { copyText(code, copy); });
  line.className = 'again';
  line.appendChild(code);
  line.appendChild(copy);
  box.appendChild(ask);
  box.appendChild(line);
  return {
    draw () {
      const found = whatIf(film, stage);
      ask.textContent = found ? found.ask
        : 'Choose a message or a fault above to see the command that runs all of it again without it.';
      line.hidden = !found || !found.command;
      code.textContent = line.hidden ? '' : found.command;
      copy.textContent = 'Copy';
    }
  };
}
