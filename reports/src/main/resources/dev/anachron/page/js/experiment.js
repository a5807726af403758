// What this page shows, and what becomes of it when something is changed.
import { address } from './address.js';
import { Draft } from './draft.js';
import { experimentFragment, offeredKnobs, readLink, seedIn } from './link.js';
import { place } from './place.js';
import { redraw, redrawVariant } from './redraw.js';
import { session } from './session.js';
import { simulator } from './simulator.js';

/** How long a reader rests before the other variants follow. */
const REST = 100;
/** How long a run that is no longer wanted may go on before the next one: most are nearly done. */
const GRACE = 1000;

/**
 * The knobs that a page offers: with exercises, only those that one of them allows.
 *
 * @param {!PageRequest} request
 * @param {!Array<!Knob>} knobs
 * @return {!Array<!Knob>}
 */
function allowed(request, knobs) {
  return knobs.filter(knob => !request.exercises || request.exercises.some(exercise =>
    exercise.change.length === 0 || exercise.change.some(path => (knob.path + '.').startsWith(path + '.'))));
}

class Experiment {
  /**
   * @param {!PageRequest} request
   */
  constructor(request) {
    /** @type {?} */
    this.call = null;
    request.knobs = allowed(request, request.knobs);
    this.original = request;
    this.yaml = request.yaml;
    this.seed = request.seed;
    this.knobs = request.knobs;
    /** Whether the text already has the changes of the page's command. */
    this.complete = false;
    /** The text that has these knobs. */
    this.known = request.yaml;
    /** By path, what was turned. */
    this.turned = new Map();
    this.listeners = [];
    this.wanted = 0;
    this.shown = 0;
    this.running = false;
    this.problem = '';
    /** What a link asked for that this page does not do. */
    this.refused = [];
    /** The changes of a link that wait for the knobs of its scenario. */
    this.linked = null;
    /** Whether all changes came with a link, and none from the reader. */
    this.borrowed = false;
    this.fragment = '';
    /** Ends when the fragment has the latest change. */
    this.packing = Promise.resolve();
    this.draft = new Draft();
    /** @type {function(boolean)} tells a link whether its run is shown, or the reader has changed something first */
    this.arrived = () => {};
    this.cancel = new AbortController();
  }

  on(listener) {
    this.listeners.push(listener);
  }

  tell() {
    this.listeners.forEach(listener => { listener(this); });
  }

  isEdited() {
    return this.yaml !== this.original.yaml;
  }

  isOriginal() {
    return !this.isEdited() && this.turned.size === 0 && this.seed === this.original.seed;
  }

  /** The text of the editor, which may not have run. */
  text() {
    return this.draft.text ?? this.yaml;
  }

  type(text) {
    this.draft.text = text;
    this.draft.keep(this.yaml);
    this.tell();
  }

  valueOfKnob(knob) {
    return this.turned.has(knob.path) ? this.turned.get(knob.path) : knob.value;
  }

  /**
   * The request that gives what is wanted now, with another value for one path.
   *
   * @param {!Array<string>=} variants
   * @param {string=} path
   * @param {string=} value
   */
  request(variants, path, value) {
    const turned = new Map(this.turned);
    if (path !== undefined) {
      turned.set(path, value);
    }
    const sets = (this.complete ? [] : this.original.sets).filter(set => !turned.has(set.slice(0, set.indexOf('=')).trim()));
    turned.forEach((to, of) => { sets.push(of + '=' + to); });
    return { name: this.isEdited() ? this.original.file : this.original.name,
      version: this.original.version, yaml: this.yaml, sets, seed: this.seed,
      variants: variants || (this.isEdited() ? [] : this.original.variants) };
  }

  /** Turns a knob; its own value takes the change back. */
  turn(knob, value) {
    this.borrowed = false;
    this.refused = [];
    if (value === knob.value) {
      this.turned.delete(knob.path);
    } else {
      this.turned.set(knob.path, value);
    }
    this.changedByReader();
  }

  reseed(seed) {
    this.refused = [];
    this.seed = seed;
    // The moment that is shown means nothing with another seed.
    session.stage.openAtStory(session.stage.film);
    this.changedByReader();
  }

  /** Another scenario, with its own knobs, and its own seed if it names another one. */
  edit(yaml) {
    this.borrowed = this.borrowed && yaml === this.yaml;
    this.refused = [];
    this.seed = seedIn(yaml) === seedIn(this.yaml) ? this.seed : seedIn(yaml);
    this.yaml = yaml;
    this.turned = new Map();
    this.linked = null;
    this.draft.text = this.draft.text === null ? null : yaml;
    this.draft.keep(yaml);
    this.changedByReader();
  }

  /**
   * Leaves the reader's work in an entry of the history, to which Undo and the browser's Back return.
   *
   * @param {string} fragment leads to that work
   */
  startAfresh(fragment) {
    const undo = { fragment, draft: address.notes()['draft'] ?? this.draft.name };
    this.draft = new Draft();
    address.push(fragment, { 'undo': undo, 'draft': this.draft.name });
    place.unsettle();
  }

  canUndo() {
    return Boolean(address.notes()['undo']) && this.draft.text === null;
  }

  undo() {
    const { fragment, draft } = address.notes()['undo'];
    place.write();
    address.go(fragment, { 'undo': null, 'draft': draft });
  }

