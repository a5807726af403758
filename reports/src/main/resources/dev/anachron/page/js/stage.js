// One playhead for all views, and what moves it.
import { Mark, NONE } from './codes.js';
import { Film } from './film.js';

export const SPEEDS = [0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3];

export function speedText(speed) {
  return speed >= 1 ? speed + '× as fast' : Math.round(1 / speed) + '× slower';
}

export class Stage {
  /**
   * @param {!Array<!Film>} films
   */
  constructor(films) {
    /** @type {number|undefined} */
    this.home = undefined;
    /** @type {function()} */
    this.write = () => {};
    this.films = films;
    this.end = Math.max.apply(null, films.map(film => film.endNanos));
    this.film = films[0];
    this.at = 0;
    this.event = -1;
    this.span = [0, this.end];
    this.selection = null;
    this.playing = false;
    this.speed = 0.1;
    this.listeners = [];
    this.asked = false;
    this.cast = null;
    /** @type {?PlainPicture} */
    this.plain = null;
  }

  /** Calls back, once an animation frame at most, when anything has changed. */
  on(listener) {
    this.listeners.push(listener);
  }

  /** Whether a message belongs to the step of the story that is shown. */
  isCast(film, message) {
    return this.cast !== null && this.cast.film === film && this.cast.messages.has(message);
  }

  /** Names the shown step, for drawings that depend on the step. */
  castKey(film) {
    return this.cast !== null && this.cast.film === film ? ' step ' + this.cast.step : '';
  }

  changed() {
    if (!this.asked) {
      this.asked = true;
      requestAnimationFrame(() => {
        this.asked = false;
        this.listeners.forEach(listener => { listener(this); });
      });
    }
  }

  /**
   * Moves the playhead to a moment.
   *
   * @param {number} nanos
   * @param {{film: (!Film|undefined), selection: (?Chosen|undefined), event: (number|undefined)}=}
   *     what
   */
  go(nanos, what) {
    what = what || {};
    this.film = what.film || this.film;
    this.at = Math.max(0, Math.min(nanos, this.end));
    this.event = what.event === undefined ? this.film.eventAt(this.at) : what.event;
    if (what.selection !== undefined) {
      this.selection = what.selection;
    }
    this.keepInSight();
    this.changed();
  }

  /** Stops the playhead, and removes all listeners. */
  close() {
    this.playing = false;
    this.listeners = [];
  }

  select(selection) {
    this.selection = selection;
    this.changed();
  }

  /** Sets the stretch of time that the views show. */
  show(from, to) {
    const length = Math.max(1000, Math.min(to - from, this.end));
    from = Math.max(0, Math.min(from, this.end - length));
    this.span = [from, from + length];
    this.changed();
  }

  /** Shows more or less time, around the playhead if the playhead is in sight. */
  zoom(factor) {
    const from = this.span[0];
    const length = this.span[1] - from;
    const inSight = this.at >= from && this.at <= this.span[1];
    const fixed = inSight ? this.at : from + length / 2;
    this.show(fixed - (fixed - from) * factor, fixed + (this.span[1] - fixed) * factor);
  }

  keepInSight() {
    const length = this.span[1] - this.span[0];
    if (this.at < this.span[0] || this.at > this.span[1]) {
      this.show(this.at - length / 2, this.at + length / 2);
    } else if (this.playing && this.at > this.span[0] + length * 0.8) {
      this.show(this.at - length * 0.4, this.at + length * 0.6);
    }
  }

  /** Looks at a moment closely: so that single messages can be told apart. */
  closeTo(from, to) {
    const margin = Math.max((to - from) * 0.5, 30e6);
    this.show(from - margin, to + margin);
  }

  /** Shows all steps of a story that are near a moment in one picture. */
  showStoryNear(/** !Film */ film, /** number */ nanos) {
    const times = film.story.map(one => one.atNanos).filter(at => Math.abs(at - nanos) < 600e6);
    this.closeTo(Math.min(nanos, ...times), Math.max(nanos, ...times));
  }

