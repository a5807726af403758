// The lines that nodes logged themselves, around the playhead.
import { Film, lastNotAbove, momentText } from './film.js';
import { Stage } from './stage.js';

const BEFORE = 10;
const AFTER = 5;

export function hasNoLog(film) { return film.log.length === 0; }

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function logView(box, film, stage) {
  const table = document.createElement('table');
  table.className = 'transcript log';
  box.appendChild(table);
  const body = table.appendChild(document.createElement('tbody'));
  const all = film.log;
  const times = all.map(line => line.atNanos);
  let drawn = '';

  /**
   * @param {!FilmLogged} line
   * @param {boolean} latest
   * @return {!Element}
   */
  function row(line, latest) {
    const cells = document.createElement('tr');
    [momentText(line.atNanos), film.name(line.party), line.level, line.text.trim()].forEach(text => {
      cells.appendChild(document.createElement('td')).textContent = text;
    });
    if (latest) {
      cells.className = 'key';
      cells.setAttribute('aria-current', 'true');
    }
    cells.addEventListener('click', () => {
      stage.film = film;
      stage.go(line.atNanos, { film });
    });
    return cells;
  }

  return {
    draw () {
      const here = lastNotAbove(times, stage.at);
      if (drawn === String(here)) {
        return;
      }
      drawn = String(here);
      body.replaceChildren();
      for (let i = Math.max(0, here - BEFORE); i <= Math.min(all.length - 1, here + AFTER); i++) {
        body.appendChild(row(all[i], i === here));
      }
    }
  };
}
