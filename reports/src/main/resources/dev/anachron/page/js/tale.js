// The story of a variant: steps at the left, drawings at the right; each step goes to its moment,
// and waits.
import { NONE } from './codes.js';
import { press } from './elements.js';
import { Film } from './film.js';
import { atEnd, shareLink } from './page.js';
import { Stage } from './stage.js';

const APART = 12e6;
const BEFORE = 6e6;
const SOON = 1e6;
const LASTS = 1500;
/** A link rounds its moment to microseconds. */
const ROUNDING = 500;

/**
 * Finds the stretch of time that a step shows: its operation, or its moment with the time just
 * before.
 *
 * @param {!Film} film
 */
function reach(film, sentence) {
  const row = film.rowOf.has(sentence.operation) ? film.rowOf.get(sentence.operation) : -1;
  let from = sentence.atNanos - BEFORE / 2;
  let to = sentence.atNanos + SOON;
  if (row >= 0 && film.operations.returned[row] - film.operations.invoked[row] < 4 * APART) {
    from = Math.min(sentence.atNanos, film.operations.invoked[row]);
    to = Math.max(sentence.atNanos, film.operations.returned[row]);
  }
  return { from, to };
}

/**
 * Steps that are near each other share a stretch of time, so that the drawing stands still.
 *
 * @param {!Film} film
 */
function stretches(film) {
  const found = [];
  film.story.forEach(sentence => {
    let own = reach(film, sentence);
    const last = found[found.length - 1];
    if (last && own.from - last.to <= APART && own.to - last.from <= 5 * APART) {
      last.from = Math.min(last.from, own.from);
      last.to = Math.max(last.to, own.to);
      own = last;
    }
    found.push(own);
  });
  return found;
}

/**
 * The party that a step is about: of those with an event at that moment the first of its parties,
 * or else the last one; -1 if there is none.
 *
 * @param {!Film} film
 * @param {!FilmSentence} sentence
 */
function actor(film, sentence) {
  let found = -1;
  let place = Infinity;
  for (let event = film.eventAt(sentence.atNanos); event >= 0 && film.events.at[event] === sentence.atNanos; event--) {
    const party = film.events.party[event];
    const named = party === NONE ? -1 : sentence.parties.indexOf(film.name(party));
    if (party !== NONE && (found === -1 || (named !== -1 && named < place))) {
      found = party;
      place = named === -1 ? Infinity : named;
    }
  }
  return found;
}

/**
 * The messages and parties that a step is about.
 *
 * @param {!Film} film
 */
function castOf(film, step) {
  const sentence = film.story[step];
  const at = sentence.atNanos;
  const row = film.rowOf.has(sentence.operation) ? film.rowOf.get(sentence.operation) : -1;
  const begins = row >= 0 && film.operations.invoked[row] === at;
  const ends = row >= 0 && film.operations.returned[row] === at;
  const who = begins || ends ? film.operations.client[row] : actor(film, sentence);
  const told = new Set(film.story.map(one => film.rowOf.get(one.operation)));
  const isBystander = (/** number */ party) => film.parties[party].client && !sentence.parties.includes(film.name(party));
  const came = new Set();
  const went = new Set();
  film.eachMessage(at - SOON, at + SOON, message => {
    const sent = film.messages.sent[message];
    const ended = film.messages.ended[message];
    const own = row >= 0 ? film.operationOf(message) === row
      : told.has(film.operationOf(message)) || ![film.messages.from[message], film.messages.to[message]].some(isBystander);
    if (own && film.messages.from[message] === who && sent >= at && sent <= at + SOON) {
      went.add(message);
    } else if (own && film.messages.to[message] === who && ended <= at && ended >= at - SOON) {
      came.add(message);
    }
  });
  const messages = begins || (!ends && row >= 0 && went.size > 0) || came.size === 0 ? went : came;
  const parties = new Set(who < 0 ? [] : [who]);
  messages.forEach(message => {
    parties.add(film.messages.from[message]);
    parties.add(film.messages.to[message]);
  });
  return { film, step, messages, parties };
}

