// What happened around the playhead, in words: also the text of all other views.
import { Film, momentText } from './film.js';
import { Stage } from './stage.js';

const BEFORE = 6;
const AFTER = 6;

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function transcriptView(box, film, stage) {
  const table = document.createElement('table');
  table.className = 'transcript';
  box.appendChild(table);
  const body = document.createElement('tbody');
  table.appendChild(body);
  let drawn = '';

  function row(event) {
    const line = document.createElement('tr');
    [momentText(film.events.at[event]), film.place(event), film.text(event)]
      .forEach(text => {
        const cell = document.createElement('td');
        cell.textContent = text;
        line.appendChild(cell);
      });
    if (event === stage.event) {
      line.className = 'key';
      line.setAttribute('aria-current', 'true');
    }
    line.addEventListener('click', () => {
      stage.film = film;
      stage.go(film.events.at[event], { film, event,
        selection: stage.selectionOf(event) });
    });
    return line;
  }

  return {
    draw () {
      const here = stage.film === film ? stage.event : film.eventAt(stage.at);
      const key = here + '|' + (stage.film === film);
      if (key === drawn) {
        return;
      }
      drawn = key;
      body.replaceChildren();
      const first = Math.max(0, here - BEFORE);
      const last = Math.min(film.events.at.length - 1, Math.max(here, 0) + AFTER);
      for (let event = first; event <= last; event++) {
        body.appendChild(row(event));
      }
    }
  };
}
