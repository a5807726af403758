// These helpers only add comfort: the page says everything without them.
import { address } from './address.js';
import { readPlace } from './link.js';
import { place } from './place.js';
import { addSaveButtons } from './save.js';
import { session } from './session.js';
import { forWindows } from './shell.js';

const COPIED = 'Copied';
const COPIED_MILLIS = 1500;

/** Copies a text into the clipboard. A page opened as a file may lack the newer interface. */
export function copyText(source, button) {
  const range = document.createRange();
  range.selectNodeContents(source);
  const selection = getSelection();
  selection.removeAllRanges();
  selection.addRange(range);
  const done = () => {
    const label = button.textContent;
    if (label !== COPIED) {
      button.textContent = COPIED;
      setTimeout(() => { button.textContent = label; }, COPIED_MILLIS);
    }
  };
  const plainly = () => {
    if (document.execCommand('copy')) {
      done();
    }
  };
  if (navigator.clipboard && isSecureContext) {
    navigator.clipboard.writeText(source.textContent).then(done, plainly);
  } else {
    plainly();
  }
}

/** Copies the address of the moment that is shown. */
export function shareLink(button) {
  // An edited scenario is packed first.
  Promise.resolve(session.experiment?.packing).then(() => {
    if (!session.takenOver) {
      place.writeMoment();
    }
    const link = document.createElement('span');
    link.textContent = address.link();
    button.after(link);
    copyText(link, button);
    link.remove();
  });
}

function copies(signal) {
  document.querySelectorAll('[data-copy]').forEach(button => {
    button.hidden = false;
    button.addEventListener('click', () => {
      copyText(document.getElementById(button.getAttribute('data-copy')), button);
    }, { signal });
    atEnd(signal, () => { button.hidden = true; });
  });
}

/** The command at the top, as the command prompt of Windows takes it. */
function translates(signal) {
  const code = document.getElementById('command');
  const copy = code && document.querySelector('[data-copy=command]');
  const plain = code ? code.textContent : '';
  const other = code ? forWindows(plain) : '';
  if (other === '' || other === plain) {
    return;
  }
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'copy';
  button.textContent = 'Windows';
  button.setAttribute('aria-pressed', 'false');
  button.addEventListener('click', () => {
    const isOther = code.textContent === plain;
    code.textContent = isOther ? other : plain;
    button.setAttribute('aria-pressed', String(isOther));
  });
  copy.after(button);
  atEnd(signal, () => {
    button.remove();
    code.textContent = plain;
  });
}

/** A sentence and the bar it speaks of light up together. */
function lights(section, signal) {
  const light = event => {
    const target = event.target.closest('[data-op]');
    section.querySelectorAll('.lit').forEach(one => { one.classList.remove('lit'); });
    if (target && event.type !== 'mouseout' && event.type !== 'focusout') {
      section.querySelectorAll('[data-op="' + target.dataset.op + '"]').forEach(one => {
        one.classList.add('lit');
      });
    }
  };
  ['mouseover', 'mouseout', 'focusin', 'focusout'].forEach(type => {
    section.addEventListener(type, light, { signal });
  });
}

/** Timelines can be drawn larger; their box then scrolls. */
function enlarges(figure, signal) {
  const drawing = figure.querySelector('svg.timeline');
  const bar = document.createElement('div');
  bar.className = 'zoom';
  [1, 2, 4].forEach(factor => {
    const button = document.createElement('button');
    button.type = 'button';
    button.textContent = factor + '×';
    button.setAttribute('aria-label', 'Draw ' + factor + '× as large');
    button.setAttribute('aria-pressed', String(factor === 1));
    button.addEventListener('click', () => {
      drawing.style.width = factor * 100 + '%';
      bar.querySelectorAll('button').forEach(other => {
        other.setAttribute('aria-pressed', String(other === button));
      });
    });
    bar.appendChild(button);
  });
  figure.insertBefore(bar, figure.firstChild);
  atEnd(signal, () => {
    bar.remove();
    drawing.removeAttribute('style');
  });
}

/** The variant that is shown; empty if all are. */
let chosen = '';

/** Takes back what {@link chooseVariant} did. */
function chooseNone() {
  chosen = '';
  document.querySelectorAll('.variant.chosen').forEach(one => { one.classList.remove('chosen'); });
  document.querySelectorAll('.remedies a').forEach(link => {
    link.removeAttribute('aria-current');
  });
  document.querySelectorAll('.answer .glance.copied').forEach(copy => { copy.remove(); });
}

/**
 * Shows one variant in place of the others, with its picture on top.
 *
 * @param {string} anchor
 */
