// Shows what the address says: when the page opens, and whenever the reader goes to another entry
// of the history.
import { address } from './address.js';
import { Film } from './film.js';
import { readPlace } from './link.js';
import { chooseVariant, isLanding, land, landInFold } from './page.js';
import { place } from './place.js';
import { session } from './session.js';
import { Stage } from './stage.js';
import { recall, remember } from './tab.js';
import { followTakeOver } from './takeover-start.js';
import { revealPlayer } from './transport.js';

/** Counts the arrivals, so that a slow one gives way to the next. */
let arrivals = 0;

/**
 * An address says microseconds: the event that it was made at may be a little later, or earlier.
 *
 * @param {!Film} film
 * @param {number} nanos
 */
function eventMeant(film, nanos) {
  const event = film.eventAt(nanos + 500);
  return event >= 0 && film.events.at[event] >= nanos - 500 ? film.events.at[event] : nanos;
}

/**
 * Says below the title that an address names a variant that is not here; with no name, takes it
 * back.
 *
 * @param {string} name
 * @param {!Array<!Film>} films
 */
function refuse(name, films) {
  document.getElementById('refused')?.remove();
  if (name !== '') {
    const said = document.createElement('p');
    said.id = 'refused';
    said.setAttribute('role', 'alert');
    said.textContent = 'This link names ‘' + name.slice(0, 60) + '’, which this page does not have. It has '
      + films.map(film => film.anchor).join(', ') + '.';
    document.querySelector('main').prepend(said);
  }
}

/**
 * @param {!Stage} stage
 * @param {!Film} film
 * @param {!LinkedPlace} linked
 */
function goTo(stage, film, { nanos, step }) {
  const told = [step, film.stepAt(nanos ?? 0)].find(one => Math.abs(film.story[one]?.atNanos - nanos) <= 500);
  if (nanos === null) {
    stage.openAtStory(film);
  } else if (film.tell && told !== undefined) {
    film.tell(told, false);
  } else {
    const meant = eventMeant(film, nanos);
    stage.leave();
    stage.closeTo(meant - 200e6, meant + 100e6);
    stage.go(meant, { film, selection: null });
  }
}

/**
 * Goes to the variant and the moment in the address.
 *
 * @param {!Stage} stage
 * @param {boolean} scrolls whether to bring them on the screen
 * @return {boolean} whether the address leads to the player
 */
export function openAddress(stage, scrolls) {
  const linked = readPlace(address.fragment());
  const film = stage.films.find(one => one.anchor === linked.anchor);
  const part = document.getElementById(linked.part);
  // The variant may belong to a scenario in the link, which has not run yet.
  refuse(!film && linked.nanos !== null && (!linked.isEdited || session.experiment) ? linked.anchor : '', stage.films);
  if (film) {
    chooseVariant(film.anchor);
    goTo(stage, film, linked);
  }
  const toPlayer = Boolean(film) && linked.nanos !== null && !part;
  if (scrolls && toPlayer) {
    revealPlayer(stage.film);
  } else if (scrolls && film && part) {
    land(part);
  }
  return toPlayer;
}

/**
 * Runs the changes in the address. Its moment belongs to that run, so it is opened again
 * afterwards.
 *
 * @param {boolean} scrolls
 */
function followChanges(scrolls) {
  const mine = ++arrivals;
  const fragment = address.fragment();
  const before = session.stage;
  place.arriving = true;
  session.experiment.follow(fragment).then(isShown => {
    if (mine !== arrivals || !place.arriving) {
      return;
    }
    place.arriving = false;
    if (isShown && session.stage !== before) {
      session.linked = openAddress(/** @type {!Stage} */ (session.stage), scrolls && isLanding());
    }
    if (isShown) {
      place.settle(readPlace(fragment).part);
    }
    place.writeSoon();
  });
}

/**
 * The browser scrolls back by itself in an entry that was visited before.
 *
 * @param {string} fragment
 */
function arrive(fragment) {
  const isNew = !address.notes()['visited'];
  const linked = readPlace(fragment);
  const stage = session.stage;
  address.note({ 'visited': true });
  if (session.experiment && followTakeOver(fragment) || session.lesson) {
    return;
  }
  const usual = stage.films.find(film => film.anchor === document.querySelector('.variant.shown')?.id);
  if (linked.anchor === '' && !isNew && usual && fragment !== place.fragment()) {
    stage.openAtStory(usual);
  } else if (isNew || place.arriving || fragment !== place.fragment()) {
    openAddress(stage, isNew);
  }
  const target = document.getElementById(fragment.slice(1));
  if (isNew && target?.matches('.variant')) {
    land(target);
  } else if (isNew) {
    landInFold();
  }
  place.settle(linked.part);
  if (session.experiment && isNew && /^#[\w-]+$/.test(fragment) && !session.experiment.isOriginal()) {
    // A bare name asks for no other run.
    address.replace(target ? place.fragment() : fragment, { 'draft': session.experiment.draft.name });
  } else if (session.experiment) {
    followChanges(isNew);
  }
}

/**
 * A reload takes the address that the page had when the reload began. If the page writes another
 * one before it ends, Chromium drops the entry's notes, and Undo with them. So the tab remembers
 * the entry that the page left.
 */
export function keepEntryAcrossReloads() {
  const left = recall('left entry');
  const isReload = performance.getEntriesByType('navigation')[0]?.['type'] === 'reload';
  if (isReload && left?.notes['visited'] && !address.notes()['visited']) {
    address.replace(left.fragment, left.notes);
  }
  addEventListener('pagehide', () => remember('left entry', { fragment: address.fragment(), notes: address.notes() }));
}

/** Follows the address from now on. The player is already at its moment. */
export function followAddress() {
  address.note({ 'visited': true });
  address.onChange(arrive);
  if (session.experiment && !followTakeOver(address.fragment())) {
    followChanges(true);
  }
}