/**
 * Makes the steps of a section work.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
export function addStory(section, film, stage, signal) {
  const items = Array.from(section.querySelectorAll('.tale .why > li'));
  if (items.length === 0 || items.length !== film.story.length) {
    return;
  }
  const spans = stretches(film);
  let current = 0;
  let turn = 0;
  /**
   * The story last moved the playhead to this moment. At any other moment, the story follows the
   * playhead.
   */
  let placed = NaN;
  let restsUntil = 0;
  const row = document.createElement('p');
  row.className = 'turns';
  const back = press(row, '‹ Back', () => { turnBy(-1); });
  const next = press(row, 'Next ›', () => { turnBy(1); });
  next.className = 'next';
  const count = document.createElement('span');
  row.appendChild(count);
  const share = press(row, 'Copy link to this step', () => {
    tell(Math.max(0, current), false);
    shareLink(share);
  });
  share.className = 'share';
  items[0].parentElement.before(row);
  atEnd(signal, () => {
    row.remove();
    items.forEach(item => ['class', 'aria-current'].forEach(name => item.removeAttribute(name)));
  });

  function mark() {
    items.forEach((item, step) => {
      item.classList.toggle('on', step === current);
      if (step === current) {
        item.setAttribute('aria-current', 'step');
      } else {
        item.removeAttribute('aria-current');
      }
    });
    const focused = document.activeElement;
    back.disabled = current <= 0;
    next.disabled = current === items.length - 1;
    // A disabled button would drop the focus.
    if ([back, next].some(one => one === focused && one.disabled)) {
      items[Math.max(0, current)].focus({ preventScroll: true });
    }
    count.textContent = (current + 1) + ' of ' + items.length;
    // Only the list scrolls here, since a page that moved by itself would slip from under the
    // pointer.
    const { top, bottom } = items[Math.max(0, current)].getBoundingClientRect();
    const box = row.parentElement;
    box.scrollTop += Math.min(top - row.getBoundingClientRect().bottom, Math.max(0, bottom - box.getBoundingClientRect().bottom));
  }

  function turnBy(steps) {
    tell(Math.max(0, Math.min(items.length - 1, current + steps)), true);
    items[current].scrollIntoView({ block: 'nearest', behavior: 'instant' });
  }

  function followPlayhead() {
    if (stage.film !== film || stage.at === placed) {
      return;
    }
    placed = NaN;
    const step = film.stepAt(stage.at);
    const latest = film.story[step];
    const passed = latest && film.story[current]?.atNanos === latest.atNanos && stage.at > latest.atNanos + ROUNDING;
    if (step !== current && !passed) {
      current = step;
      stage.leave();
      mark();
    }
  }

  /** How far the playhead may move towards a moment, if it rests at each step. */
  function pace(nanos, now) {
    if (now < restsUntil && stage.at === placed) {
      return placed;
    }
    const step = film.story.findIndex((one, i) => i > current && one.atNanos >= stage.at && one.atNanos <= nanos + ROUNDING);
    if (step < 0) {
      return nanos;
    }
    current = step;
    placed = film.story[step].atNanos;
    restsUntil = now + LASTS;
    stage.cast = castOf(film, step);
    mark();
    return placed;
  }

  /** Shows a step; what leads to it plays first, if asked for. */
  function tell(step, plays) {
    const sentence = film.story[step];
    const span = spans[step];
    const margin = Math.max((span.to - span.from) * 0.12, SOON / 2);
    const from = spans[current] === span && step > current ? film.story[current].atNanos : span.from;
    const mine = ++turn;
    current = step;
    mark();
    stage.playing = false;
    stage.film = film;
    stage.cast = castOf(film, step);
    stage.show(span.from - margin, span.to + margin);
    const selection = film.rowOf.has(sentence.operation)
      ? { kind: 'operation', film, id: sentence.operation } : null;
    const go = nanos => {
      stage.go(nanos, { film, selection });
      placed = stage.at;
    };
    if (!plays || from >= sentence.atNanos || matchMedia('(prefers-reduced-motion: reduce)').matches) {
      go(sentence.atNanos);
      return;
    }
    go(from);
    const begun = performance.now();
    const frame = now => {
      if (mine !== turn || signal.aborted || stage.playing || stage.at !== placed) {
        return;
      }
      const share = Math.max(0, Math.min(1, (now - begun) / LASTS));
      go(share === 1 ? sentence.atNanos : from + (sentence.atNanos - from) * share);
      if (share < 1) {
        requestAnimationFrame(frame);
      }
    };
    requestAnimationFrame(frame);
  }

  items.forEach((item, step) => {
    item.addEventListener('click', () => { tell(step, false); }, { signal });
    item.addEventListener('keydown', event => {
      if (event.key === 'Enter') {
        tell(step, false);
      }
    }, { signal });
  });
  mark();
  stage.on(followPlayhead);
  film.tell = tell;
  film.pace = pace;
  film.turn = turnBy;
}