  /**
   * Another scenario that needs no further changes.
   *
   * @param {string} yaml
   * @param {string} before the fragment of the report that it replaces
   */
  replace(yaml, before) {
    this.startAfresh(before);
    this.complete = true;
    this.seed = seedIn(yaml);
    this.edit(yaml);
  }

  /** Leaves the simulator to a run that is taken over. */
  suspend() {
    this.cancel.abort();
  }

  resume() {
    this.cancel = new AbortController();
    this.tell();
  }

  /**
   * Does what an address says, as far as this page offers it.
   *
   * @param {string} fragment
   * @return {!Promise<boolean>} whether its run is shown, and no other change came first
   */
  follow(fragment) {
    this.arrived(false);
    return new Promise(arrived => {
      this.arrived = arrived;
      readLink(fragment).then(link => this.arrived === arrived && this.take(link));
    });
  }

  take(link) {
    const yaml = link.yaml === null ? this.original.yaml : link.yaml;
    const before = JSON.stringify(this.request());
    const same = yaml === this.original.yaml;
    if (same || yaml !== this.known) {
      this.knobs = same ? this.original.knobs : [];
      this.known = same ? yaml : '';
    }
    this.refused = link.refused;
    this.complete = link.complete && !same;
    this.linked = yaml === this.known ? null : link.sets;
    this.turned = yaml === this.known ? offeredKnobs(link.sets, this.knobs, link.refused) : new Map();
    this.yaml = yaml;
    this.seed = link.seed || (same ? this.original.seed : seedIn(yaml));
    this.draft = Draft.open(yaml);
    if (JSON.stringify(this.request()) !== before) {
      this.borrowed = true;
      this.changed();
    } else if (!this.running) {
      this.rested();
    }
  }

  reset() {
    place.write();
    this.startAfresh(place.fragment());
    this.complete = false;
    this.yaml = this.original.yaml;
    this.knobs = this.original.knobs;
    this.known = this.yaml;
    this.seed = this.original.seed;
    this.turned = new Map();
    this.refused = [];
    this.draft.keep(this.yaml);
    this.changedByReader();
  }

  changedByReader() {
    this.arrived(false);
    this.changed();
  }

  changed() {
    const number = ++this.wanted;
    this.cancel.abort();
    this.cancel = new AbortController();
    if (this.running) {
      const call = this.call;
      setTimeout(() => { call.abort(); }, GRACE);
    }
    // While a slider moves, only its first place is written at once.
    const write = this.running ? place.writeSoon : place.write;
    this.packing = experimentFragment(this).then(text => {
      if (number === this.wanted) {
        this.fragment = text;
        write();
      }
    });
    this.tell();
    this.run();
  }

  /** The latest change is shown. */
  rested() {
    const arrived = this.arrived;
    this.tell();
    this.packing.then(() => true).then(arrived);
  }

  /** The knobs of an edited scenario, turned as a link says. */
  learn(text) {
    if (this.yaml === this.known) {
      return;
    }
    const knobs = allowed(this.original, /** @type {!Array<!Knob>} */ (JSON.parse(text || '[]')));
    this.known = this.yaml;
    this.knobs = knobs;
    if (this.linked !== null) {
      this.turned = offeredKnobs(this.linked, knobs, this.refused);
      this.linked = null;
      if (this.turned.size > 0) {
        this.changed();
      }
    }
  }

  /** The variant on the screen first, then all. What was changed meanwhile is run next. */
  run() {
    if (this.running) {
      return;
    }
    this.running = true;
    this.problem = '';
    this.tell();
    const number = this.wanted;
    const call = new AbortController();
    this.call = call;
    const film = session.stage && session.stage.film;
    const several = session.stage && session.stage.films.length > 1 && !this.isEdited();
    /** All variants, as soon as the reader rests: while a slider moves, each of its places is a change. */
    const whole = compute => rest().then(() => number === this.wanted ? compute(this.request(), call.signal) : null);
    const beside = several && simulator.several() ? whole(simulator.pageBeside) : null;
    if (beside) {
      beside.catch(() => { /* it is reported below, unless something else is wanted by then */ });
    }
    const first = several
      ? simulator.page(this.request([film.variant]), call.signal).then(page => redrawVariant(page, film.variant))
      : Promise.resolve();
    first.then(() => {
      if (number !== this.wanted) {
        return null;
      }
      return (beside || (several ? whole(simulator.page)
        : simulator.page(this.request(), call.signal))).then(page => {
        if (page && number === this.wanted) {
          return redraw(page).then(() => {
            this.shown = number;
            this.learn(page.knobs);
          });
        }
        return null;
      });
    }).catch(failure => {
      if (number === this.wanted) {
        this.problem = failure.message;
        this.shown = number;
      }
    }).then(() => {
      this.running = false;
      if (this.shown !== this.wanted) {
        this.run();
      } else {
        this.rested();
      }
    });
  }
}

function rest() {
  return new Promise(go => { setTimeout(go, REST); });
}

/** The page's own request, if there is a simulator for it. */
export function openExperiment() {
  const text = document.querySelector('script[data-request]');
  if (!text) {
    return Promise.resolve(null);
  }
  return simulator.ready().then(ready => ready ? new Experiment(/** @type {!PageRequest} */ (JSON.parse(text.textContent))) : null);
}
