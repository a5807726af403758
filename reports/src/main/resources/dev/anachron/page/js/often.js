// "How often?" runs a variant with many seeds, as a sweep does, and counts the failures that the
// page shows.
import { button, make, patch, press, sketch } from './elements.js';
import { inTurn, shareText } from './outcomes.js';
import { session } from './session.js';
import { simulator } from './simulator.js';

const SEEDS = 100;
/** Further seeds are listed on request. */
const LISTED = 8;

/** The failures of one variant, by seed. */
class Count {
  /** @param {string} variant */
  constructor(variant) {
    this.variant = variant;
    /** @type {!Array<string>} the names of the failures that are counted */
    this.names = [];
    /** @type {!Array<!RunFailures>} from seed 1 on */
    this.runs = [];
    this.problem = '';
    this.listsAll = false;
    this.stop = new AbortController();
  }

  /**
   * A failure that the page's own seed does not have is counted, too.
   *
   * @param {!RunFailures} run
   */
  add(run) {
    this.runs.push(run);
    const told = this.names.filter(name => run.all[name]?.state === 'failed').map(name => run.all[name].promise);
    this.names.push(...run.shown.filter(name => run.all[name] && !this.names.includes(name) && !told.includes(run.all[name].promise)));
  }

  /** @return {!Array<number>} */
  seeds(/** string */ name, /** string */ state) {
    return this.runs.flatMap((run, i) => ((run.all[name]?.state ?? 'untested') === state ? [i + 1] : []));
  }

  /** @return {string} */
  sentence(/** string */ name) {
    const { noun, clause } = this.runs.find(run => run.all[name])?.all[name] ?? { noun: name, clause: '' };
    const all = this.runs.length;
    const open = ['untested', 'undecided'].map(state => ({ state, count: this.seeds(name, state).length })).filter(one => one.count > 0);
    const rest = open.map(({ state, count }) => `${state} in ${count} of ${all}`).join(' and ');
    if (open.reduce((sum, one) => sum + one.count, 0) === all) {
      return `‘${this.variant}’ leaves ${noun} ${rest}.`;
    }
    return `‘${this.variant}’ ${clause} in ${shareText(this.seeds(name, 'failed').length, all)}.` + (rest === '' ? '' : ` This is ${rest}.`);
  }
}

export class HowOften {
  /**
   * @param {!Element} tools gets the button
   * @param {?} experiment
   */
  constructor(tools, experiment) {
    this.experiment = experiment;
    /** @type {?Count} */
    this.count = null;
    this.counted = '';
    this.button = press(tools, 'How often?', () => (this.isRunning() ? this.count.stop.abort() : this.start()));
    this.button.title = 'Run it with ' + SEEDS + ' seeds';
    this.box = make(/** @type {!Element} */ (tools.parentElement), 'div', 'odds');
    this.box.setAttribute('role', 'status');
  }

  /** @return {boolean} */
  isRunning() {
    return this.count !== null && !this.count.stop.signal.aborted;
  }

  /** @return {string} all that a count depends on */
  subject() {
    return JSON.stringify({ ...this.experiment.request([session.stage.film.variant]), seed: '' });
  }

  /** A count stays while the reader opens its seeds, and goes with any other change. */
  update() {
    if (this.count !== null && this.counted !== this.subject()) {
      this.count.stop.abort();
      this.count = null;
    }
    this.draw();
  }

  /** @return {void} */
  start() {
    const count = new Count(session.stage.film.variant);
    const signal = count.stop.signal;
    const request = this.experiment.request([count.variant]);
    const run = one => simulator.result(one, signal)
      .then(result => /** @type {!ResultVariant} */ (result.variants.find(variant => variant.name === count.variant)).mark.failures);
    const counted = seed => (session.takenOver ? count.stop.abort() : run({ ...request, seed: String(seed) }).then(failures => {
      count.add(failures);
      this.draw();
    }));
    this.count = count;
    this.counted = this.subject();
    signal.addEventListener('abort', () => this.draw());
    this.draw();
    // A cure is counted by the failure of another variant, so the first run has them all.
    run(this.experiment.request()).then(shown => {
      count.names = shown.asked;
      return inTurn(Array.from({ length: SEEDS }, (unused, i) => i + 1), signal, counted);
    }).catch(failure => {
      count.problem = signal.aborted ? '' : failure.message;
    }).then(() => count.stop.abort());
  }

  /** @param {number} seed */
  open(seed) {
    session.stage.openAtStory(session.stage.film); // a moment of one run means nothing in another
    this.experiment.reseed(String(seed));
  }

  /**
   * @param {!Count} count
   * @param {string} name
   * @return {!Sketch}
   */
  line(count, name) {
    const seeds = count.seeds(name, 'failed');
    const listed = count.listsAll ? seeds : seeds.slice(0, LISTED);
    const listAll = () => {
      count.listsAll = true;
      this.draw();
    };
    return sketch('div', { key: name }, [sketch('p', {}, count.sentence(name)), seeds.length === 0 ? null : sketch('p', { class: 'tools' }, [
      sketch('span', {}, 'Open a seed:'),
      ...listed.map(seed => button(String(seed), () => this.open(seed), { 'aria-pressed': String(seed) === this.experiment.currentSeed() })),
      listed === seeds || seeds.length <= LISTED ? null : button(`${seeds.length - LISTED} more`, listAll, { key: 'more' })])]);
  }

  /** @return {void} */
  draw() {
    this.button.textContent = this.isRunning() ? 'Stop' : 'How often?';
    this.box.setAttribute('aria-busy', String(this.isRunning()));
    if (this.count === null) {
      patch(this.box, []);
      return;
    }
    const count = this.count;
    const done = count.runs.length;
    const idle = count.runs.filter(run => run.undisturbed).length;
    const progress = this.isRunning() ? `Running seed ${Math.min(done + 1, SEEDS)} of ${SEEDS} …`
      : done === SEEDS ? `Seeds 1 to ${SEEDS}:` : `Stopped after ${done} of ${SEEDS} seeds. ${count.problem}`;
    patch(this.box, [sketch('p', { class: 'note' }, progress), ...(done === 0 ? [] : count.names.map(name => this.line(count, name))),
      ...(idle === 0 ? [] : [sketch('p', { key: 'idle' }, `In ${idle} of ${done}, no fault had an effect.`)])]);
  }
}
