// The variants below each other over the same time, and where each begins to differ from the first.
import { Film, momentText } from './film.js';
import { Stage } from './stage.js';
import { gapsOf } from './strip.js';
import { timelineView } from './timeline.js';

function same(one, other, event) {
  return one.events.at[event] === other.events.at[event]
    && one.events.kind[event] === other.events.kind[event]
    && one.place(event) === other.place(event)
    && one.text(event) === other.text(event);
}

/**
 * The number of the first event that differs; -1 when none does, or when events were left out.
 *
 * @param {!Film} first
 * @param {!Film} film
 */
function parting(first, film) {
  const whole = [first, film].every(one => one.windows.length === 1 && one.windows[0].firstEvent === 0);
  if (!whole) {
    return -1;
  }
  const count = Math.min(first.events.at.length, film.events.at.length);
  for (let event = 0; event < count; event++) {
    if (!same(first, film, event)) {
      return event;
    }
  }
  const ends = gapsOf(first).length + gapsOf(film).length === 0;
  return ends && first.events.at.length !== film.events.at.length ? count : -1;
}

/**
 * @param {!Film} film
 */
function told(film, event) {
  return event < film.events.at.length
    ? momentText(film.events.at[event]) + ' ' + film.place(event) + ' ' + film.text(event)
    : 'the end of the run';
}

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function besideView(box, film, stage) {
  const first = stage.films[0];
  const event = film === first ? -1 : parting(first, film);
  const heading = document.createElement('h4');
  heading.textContent = film.variant;
  box.appendChild(heading);
  let at = 0;
  if (event >= 0) {
    at = Math.min(event < film.events.at.length ? film.events.at[event] : film.endNanos,
      event < first.events.at.length ? first.events.at[event] : first.endNanos);
    const note = document.createElement('details');
    const summary = document.createElement('summary');
    summary.textContent = 'first differs from ‘' + first.variant + '’ at ' + (at / 1e9).toFixed(3) + ' s' + ', after '
      + event + ' identical event' + (event === 1 ? '' : 's');
    note.className = 'parting';
    note.appendChild(summary);
    [[first, first.variant], [film, film.variant]].forEach(side => {
      const line = document.createElement('p');
      line.textContent = side[1] + ': ' + told(side[0], event);
      note.appendChild(line);
    });
    const go = document.createElement('button');
    go.type = 'button';
    go.textContent = 'Go there';
    go.addEventListener('click', () => {
      stage.film = film;
      stage.closeTo(at - 20e6, at + 20e6);
      stage.go(at, { film, event: Math.min(event, film.events.at.length - 1), selection: null });
    });
    note.appendChild(go);
    box.appendChild(note);
  }
  const picture = document.createElement('div');
  box.appendChild(picture);
  return timelineView(/** @type {!HTMLElement} */ (picture), film, stage, event < 0 ? null : at);
}
