// The bar at the foot of the window, and the keys.
import { Film, momentText } from './film.js';
import { toggleLesson } from './lesson.js';
import { atEnd, chooseVariant, land, shareLink } from './page.js';
import { place } from './place.js';
import { session } from './session.js';
import { SPEEDS, Stage, speedText } from './stage.js';
import { takeOver } from './takeover-start.js';

const KEYS = [
  ['n, b', 'the next step of the story, the step before'],
  ['Space', 'play, pause'],
  ['← →', 'the event before, the next event'],
  ['Shift ← →', 'the moment before, the next moment: a fault, an election, a violation'],
  ['v, Shift v', 'the next violation, the one before'],
  ['+ −', 'see less time closer, more time'],
  ['0', 'see the whole run'],
  ['< >', 'play slower, faster'],
  ['[ ]', 'the variant before, the next variant'],
  ['a', 'take over the run, and act at the playhead'],
  ['l', 'lesson: stop before what decides, and ask'],
  ['p', 'large type, for a projector'],
  ['?', 'these keys']
];

function button(bar, glyph, label, act) {
  const one = document.createElement('button');
  one.type = 'button';
  one.textContent = glyph;
  one.title = label;
  one.setAttribute('aria-label', /\w/.test(glyph) && !label.includes(glyph) ? glyph + ': ' + label : label);
  one.addEventListener('click', act);
  bar.appendChild(one);
  return one;
}

/**
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
export function addPlayer(stage, signal) {
  const bar = document.createElement('div');
  bar.className = 'transport';
  bar.setAttribute('role', 'toolbar');
  bar.setAttribute('aria-label', 'Player');

  button(bar, '|◀', 'The moment before (Shift ←)', () => { stage.jump(-1); });
  button(bar, '‹', 'The event before (←)', () => { stage.step(-1); });
  const play = button(bar, '▶', 'Play (Space)', () => { stage.play(!stage.playing, true); });
  play.className = 'play';
  button(bar, '›', 'The next event (→)', () => { stage.step(1); });
  button(bar, '▶|', 'The next moment (Shift →)', () => { stage.jump(1); });
  const violation = button(bar, '✕', 'The next violation (v)', () => {
    nextViolation(stage, 1);
  });
  const words = document.createElement('span');
  words.className = 'words';
  words.textContent = ' next violation';
  violation.appendChild(words);
  violation.className = 'violation';
  violation.hidden = !stage.films.some(film => film.moments.some(moment => moment.kind === 'violation'));

  const slider = document.createElement('input');
  slider.type = 'range';
  slider.min = 0;
  slider.max = 10000;
  slider.step = 1;
  slider.setAttribute('aria-label', 'Playhead');
  slider.addEventListener('input', () => {
    stage.go(slider.value / 10000 * stage.end, { selection: null });
  });
  bar.appendChild(slider);

  const time = document.createElement('output');
  time.className = 'time';
  bar.appendChild(time);

  const speed = document.createElement('select');
  speed.setAttribute('aria-label', 'Speed');
  SPEEDS.forEach(one => {
    const option = document.createElement('option');
    option.value = one;
    option.textContent = speedText(one);
    speed.appendChild(option);
  });
  speed.addEventListener('change', () => {
    stage.speed = Number(speed.value);
    stage.changed();
  });
  bar.appendChild(speed);
  button(bar, 'Take over', 'Take over the run at this moment (a)', () => { takeOver(); }).className = 'take';
  button(bar, 'Lesson', 'Stop before what decides, and ask (l)', () => {
    toggleLesson();
  });
  const link = button(bar, 'Copy link', 'Copy the link to this moment', () => {
    shareLink(link);
  });
  link.className = 'keys';
  button(bar, 'Aa', 'Large type, for a projector (p)', () => { large(stage); });
  button(bar, '?', 'Keys', help).className = 'keys';

  const now = document.createElement('p');
  now.className = 'now';
  now.setAttribute('aria-live', 'polite');
  const variant = document.createElement('b');
  const what = document.createElement('span');
  now.appendChild(variant);
  now.appendChild(what);
  bar.appendChild(now);
  document.body.appendChild(bar);
  atEnd(signal, () => {
    bar.remove();
    document.querySelectorAll('#keys').forEach(dialog => { dialog.remove(); });
  });

  stage.on(() => {
    slider.value = Math.round(stage.at / stage.end * 10000);
    slider.setAttribute('aria-valuetext', momentText(stage.at));
    time.textContent = momentText(stage.at);
    play.textContent = stage.playing ? '❚❚' : '▶';
    play.setAttribute('aria-label', stage.playing ? 'Pause (Space)' : 'Play (Space)');
    speed.value = stage.speed;
    variant.textContent = stage.films.length > 1 ? stage.film.variant : '';
    what.textContent = nowText(stage);
  });
  away(bar, signal);
  keys(stage, signal);
  stage.write = place.writeMoment;
  stage.on(place.writeSoon);
  return bar;
}

/** Above the story, the bar would only hide something. */
function away(bar, signal) {
  const look = () => {
    const story = document.querySelector('.variant.chosen');
    bar.classList.toggle('away', story !== null && story.getBoundingClientRect().top > innerHeight * 0.6);
  };
  addEventListener('scroll', look, { passive: true, signal });
  addEventListener('resize', look, { passive: true, signal });
  const size = new ResizeObserver(look);
  size.observe(document.body);
  atEnd(signal, () => { size.disconnect(); });
  look();
}

/**
 * What is chosen, or else what happened last.
 *
 * @param {!Stage} stage
 */