export function chooseVariant(anchor) {
  const section = document.getElementById(anchor);
  if (anchor === chosen || !section) {
    return;
  }
  chooseNone();
  chosen = anchor;
  section.classList.add('chosen');
  document.querySelectorAll('.remedies a[href="#' + anchor + '"]').forEach(link => {
    link.setAttribute('aria-current', 'true');
  });
  document.querySelectorAll('.answer .watch').forEach(link => { link.setAttribute('href', '#' + anchor); });
  const first = document.querySelector('.answer .glance');
  const own = section.querySelector('.pictured .glance');
  if (first && own) {
    const copy = own.cloneNode(true);
    copy.classList.add('copied');
    first.before(copy);
  }
}

/**
 * The variant that the address names, or else the one whose picture answers the question.
 *
 * @return {?Element}
 */
export function firstVariant() {
  const variants = Array.from(document.querySelectorAll('.variant'));
  return variants.find(one => one.id === readPlace(address.fragment()).anchor)
    || document.querySelector('.variant.shown');
}

function oneAtATime(signal) {
  const first = firstVariant();
  if (first) {
    chooseVariant(first.id);
    atEnd(signal, chooseNone);
  }
}

/** Undoes something when the page is stopped. */
export function atEnd(signal, undo) {
  signal.addEventListener('abort', undo, { once: true });
}

/** Opens the folds around an element, and the one that is all of its content. */
function unfold(element) {
  const start = element.querySelector(':scope > details:only-child') || element;
  for (let fold = start.closest('details'); fold; fold = fold.parentElement.closest('details')) {
    fold.setAttribute('open', '');
  }
}

/** Leads to the part that the address names, if a fold hides it. */
export function landInFold() {
  const target = document.getElementById(address.fragment().slice(1));
  if (target && target.matches('details *, :has(> details:only-child)')) {
    land(target);
  }
}

/**
 * Scrolls to an element and keeps it in its place while drawings above it get their height, until
 * the reader moves the page by hand.
 */
export function land(element) {
  const held = new AbortController();
  landed.abort();
  landed = held;
  unfold(element);
  element.scrollIntoView({ block: 'start', behavior: 'instant' });
  const top = element.getBoundingClientRect().top;
  const watch = new ResizeObserver(() => {
    const moved = element.getBoundingClientRect().top - top;
    if (Math.abs(moved) > 1) {
      scrollBy({ top: moved, behavior: 'instant' });
    }
  });
  watch.observe(document.querySelector('main') || document.body);
  held.signal.addEventListener('abort', () => { watch.disconnect(); }, { once: true });
  ['wheel', 'touchmove', 'pointerdown', 'keydown'].forEach(type => {
    addEventListener(type, () => { held.abort(); }, { passive: true, signal: held.signal });
  });
}

let landed = new AbortController();

/** Whether the reader has left the page where it last landed. */
export function isLanding() {
  return !landed.signal.aborted;
}

/** Chooses a variant, and lets its story begin. */
function turnTo(anchor) {
  const stage = session.stage;
  const film = stage && stage.films.find(one => one.anchor === anchor);
  chooseVariant(anchor);
  if (film && film.story.length > 0) {
    stage.openAtStory(film);
  } else if (film) {
    stage.go(stage.at, { film, selection: null });
  }
}

/**
 * A link within the page leads to its section. A card only changes the picture above it, so the
 * page stays.
 */
function lands(signal) {
  document.addEventListener('click', event => {
    const link = event.target.closest('a[href^="#"]');
    const target = link && document.getElementById(link.hash.slice(1));
    if (target && !event.defaultPrevented) {
      event.preventDefault();
      place.visit(target.id, () => target.matches('.variant') && turnTo(target.id));
      const goal = link.matches('.watch, .skip') && target.querySelector('.tale') || target;
      if (!link.closest('.remedies')) {
        land(goal);
      }
      if (link.matches('.watch, .skip')) {
        goal.setAttribute('tabindex', '-1');
        goal.focus({ preventScroll: true });
      }
    }
  }, { signal });
  // With a player, arrival.js follows the address.
  address.onChange(() => {
    if (!session.stage) {
      oneAtATime(signal);
      landInFold();
    }
  }, signal);
}

/** Adds the controls that work without a player. */
export function furnish(signal) {
  copies(signal);
  translates(signal);
  addSaveButtons(signal);
  document.querySelectorAll('.variant').forEach(section => { lights(section, signal); });
  document.querySelectorAll('figure.wide').forEach(figure => { enlarges(figure, signal); });
  oneAtATime(signal);
  lands(signal);
}
