// Keeps the address up to date with the report: variant, moment, step, part and changes. link.js
// reads that form.
import { address } from './address.js';
import { momentText } from './film.js';
import { session } from './session.js';
import { Stage } from './stage.js';

/** Browsers limit how often a page may change its address. */
const REST = 250;

/**
 * The address is left as it is until {@link view} gives something else, so an untouched page never
 * changes it.
 */
let settled = '';
/** The part of the page that the reader went to after the player last moved. */
let part = '';
let timer = 0;

/**
 * @param {!Stage} stage
 * @param {boolean} always whether to name the beginning of the story, too
 */
function moment(stage, always) {
  const { cast, film, at } = stage;
  const isOtherStep = cast?.film === film && film.story[cast.step].atNanos === at && film.stepAt(at) !== cast.step;
  const step = isOtherStep ? '/' + (cast.step + 1) : '';
  return always || step !== '' || at !== (film.story[0]?.atNanos ?? 0) ? '@' + momentText(at) + step : '';
}

/** @param {boolean=} withMoment */
function view(withMoment = false) {
  const stage = session.stage;
  const experiment = session.experiment;
  // While a change runs, the player's moment is still one of the old run.
  const isOld = experiment && experiment.shown !== experiment.wanted;
  return stage ? stage.film.anchor + (isOld ? '' : moment(stage, withMoment)) + (experiment?.fragment ?? '') : '';
}

function fragment() {
  const shown = view();
  if (shown === '' || shown === document.querySelector('.variant.shown')?.id) {
    return part === '' ? '' : '#' + part;
  }
  return '#' + shown + (part === '' || part === session.stage.film.anchor ? '' : '&part=' + encodeURIComponent(part));
}

export const place = {
  /** Whether the page is still on its way to what the address says. */
  arriving: false,

  /** @return {string} the fragment that leads to the report as it is shown */
  shown: fragment,

  /** @return {string} the same, or the one that the page is on its way to */
  fragment: () => (place.arriving ? address.fragment() : fragment()),

  /**
   * The page now shows what the address says.
   *
   * @param {string} named the part that it names
   */
  settle(named) {
    part = named;
    settled = view();
  },

  /** The address may no longer say what the page shows. */
  unsettle() {
    settled = '';
  },

  /** Brings the address up to date, unless another screen covers the report. */
  write() {
    clearTimeout(timer);
    if (session.lesson) {
      place.unsettle();
    } else if (!session.takenOver && !place.arriving && session.stage && view() !== settled) {
      place.settle('');
      address.replace(fragment());
    }
  },

  /** Does so when the reader rests. */
  writeSoon() {
    clearTimeout(timer);
    timer = setTimeout(place.write, REST);
  },

  /** Writes the moment in any case, since a link that is passed on should open at the player. */
  writeMoment() {
    if (!place.arriving) {
      place.settle('');
      address.replace('#' + view(true));
    }
  },

  /**
   * Adds an entry to the history for a link within the page.
   *
   * @param {string} named the part that it leads to
   * @param {function()} go shows it
   */
  visit(named, go) {
    place.write();
    place.arriving = false;
    go();
    place.settle(named);
    address.push(fragment());
  }
};