function nowText(stage) {
  const selection = stage.selection;
  const film = stage.film;
  if (selection !== null && selection.film === film) {
    if (selection.kind === 'operation' && film.rowOf.has(selection.id)) {
      const row = film.rowOf.get(selection.id);
      return film.operationText(row) + ', ' + film.operationSpan(row);
    }
    if (selection.kind === 'message') {
      return film.messageText(selection.id);
    }
    if (selection.kind === 'fault') {
      return 'fault: ' + film.faults[selection.id].what;
    }
  }
  return stage.event < 0 ? '' : film.place(stage.event) + ' ' + film.text(stage.event);
}

/**
 * Goes to the next violation of this variant, or of a variant after it.
 *
 * @param {!Stage} stage
 */
function nextViolation(stage, by) {
  if (stage.jump(by, 'violation')) {
    revealPlayer(stage.film);
    return;
  }
  const count = stage.films.length;
  for (let further = 1; further <= count; further++) {
    const film = stage.films[(stage.film.number + by * further + count * further) % count];
    const moments = film.moments.filter(moment => moment.kind === 'violation');
    if (moments.length > 0) {
      stage.film = film;
      stage.look(by > 0 ? moments[0] : moments[moments.length - 1]);
      revealPlayer(film);
      return;
    }
  }
}

/**
 * Brings a variant's views on the screen.
 *
 * @param {!Film} film
 */
export function revealPlayer(film) {
  chooseVariant(film.anchor);
  const section = document.getElementById(film.anchor);
  const player = section && section.querySelector('.tale, .player');
  if (player) {
    land(player);
  }
}

function help() {
  let dialog = document.getElementById('keys');
  if (!dialog) {
    dialog = document.createElement('dialog');
    dialog.id = 'keys';
    const list = document.createElement('dl');
    KEYS.forEach(key => {
      const name = document.createElement('dt');
      const meaning = document.createElement('dd');
      name.textContent = key[0];
      meaning.textContent = key[1];
      list.appendChild(name);
      list.appendChild(meaning);
    });
    const title = document.createElement('h2');
    title.textContent = 'Keys';
    dialog.appendChild(title);
    dialog.appendChild(list);
    const note = document.createElement('p');
    note.textContent = 'Drag a drawing to move in time; turn the wheel with Shift or Ctrl held, or pinch,'
      + ' to see it closer; click a bar, a line or a point to go there.';
    dialog.appendChild(note);
    const close = document.createElement('button');
    close.type = 'button';
    close.textContent = 'Close';
    close.addEventListener('click', () => { dialog.close(); });
    dialog.appendChild(close);
    document.body.appendChild(dialog);
  }
  dialog.showModal();
  dialog.scrollTop = 0;
}

/** The first heading or sentence on the screen that is there in large type, too. */
function reading() {
  const marks = document.querySelectorAll('main :is(h2, h3, h4, .why li):not(.more *, .fold *)');
  return Array.from(marks).find(mark => mark.clientHeight > 0 && mark.getBoundingClientRect().top > 50);
}

/**
 * What is being read stays where it is, though everything above it grows.
 *
 * @param {!Stage} stage
 */
function large(stage) {
  const held = scrollY > 0 ? reading() : undefined;
  const top = held ? held.getBoundingClientRect().top : 0;
  const hold = () => {
    if (held) {
      scrollBy({ top: held.getBoundingClientRect().top - top, behavior: 'instant' });
    }
  };
  document.documentElement.classList.toggle('presenter');
  stage.changed();
  hold();
  const drawings = new ResizeObserver(hold); // they are drawn again, one after the other
  drawings.observe(document.body);
  setTimeout(() => { drawings.disconnect(); }, 1000);
}

/**
 * @param {!Stage} stage
 */
function variantBy(stage, by) {
  const count = stage.films.length;
  const film = stage.films[(stage.film.number + by + count) % count];
  stage.go(stage.at, { film, selection: null });
  revealPlayer(film);
}

/**
 * A step of the story of the variant that is read.
 *
 * @param {!Stage} stage
 */
function turn(stage, by) {
  if (stage.film.turn) {
    stage.film.turn(by);
    revealPlayer(stage.film);
  }
}

/**
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function keys(stage, signal) {
  document.addEventListener('keydown', event => {
    const tag = event.target.tagName;
    if (session.takenOver || (session.lesson && event.key !== 'l')
        || event.ctrlKey || event.metaKey || event.altKey || tag === 'SELECT' || tag === 'TEXTAREA'
        || (tag === 'INPUT' && event.target.type !== 'range' && event.target.type !== 'checkbox')) {
      return;
    }
    const slides = tag === 'INPUT' && event.target.type === 'range';
    const presses = tag === 'BUTTON' || tag === 'SUMMARY' || tag === 'INPUT' || tag === 'A';
    const acts = {
      ' ': presses ? null : () => { stage.play(!stage.playing, true); },
      'ArrowRight': slides ? null : () => event.shiftKey ? stage.jump(1) : stage.step(1),
      'ArrowLeft': slides ? null : () => event.shiftKey ? stage.jump(-1) : stage.step(-1),
      'n' () { turn(stage, 1); },
      'b' () { turn(stage, -1); },
      'v' () { nextViolation(stage, 1); },
      'V' () { nextViolation(stage, -1); },
      '+' () { stage.zoom(0.5); },
      '=' () { stage.zoom(0.5); },
      '-' () { stage.zoom(2); },
      '0' () { stage.show(0, stage.end); },
      '<' () { stage.faster(-1); },
      '>' () { stage.faster(1); },
      '[' () { variantBy(stage, -1); },
      ']' () { variantBy(stage, 1); },
      'a' () { takeOver(); },
      'l' () { toggleLesson(); },
      'p' () { large(stage); },
      '?': help
    };
    const act = acts[event.key];
    if (act) {
      event.preventDefault();
      act();
    }
  }, { signal });
}
