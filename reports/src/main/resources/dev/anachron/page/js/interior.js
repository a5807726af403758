// What the nodes were like: dev.anachron.player.NodeStates, made fit to be asked about any moment.
import { NONE } from './codes.js';
import { Film, lastNotAbove, summed } from './film.js';

/** A database reports only values. */
const NO_VERSIONS = { text: '', times: '', position: 0, epoch: 0, count: 0 };
/** The words for a process that does not run, by its last change. */
const STOPS = new Map([['CRASHED', 'down'], ['REFUSED', 'refuses to start'], ['PAUSED', 'paused']]);

/** The row that holds at a moment; -1 before the first. */
function rowAt(steps, nanos) {
  return lastNotAbove(steps.at, nanos);
}

/** By place what stood there, and how long the log was. */
function logOf(log) {
  const at = summed(log.at);
  const slots = new Map();
  const present = new Set();
  let last = 0;
  const lengths = { at: [], value: [] };
  for (let row = 0; row < at.length; row++) {
    const slot = log.slot[row];
    if (!slots.has(slot)) {
      slots.set(slot, { at: [], term: [], entry: [] });
    }
    const own = slots.get(slot);
    own.at.push(at[row]);
    own.term.push(log.term[row]);
    own.entry.push(log.entry[row]);
    if (log.term[row] === NONE) {
      present.delete(slot);
      while (last > 0 && !present.has(last)) {
        last--;
      }
    } else {
      present.add(slot);
      last = Math.max(last, slot);
    }
    if (row + 1 === at.length || at[row + 1] !== at[row]) {
      lengths.at.push(at[row]);
      lengths.value.push(last);
    }
  }
  return { slots, lengths };
}

class Interior {
  /**
   *
   * @param {!Film} film
   */
  constructor(film) {
    const data = film.interior;
    this.film = film;
    this.fields = film.parties.map(() => []);
    this.marks = film.parties.map(() => ({}));
    this.logs = new Map();
    this.objects = new Map();
    this.leases = film.parties.map(() => []);
    this.clocks = new Map();
    this.grips = data.grips;
    this.timeouts = new Map(data.timeouts.map(steps => [steps.party, Object.assign({}, steps, { at: summed(steps.at) })]));
    /** Where versions stand beside each other, none of them need be the newer one. */
    this.inOrder = data.versions.count.every(count => count === 1);
    this.versions = new Map(data.versions.text.map((word, row) => [word, { text: film.word(word), position: data.versions.position[row], epoch: data.versions.epoch[row],
        count: data.versions.count[row], times: film.word(data.versions.times[row]) }]));
    this.labels = new Map(data.entries.text.map((word, row) => [word, { id: film.word(data.entries.id[row]), brief: film.word(data.entries.brief[row]) }]));
    data.states.forEach(steps => {
      this.fields[steps.party].push(
        { name: steps.name, meaning: steps.meaning, at: summed(steps.at), value: steps.value });
    });
    data.marks.forEach(steps => {
      this.marks[steps.party][steps.name] = { at: summed(steps.at), value: steps.value };
    });
    data.logs.forEach(log => { this.logs.set(log.party, logOf(log)); });
    data.holdings.forEach(this.hold, this);
    data.leases.forEach(lease => {
      this.leases[lease.party].push({ name: lease.name, byWallClock: lease.byWallClock, backing: lease.backing,
        at: summed(lease.at), until: lease.until,
        ends: Float64Array.from(lease.ends, end => end === NONE ? Infinity : end) });
    });
    data.clocks.forEach(clock => {
      this.clocks.set(clock.party, Object.assign({}, clock, { at: summed(clock.at) }));
    });
  }

  hold(holding) {
    if (!this.objects.has(holding.object)) {
      this.objects.set(holding.object, { held: new Map(), hinted: new Map() });
    }
    const object = this.objects.get(holding.object);
    (holding.hint ? object.hinted : object.held).set(holding.party,
      { at: summed(holding.at), version: holding.version, value: holding.value });
  }

  /** What a field says; empty when there is no such field. */
  value(party, name, nanos) {
    const field = this.fields[party].find(one => one.name === name);
    return field === undefined ? '' : this.textOf(field, nanos);
  }

  textOf(field, nanos) {
    const row = rowAt(field, nanos);
    return row === NONE ? '' : this.film.word(field.value[row]);
  }

  /** Since when a field says what it says. */
  since(field, nanos) {
    const row = rowAt(field, nanos);
    return row === NONE ? -Infinity : field.at[row];
  }

  isDown(party, nanos) {
    const change = this.value(party, 'process', nanos);
    return change === 'CRASHED' || change === 'REFUSED';
  }

  isPaused(party, nanos) {
    return this.value(party, 'process', nanos) === 'PAUSED';
  }

  /** In words: why its process does not run, or else its role. */
  condition(party, nanos) {
    return STOPS.get(this.value(party, 'process', nanos)) || this.value(party, 'role', nanos);
  }