  /** Goes to the beginning of a film's story, or of a film without one. */
  openAtStory(/** !Film */ film) {
    this.film = film;
    if (film.tell) {
      film.tell(0, false);
    } else if (film.story.length === 0) {
      this.go(0, { film, selection: null });
    } else {
      this.showStoryNear(film, film.story[0].atNanos);
      this.go(film.story[0].atNanos, { film });
    }
    this.home = this.at;
  }

  /** Shows another moment than a step's: then nothing belongs to a step. */
  leave() {
    this.cast = null;
  }

  step(by) {
    this.leave();
    const events = this.film.events.at;
    const next = Math.max(0, Math.min(this.event + by, events.length - 1));
    if (events.length > 0) {
      this.go(events[next], { event: next, selection: this.selectionOf(next) });
    }
  }

  /** Finds the message, operation or fault of an event. */
  selectionOf(event) {
    const film = this.film;
    const link = film.events.link[event];
    if (link === NONE) {
      return null;
    }
    const kind = film.kinds[film.events.kind[event]];
    if (film.isMessage(event)) {
      return { kind: 'message', film, id: link };
    }
    if (kind === 'invoked' || kind === 'completed') {
      return { kind: 'operation', film, id: link };
    }
    return { kind: 'fault', film, id: link };
  }

  /**
   * Goes to the next moment of the film, or to the one before; only of one kind, if one is given.
   *
   * @param {number} by
   * @param {string=} kind
   */
  jump(by, kind) {
    this.leave();
    const at = this.at;
    const moments = this.film.moments.filter(moment => (kind === undefined || moment.kind === kind)
        && (by > 0 ? moment.atNanos > at : moment.atNanos < at));
    const next = by > 0 ? moments[0] : moments[moments.length - 1];
    if (next) {
      this.look(next);
    }
    return next;
  }

  /** Goes to a moment, near enough to see it. */
  look(moment) {
    if (this.span[1] - this.span[0] > 2e9) {
      this.closeTo(moment.atNanos - 200e6, moment.atNanos + 100e6);
    }
    this.go(moment.atNanos, { selection: this.proofAt(moment) });
  }

  /** The operation that ended a violation. */
  proofAt(moment) {
    const film = this.film;
    if (moment.kind !== 'violation') {
      return null;
    }
    const row = film.operations.returned.findIndex((nanos, i) => nanos === moment.atNanos && film.operations.mark[i] !== Mark.NONE);
    return row < 0 ? null : { kind: 'operation', film, id: film.operations.id[row] };
  }

  goToOperation(film, id) {
    const row = film.rowOf.get(id);
    if (row === undefined) {
      return;
    }
    const from = film.operations.invoked[row];
    const to = Math.min(film.operations.returned[row], film.endNanos);
    if (this.span[1] - this.span[0] > 2e9 || from < this.span[0] || to > this.span[1]) {
      this.closeTo(from, Math.min(to, from + 300e6));
    }
    this.go(to === film.endNanos ? from : to,
      { film, selection: { kind: 'operation', film, id } });
  }

  /**
   * @param {boolean} playing
   * @param {boolean=} resting whether slow motion rests at each step of the story, so that it can
   *     be read
   */
  play(playing, resting) {
    this.playing = playing;
    if (playing && this.at >= this.film.endNanos) {
      this.at = 0;
    }
    let before = null;
    const frame = now => {
      if (!this.playing) {
        return;
      }
      if (before !== null) {
        const due = this.at + (now - before) * 1e6 * this.speed;
        const next = resting && this.speed < 1 && this.film.pace ? this.film.pace(due, now) : due;
        if (next >= this.film.endNanos) {
          this.playing = false;
        }
        this.go(Math.min(next, this.film.endNanos));
      }
      before = now;
      requestAnimationFrame(frame);
    };
    if (playing) {
      requestAnimationFrame(frame);
    }
    this.changed();
  }

  faster(by) {
    const place = SPEEDS.indexOf(this.speed) + by;
    this.speed = SPEEDS[Math.max(0, Math.min(place, SPEEDS.length - 1))];
    this.changed();
  }
}
