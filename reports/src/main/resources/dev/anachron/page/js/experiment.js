// What this page shows, and what becomes of it when something is changed.
import { address } from './address.js';
import { Draft } from './draft.js';
import { experimentFragment, offeredKnobs, readLink } from './link.js';
import { place } from './place.js';
import { keepOrigin, originOf } from './progress.js';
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
    request.written = request.written ?? request.yaml;
    this.original = request;
    this.yaml = request.yaml;
    /** The text with all changes and the seed in it, as the editor shows it. */
    this.written = request.written;
    /** @type {?string} null for the seed of the text, which only the simulator reads */
    this.seed = request.seed;
    this.shownSeed = request.seed;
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
    this.fragment = '';
    /** Ends when the fragment has the latest change. */
    this.packing = Promise.resolve();
    this.draft = new Draft();
    /**
     * @type {function(boolean)} tells a link whether its run is shown, or the reader has changed
     *     something first
     */
    this.arrived = () => {};
    this.cancel = new AbortController();
  }

  on(listener) {
    this.listeners.push(listener);
  }

  tell() {
    this.listeners.forEach(listener => { listener(this); });
  }

  /** The seed that is wanted, as far as it is known. */
  currentSeed() {
    return this.seed ?? this.shownSeed;
  }

  isEdited() {
    return this.complete || this.yaml !== this.original.yaml;
  }

  isOriginal() {
    return !this.isEdited() && this.turned.size === 0 && this.seed === this.original.seed;
  }

  /** The text of the editor, which may not have run. */
  text() {
    return this.draft.text ?? this.written;
  }

  /** @return {!Work} the changes, by which the browser knows their origin */
  work() {
    return { yaml: this.yaml, sets: this.linked ?? Array.from(this.turned, set => set.join('=')) };
  }

  /**
   * @return {!Array<number>} the tasks for which some work is someone else's: all, if it was not
   *     made in this browser
   */
  borrowed(/** !Work */ work) {
    const isStart = work.yaml === this.original.yaml && work.sets.length === 0;
    return isStart ? [] : originOf(work) ?? this.original.exercises.map((unused, i) => i + 1);
  }

  /** A change has the origin of the work that was changed. */
  inherit(/** !Work */ from) {
    if (this.original.exercises) {
      keepOrigin(this.work(), this.borrowed(from));
    }
  }

  type(text) {
    this.draft.from = this.text() === this.written ? this.work() : this.draft.from;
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
    const from = this.work();
    this.refused = [];
    if (value === knob.value) {
      this.turned.delete(knob.path);
    } else {
      this.turned.set(knob.path, value);
    }
    this.inherit(from);
    this.changedByReader();
  }

  reseed(seed) {
    this.refused = [];
    this.seed = seed;
    // The moment that is shown means nothing with another seed.
    session.stage.openAtStory(session.stage.film);
    this.changedByReader();
  }

  /**
   * Takes a text, with no knob turned and no other seed.
   *
   * @param {string} yaml
   * @param {boolean} complete whether it has the changes of the page's command
   */
  begin(yaml, complete) {
    const original = this.original;
    const same = yaml === (complete ? original.written : original.yaml);
    this.complete = complete && !same;
    this.yaml = same ? original.yaml : yaml;
    this.written = same ? original.written : yaml;
    this.seed = same ? original.seed : null;
    this.turned = new Map();
    this.linked = null;
    if (same) {
      this.knobs = original.knobs;
      this.known = original.yaml;
    }
  }

  /** Runs a text as it is: knobs and seed follow it. */
  edit(yaml) {
    const from = yaml === this.written ? this.work() : this.draft.from ?? this.work();
    this.refused = [];
    if (yaml !== this.written) {
      this.begin(yaml, true);
    }
    this.draft.text = this.draft.text === null ? null : yaml;
    this.draft.from = this.work();
    this.draft.keep(this.yaml);
    this.inherit(from);
    this.changedByReader();
  }

  /**
   * Leaves the reader's work in an entry of the history, to which Undo and the browser's Back
   * return.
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
    this.begin(yaml, true);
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
    const before = JSON.stringify(this.request());
    const written = this.written;
    this.begin(link.yaml ?? this.original.yaml, link.complete && link.yaml !== null);
    const yaml = this.yaml;
    if (yaml !== this.known) {
      this.knobs = [];
      this.known = '';
    }
    this.refused = link.refused;
    this.linked = yaml === this.known ? null : link.sets;
    this.turned = yaml === this.known ? offeredKnobs(link.sets, this.knobs, link.refused) : new Map();
    this.seed = link.seed ?? this.seed;
    this.draft = Draft.open(yaml);
    if (JSON.stringify(this.request()) !== before) {
      this.changed();
      return;
    }
    this.written = written;
    if (!this.running) {
      this.rested();
    }
  }

  reset() {
    place.write();
    this.startAfresh(place.fragment());
    this.begin(this.original.yaml, false);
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

  /**
   * Takes the seed and the text of the run that is shown, and the knobs of an edited scenario,
   * turned as a link says.
   *
   * @param {?} scenario as in dev.anachron.browser.Workbench.Page
   */
  learn(scenario) {
    if (this.draft.text === this.written) {
      this.draft.text = scenario['written'];
      this.draft.keep(this.yaml);
    }
    this.written = scenario['written'];
    this.shownSeed = scenario['seed'];
    if (this.yaml === this.known) {
      return;
    }
    const knobs = allowed(this.original, scenario['knobs']);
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
    /**
     * All variants, as soon as the reader rests: while a slider moves, each of its places is a
     * change.
     */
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
            if (number === this.wanted) {
              this.learn(JSON.parse(page.scenario));
            }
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
