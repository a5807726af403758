// What the nodes were like: dev.anachron.player.NodeStates, made fit to be asked about any moment.
(function () {
  'use strict';

  var NONE = -1;
  /** A database reports only values. */
  var NO_VERSIONS = { text: '', position: 0, epoch: 0, count: 0 };
  /** The words for a process that does not run, by its last change. */
  var STOPS = new Map([['CRASHED', 'down'], ['REFUSED', 'refuses to start'], ['PAUSED', 'paused']]);

  function summed(differences) {
    var column = new Float64Array(differences.length);
    var sum = 0;
    for (var i = 0; i < differences.length; i++) {
      sum += differences[i];
      column[i] = sum;
    }
    return column;
  }

  /** The row that holds at a moment; -1 before the first. */
  function rowAt(steps, nanos) {
    return Anachron.lastNotAbove(steps.at, nanos);
  }

  /**
   * @constructor
   *
   * @param {!Anachron.Film} film
   */
  function Interior(film) {
    var data = film.interior;
    this.film = film;
    this.fields = film.parties.map(function () { return []; });
    this.marks = film.parties.map(function () { return {}; });
    this.logs = new Map();
    this.objects = new Map();
    this.leases = film.parties.map(function () { return []; });
    this.clocks = new Map();
    this.grips = data.grips;
    this.timeouts = new Map((data.timeouts || []).map(function (steps) {
      return [steps.party, Object.assign({}, steps, { at: summed(steps.at) })];
    }));
    /** Where versions stand beside each other, none of them need be the newer one. */
    this.inOrder = data.versions.count.every(function (count) { return count === 1; });
    this.versions = new Map(data.versions.text.map(function (word, row) {
      return [word, { text: film.word(word), position: data.versions.position[row], epoch: data.versions.epoch[row],
        count: data.versions.count[row] }];
    }));
    this.labels = new Map(data.entries.text.map(function (word, row) {
      return [word, { id: film.word(data.entries.id[row]), brief: film.word(data.entries.brief[row]) }];
    }));
    data.states.forEach(function (steps) {
      this.fields[steps.party].push(
        { name: steps.name, meaning: steps.meaning, at: summed(steps.at), value: steps.value });
    }, this);
    data.marks.forEach(function (steps) {
      this.marks[steps.party][steps.name] = { at: summed(steps.at), value: steps.value };
    }, this);
    data.logs.forEach(function (log) { this.logs.set(log.party, logOf(log)); }, this);
    data.holdings.forEach(this.hold, this);
    data.leases.forEach(function (lease) {
      this.leases[lease.party].push({ name: lease.name, byWallClock: lease.byWallClock, backing: lease.backing,
        at: summed(lease.at), until: lease.until,
        ends: Float64Array.from(lease.ends, function (end) {
          return end === NONE ? Infinity : end;
        }) });
    }, this);
    data.clocks.forEach(function (clock) {
      this.clocks.set(clock.party, Object.assign({}, clock, { at: summed(clock.at) }));
    }, this);
  }

  /** By place what stood there, and how long the log was. */
  function logOf(log) {
    var at = summed(log.at);
    var slots = new Map();
    var present = new Set();
    var last = 0;
    var lengths = { at: [], value: [] };
    for (var row = 0; row < at.length; row++) {
      var slot = log.slot[row];
      if (!slots.has(slot)) {
        slots.set(slot, { at: [], term: [], entry: [] });
      }
      var own = slots.get(slot);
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
    return { slots: slots, lengths: lengths };
  }

  Interior.prototype = {
    hold: function (holding) {
      if (!this.objects.has(holding.object)) {
        this.objects.set(holding.object, { held: new Map(), hinted: new Map() });
      }
      var object = this.objects.get(holding.object);
      (holding.hint ? object.hinted : object.held).set(holding.party,
        { at: summed(holding.at), version: holding.version, value: holding.value });
    },

    /** What a field says; empty when there is no such field. */
    value: function (party, name, nanos) {
      var field = this.fields[party].find(function (one) { return one.name === name; });
      return field === undefined ? '' : this.textOf(field, nanos);
    },

    textOf: function (field, nanos) {
      var row = rowAt(field, nanos);
      return row === NONE ? '' : this.film.word(field.value[row]);
    },

    /** Since when a field says what it says. */
    since: function (field, nanos) {
      var row = rowAt(field, nanos);
      return row === NONE ? -Infinity : field.at[row];
    },

    isDown: function (party, nanos) {
      var change = this.value(party, 'process', nanos);
      return change === 'CRASHED' || change === 'REFUSED';
    },

    isPaused: function (party, nanos) {
      return this.value(party, 'process', nanos) === 'PAUSED';
    },

    /** In words: why its process does not run, or else its role. */
    condition: function (party, nanos) {
      return STOPS.get(this.value(party, 'process', nanos)) || this.value(party, 'role', nanos);
    },

    /** The name of its dev.anachron.spi.RoleKind; empty for OTHER, and while its process does not run. */
    roleKind: function (party, nanos) {
      return STOPS.has(this.value(party, 'process', nanos)) ? '' : this.value(party, 'role kind', nanos);
    },

    /** Its fields of one dev.anachron.spi.NodeState.Meaning.Kind. */
    fieldsOf: function (party, kind) {
      return this.fields[party].filter(function (field) { return field.meaning.kind === kind; });
    },

    leads: function (party, nanos) {
      return this.value(party, 'leads', nanos) !== '';
    },

    /** {@code term 3}: by what a node tells old from new. */
    era: function (party, nanos) {
      var field = this.fieldsOf(party, 'EPOCH')[0] || this.fieldsOf(party, 'TOKEN')[0];
      var value = field === undefined ? '' : this.textOf(field, nanos);
      return value === '' ? '' : field.meaning.label + ' ' + value;
    },

    /** Up to where its log is committed, applied, in a snapshot; 0 when it is not. */
    mark: function (party, name, nanos) {
      var steps = this.marks[party][name];
      var row = steps === undefined ? NONE : rowAt(steps, nanos);
      return row === NONE ? 0 : Math.max(0, steps.value[row]);
    },

    /** What stands in a place of a log: {term, entry}, or null. */
    entry: function (party, slot, nanos) {
      var own = this.logs.get(party).slots.get(slot);
      var row = own === undefined ? NONE : rowAt(own, nanos);
      return row === NONE || own.term[row] === NONE ? null
        : { term: own.term[row], entry: own.entry[row], at: own.at[row] };
    },

    /** Where a log ends. */
    last: function (party, nanos) {
      var lengths = this.logs.get(party).lengths;
      var row = rowAt(lengths, nanos);
      return Math.max(row === NONE ? 0 : lengths.value[row], this.mark(party, 'snapshot', nanos));
    },

    /** What is held of an object: {versions, value}, or null. */
    held: function (steps, nanos) {
      var row = steps === undefined ? NONE : rowAt(steps, nanos);
      return row === NONE || steps.value[row] === NONE ? null
        : { versions: this.versions.get(steps.version[row]) ?? NO_VERSIONS,
          value: this.film.word(steps.value[row]), at: steps.at[row] };
    },

    /** How far a node's clocks are ahead of true time. */
    clock: function (party, nanos) {
      var clock = this.clocks.get(party);
      var row = clock === undefined ? NONE : rowAt(clock, nanos);
      if (row === NONE) {
        return { monotonic: 0, wall: 0, uncertainty: 0 };
      }
      var seconds = (nanos - clock.at[row]) / 1e9;
      return { monotonic: clock.monotonic[row] + clock.monotonicPpb[row] * seconds,
        wall: clock.wall[row] + clock.wallPpb[row] * seconds,
        uncertainty: clock.uncertainty[row] };
    },

    /** A lease as it stands: {until, ends, over}, or null. */
    lease: function (lease, nanos) {
      var row = rowAt(lease, nanos);
      return row === NONE || lease.ends[row] <= lease.at[row] ? null
        : { until: lease.until[row], ends: lease.ends[row], over: lease.ends[row] <= nanos };
    },

    /**
     * A node's running time-out, by its own clock.
     *
     * @param {number} party
     * @param {number} nanos
     * @return {?Timeout}
     */
    timeout: function (party, nanos) {
      var steps = this.timeouts.get(party);
      var row = steps === undefined ? NONE : rowAt(steps, nanos);
      if (row === NONE || steps.name[row] === NONE) {
        return null;
      }
      var length = Math.max(1, steps.lengthMicros[row] * 1e3);
      var passed = nanos + this.clock(party, nanos).monotonic - steps.at[row] - steps.setMicros[row] * 1e3;
      var left = Math.max(0, Math.min(length, length - passed));
      return { name: this.film.word(steps.name[row]), leftNanos: left, share: left / length };
    },

    /**
     * The links of each fault that is active.
     *
     * @param {number} nanos
     * @return {!Array<!FilmGrip>}
     */
    gripsAt: function (nanos) {
      var film = this.film;
      return this.grips.filter(function (grip) {
        var fault = film.faults[grip.fault];
        return fault.atNanos <= nanos && (nanos < fault.untilNanos || fault.untilNanos >= film.endNanos);
      });
    }
  };

  /** The colours of the entries of logs, by their terms. */
  Anachron.TERM_COLOURS = ['#009e73', '#7b52ab', '#cc79a7', '#999933', '#868e97', '#c3cad2'];

  /** Compares the newest of each, by position, then by epoch: 7@2 is older than 8@1. */
  Anachron.compareVersions = function (a, b) {
    return a.position - b.position || a.epoch - b.epoch;
  };

  /**
   * The same for every view of a film.
   *
   * @param {!Anachron.Film} film
   */
  Anachron.inside = function (film) {
    film.inside = film.inside || new Interior(film);
    return film.inside;
  };
}());