  /**
   * The name of its dev.anachron.spi.RoleKind; empty for OTHER, and while its process does not run.
   */
  roleKind(party, nanos) {
    return STOPS.has(this.value(party, 'process', nanos)) ? '' : this.value(party, 'role kind', nanos);
  }

  /** Its fields of one dev.anachron.spi.NodeState.Meaning.Kind. */
  fieldsOf(party, kind) {
    return this.fields[party].filter(field => field.meaning.kind === kind);
  }

  leads(party, nanos) {
    return this.value(party, 'leads', nanos) !== '';
  }

  /** {@code term 3}: by what a node tells old from new. */
  era(party, nanos) {
    const field = this.fieldsOf(party, 'EPOCH')[0] || this.fieldsOf(party, 'TOKEN')[0];
    const value = field === undefined ? '' : this.textOf(field, nanos);
    return value === '' ? '' : field.meaning.label + ' ' + value;
  }

  /** Up to where its log is committed, applied, in a snapshot; 0 when it is not. */
  mark(party, name, nanos) {
    const steps = this.marks[party][name];
    const row = steps === undefined ? NONE : rowAt(steps, nanos);
    return row === NONE ? 0 : Math.max(0, steps.value[row]);
  }

  /** The content of a position in a log: {term, entry}, or null. */
  entry(party, slot, nanos) {
    const own = this.logs.get(party).slots.get(slot);
    const row = own === undefined ? NONE : rowAt(own, nanos);
    return row === NONE || own.term[row] === NONE ? null
      : { term: own.term[row], entry: own.entry[row], at: own.at[row] };
  }

  /** Where a log ends. */
  last(party, nanos) {
    const lengths = this.logs.get(party).lengths;
    const row = rowAt(lengths, nanos);
    return Math.max(row === NONE ? 0 : lengths.value[row], this.mark(party, 'snapshot', nanos));
  }

  /** What is held of an object: {versions, value}, or null. */
  held(steps, nanos) {
    const row = steps === undefined ? NONE : rowAt(steps, nanos);
    return row === NONE || steps.value[row] === NONE ? null
      : { versions: this.versions.get(steps.version[row]) ?? NO_VERSIONS,
        value: this.film.word(steps.value[row]), at: steps.at[row] };
  }

  /** How far a node's clocks are ahead of true time. */
  clock(party, nanos) {
    const clock = this.clocks.get(party);
    const row = clock === undefined ? NONE : rowAt(clock, nanos);
    if (row === NONE) {
      return { monotonic: 0, wall: 0, uncertainty: 0 };
    }
    const seconds = (nanos - clock.at[row]) / 1e9;
    return { monotonic: clock.monotonic[row] + clock.monotonicPpb[row] * seconds,
      wall: clock.wall[row] + clock.wallPpb[row] * seconds,
      uncertainty: clock.uncertainty[row] };
  }

  /** A lease as it stands: {until, ends, over}, or null. */
  lease(lease, nanos) {
    const row = rowAt(lease, nanos);
    return row === NONE || lease.ends[row] <= lease.at[row] ? null
      : { until: lease.until[row], ends: lease.ends[row], over: lease.ends[row] <= nanos };
  }

  /**
   * A node's running timeout, by its own clock.
   *
   * @param {number} party
   * @param {number} nanos
   * @return {?Timeout}
   */
  timeout(party, nanos) {
    const steps = this.timeouts.get(party);
    const row = steps === undefined ? NONE : rowAt(steps, nanos);
    if (row === NONE || steps.name[row] === NONE) {
      return null;
    }
    const length = Math.max(1, steps.lengthMicros[row] * 1e3);
    const passed = nanos + this.clock(party, nanos).monotonic - steps.at[row] - steps.setMicros[row] * 1e3;
    const left = Math.max(0, Math.min(length, length - passed));
    return { name: this.film.word(steps.name[row]), leftNanos: left, share: left / length };
  }

  /**
   * The links of each fault that is active.
   *
   * @param {number} nanos
   * @return {!Array<!FilmGrip>}
   */
  gripsAt(nanos) {
    const film = this.film;
    return this.grips.filter(grip => {
      const fault = film.faults[grip.fault];
      return fault.atNanos <= nanos && (nanos < fault.untilNanos || fault.untilNanos >= film.endNanos);
    });
  }
}

/** The colours of the entries of logs, by their terms. */
export const TERM_COLOURS = ['#009e73', '#7b52ab', '#cc79a7', '#999933', '#868e97', '#c3cad2'];

/** Compares the newest of each, by position, then by epoch: 7@2 is older than 8@1. */
export function compareVersions(a, b) {
  return a.position - b.position || a.epoch - b.epoch;
}

/**
 * The same for every view of a film.
 *
 * @param {!Film} film
 */
export function interiorOf(film) {
  film.inside = film.inside || new Interior(film);
  return film.inside;
}
