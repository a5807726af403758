// What happened, as the page holds it: dev.anachron.player.Film, unpacked.
import { Access, Fate, Mark, NONE } from './codes.js';
import { upgradedFilm } from './legacy.js';

/** The last place of a sorted column that is not above a number; -1 when all are. */
export function lastNotAbove(column, number) {
  let low = 0;
  let high = column.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (column[middle] <= number) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low - 1;
}

export function summed(differences) {
  const column = new Float64Array(differences.length);
  let sum = 0;
  for (let i = 0; i < differences.length; i++) {
    sum += differences[i];
    column[i] = sum;
  }
  return column;
}

/** When each ended: never is after the end of the run. */
function ends(begins, lengths) {
  const column = new Float64Array(lengths.length);
  for (let row = 0; row < lengths.length; row++) {
    column[row] = lengths[row] < 0 ? Infinity : begins[row] + lengths[row];
  }
  return column;
}

function runningMaximum(column) {
  const most = new Float64Array(column.length);
  for (let i = 0; i < column.length; i++) {
    most[i] = i === 0 ? column[0] : Math.max(most[i - 1], column[i]);
  }
  return most;
}

/** The rows in the order of a column, with the sorted column itself. */
function ordered(column) {
  const rows = new Uint32Array(column.length);
  let sorted = true;
  for (let row = 0; row < rows.length; row++) {
    rows[row] = row;
    sorted = sorted && (row === 0 || column[row - 1] <= column[row]);
  }
  if (sorted) {
    return { rows, at: column };
  }
  rows.sort((a, b) => column[a] - column[b] || a - b);
  return { rows, at: Float64Array.from(rows, at => column[at]) };
}

export class Film {
  constructor(data, number) {
    const recorded = /** @type {!FilmData} */ (data);
    this.variant = recorded.variant;
    this.anchor = recorded.anchor;
    this.endNanos = recorded.endNanos;
    this.windows = recorded.windows;
    this.parties = recorded.parties;
    this.words = recorded.words;
    this.kinds = recorded.kinds;
    this.faults = recorded.faults;
    this.reigns = recorded.reigns;
    this.tenures = recorded.tenures;
    this.story = recorded.story;
    this.moments = recorded.moments;
    this.log = recorded.log;
    this.again = recorded.again;
    this.interior = recorded.interior;
    /** @type {!Map<string, string>} for a long set or list, whether it has the item of the story */
    this.briefs = new Map(recorded.briefs.map(one => [this.word(one.text), this.word(one.brief)]));
    /** @type {?} what {@code interiorOf} has made of it */
    this.inside = null;
    /** @type {?function(number, boolean)} shows a step of its story */
    this.tell = null;
    /** @type {?function(number)} goes on by some steps */
    this.turn = null;
    /** @type {?function(number, number): number} */
    this.pace = null;
    /** @type {number|undefined} */
    this.longestWay = undefined;
    this.number = number;
    const sent = summed(data.messages.sent);
    const invoked = summed(data.operations.invoked);
    // The data stays as it is: the same film may be shown again.
    this.events = /** @type {!FilmEvents} */ (Object.assign({}, data.events, { at: summed(data.events.at) }));
    this.messages = /** @type {!FilmMessages} */ (Object.assign({}, data.messages, { sent,
      ended: ends(sent, data.messages.ended), arrived: ends(sent, data.messages.arrived) }));
    this.operations = /** @type {!FilmOperations} */ (Object.assign({}, data.operations, { invoked,
      returned: ends(invoked, data.operations.returned) }));
    this.kind = /** @type {!EventKinds} */ ({});
    data.kinds.forEach((kind, i) => { this.kind[kind] = i; });
    this.rowOf = new Map();
    this.operations.id.forEach((id, row) => { this.rowOf.set(id, row); });
    this.latestEnd = runningMaximum(this.operations.returned);
    this.byEnd = ordered(this.messages.ended);
    this.begun = ordered(this.messages.sent);
    this.eventOf = this.firstAndLast();
    this.processes = this.processSpans();
  }

  word(number) {
    return number === NONE ? '' : this.words[number];
  }

  name(party) {
    return party === NONE ? '' : this.parties[party].name;
  }

  /** The last event that has happened; -1 before the first. */
  eventAt(nanos) {
    return lastNotAbove(this.events.at, nanos);
  }

  /**
   * @return {number} the step of the story that a moment alone stands for: the first of the latest
   *     ones; -1 before the story
   */
  stepAt(/** number */ nanos) {
    // A link rounds its moment to microseconds.
    const latest = this.story.filter(one => one.atNanos <= nanos + 500).pop();
    return this.story.findIndex(one => one.atNanos === latest?.atNanos);
  }

  /** Where a window is in which nothing is left out; null between them. */
  windowAt(nanos) {
    return this.windows.find(one => nanos >= one.fromNanos && nanos <= one.toNanos) || null;
  }

  isMessage(event) {
    return this.events.kind[event] <= this.kind.dropped && this.events.link[event] !== NONE;
  }

  /** What happened, as the transcript says it, without the time. */
  text(event) {
    if (!this.isMessage(event)) {
      return this.word(this.events.text[event]);
    }
    const row = this.events.link[event];
    const text = this.word(this.messages.text[row]);
    const kind = this.events.kind[event];
    if (kind === this.kind.sent) {
      return '→ ' + this.name(this.messages.to[row]) + '  ' + text;
    }
    if (kind === this.kind.delivered) {
      const waited = this.messages.ended[row] - this.messages.arrived[row];
      return '← ' + this.name(this.messages.from[row]) + '  ' + text
        + (waited > 0 ? ' (waited ' + spanText(waited) + ')' : '')
        + (this.messages.fate[row] === Fate.COPY ? ' (once more)' : '');
    }
    return '✕ from ' + this.name(this.messages.from[row]) + '  ' + text
      + ' (' + this.word(this.messages.why[row]) + ')';
  }

  place(event) {
    return this.events.party[event] === NONE ? 'fault' : this.name(this.events.party[event]);
  }

  /** Whether a node leads that another has outvoted. */
  isOutvoted(party, nanos) {
    return this.reigns.some(reign => reign.party === party && reign.outvotedNanos <= nanos && nanos < reign.toNanos);
  }

  /**
   * The row of the operation that a message of a client belongs to; -1 when it is between nodes.
   */
  operationOf(message) {
    return this.rowOf.get(this.messages.operation[message]) ?? NONE;
  }

  /** Whether it brings a client a value that is older than it should be. */
  isWrongAnswer(message) {
    const to = this.messages.to[message];
    const row = this.parties[to].client ? this.operationOf(message) : NONE;
    return row !== NONE && this.operations.mark[row] === Mark.OLD && this.operations.kind[row] === Access.READ
      && this.operations.returned[row] === this.messages.ended[message];
  }

  /**
   * What a client's message says in a word: {@code read}, {@code write 9202}, {@code 8102},
   * {@code done}.
   */
  shortText(message) {
    const row = this.operationOf(message);
    if (row === NONE) {
      return this.word(this.messages.type[message]);
    }
    if (this.parties[this.messages.from[message]].client) {
      return this.word(this.operations.brief[row]);
    }
    const ends = this.operations.returned[row] === this.messages.ended[message];
    const result = this.operations.result[row];
    const text = !ends ? this.word(this.messages.type[message])
      : this.operations.kind[row] === Access.READ && result !== NONE ? this.word(result) : 'done';
    return this.briefs.get(text) ?? (text.length > 28 ? text.slice(0, 26) + '…' : text); // a large set would cover the nodes
  }

  /** The first and the last event of each message, and of each operation by its row. */
  firstAndLast() {
    const messages = { first: new Int32Array(this.messages.from.length).fill(NONE),
      last: new Int32Array(this.messages.from.length).fill(NONE) };
    const operations = { first: new Int32Array(this.operations.id.length).fill(NONE),
      last: new Int32Array(this.operations.id.length).fill(NONE) };
    for (let event = 0; event < this.events.at.length; event++) {
      const link = this.events.link[event];
      if (link === NONE) {
        continue;
      }
      const kind = this.events.kind[event];
      let into = null;
      let row = link;
      if (kind <= this.kind.dropped) {
        into = messages;
      } else if (kind === this.kind.invoked || kind === this.kind.completed) {
        into = operations;
        row = this.rowOf.has(link) ? this.rowOf.get(link) : NONE;
      }
      if (into !== null && row !== NONE) {
        if (into.first[row] === NONE) {
          into.first[row] = event;
        }
        into.last[row] = event;
      }
    }
    return { message: messages, operation: operations };
  }

  /** While each party was down or paused. */
  processSpans() {
    const spans = this.parties.map(() => []);
    const stops = new Set(this.events.stops);
    for (let event = 0; event < this.events.at.length; event++) {
      if (this.events.kind[event] !== this.kind.process || this.events.party[event] === NONE) {
        continue;
      }
      const own = spans[this.events.party[event]];
      const open = own.length > 0 && own[own.length - 1].to === Infinity ? own[own.length - 1] : null;
      if (open !== null) {
        open.to = this.events.at[event];
      }
      if (stops.has(event)) {
        own.push({ from: this.events.at[event], to: Infinity, what: this.word(this.events.text[event]) });
      }
    }
    return spans;
  }

  /**
   * So many of these clients; those that the story is about and those with wrong answers come
   * first.
   */
  foremost(clients, most) {
    const told = new Set(this.story.map(sentence => sentence.operation));
    const first = new Set();
    this.operations.client.forEach((client, row) => {
      if (told.has(this.operations.id[row]) || this.operations.mark[row] !== Mark.NONE) {
        first.add(client);
      }
    });
    return clients.slice().sort((a, b) => Number(first.has(b)) - Number(first.has(a)) || a - b).slice(0, most).sort((a, b) => a - b);
  }

  /** In words: {@code c1 read x → 3 (ok)}. */
  operationText(row) {
    const operations = this.operations;
    const outcome = this.word(operations.outcome[row]);
    const asked = this.name(operations.client[row]) + ' ' + this.word(operations.call[row]);
    return asked
      + (operations.result[row] === NONE ? '' : ' → ' + this.word(operations.result[row]))
      + (outcome === 'ok' ? '' : ' (' + outcome + ')');
  }

  /** From when to when. */
  operationSpan(row) {
    const end = this.operations.returned[row];
    return momentText(this.operations.invoked[row]) + ' to '
      + (end === Infinity ? 'never' : momentText(end));
  }

  messageText(row) {
    const messages = this.messages;
    const fates = ['delivered', 'lost', 'under way', 'delivered once more'];
    const why = this.word(messages.why[row]);
    const sent = this.name(messages.from[row]) + ' → ' + this.name(messages.to[row]) + '  ' + this.word(messages.text[row]);
    return sent + ': ' + fates[messages.fate[row]]
      + (why === '' ? '' : ' (' + why + ')')
      + (messages.ended[row] === Infinity
        ? '' : ' after ' + spanText(messages.ended[row] - messages.sent[row]));
  }

  /** What a picture of its messages has marks for. */
  told() {
    const told = new Set(this.reigns.length > 0 ? ['leads'] : []);
    this.messages.fate.forEach((fate, row) => {
      const ofClient = this.parties[this.messages.from[row]].client
        || this.parties[this.messages.to[row]].client;
      told.add(fate === Fate.LOST ? 'lost' : fate === Fate.COPY ? 'again' : ofClient ? 'client' : 'nodes');
    });
    return told;
  }

  /** Calls back with each message that is on its way somewhere in the span. */
  eachMessage(from, to, visit) {
    const begun = this.begun;
    const last = lastNotAbove(begun.at, to);
    // A message on its way is rarely older than a few seconds; those that are, are kept apart.
    for (let i = last; i >= 0; i--) {
      const row = begun.rows[i];
      if (this.messages.ended[row] >= from) {
        visit(row);
      } else if (begun.at[i] < from - this.longest()) {
        break;
      }
    }
  }

  /** How long the longest message was on its way. */
  longest() {
    if (this.longestWay === undefined) {
      this.longestWay = 0;
      for (let row = 0; row < this.messages.from.length; row++) {
        const end = Math.min(this.messages.ended[row], this.endNanos);
        this.longestWay = Math.max(this.longestWay, end - this.messages.sent[row]);
      }
    }
    return this.longestWay;
  }

  /** Calls back with each operation that is going on somewhere in the span. */
  eachOperation(from, to, visit) {
    const last = lastNotAbove(this.operations.invoked, to);
    for (let row = last; row >= 0 && this.latestEnd[row] >= from; row--) {
      if (this.operations.returned[row] >= from) {
        visit(row);
      }
    }
  }
}

/** {@code 3.204310s}: as transcripts write a moment. */
export function momentText(nanos) {
  const micros = Math.round(nanos / 1000);
  const whole = Math.floor(micros / 1e6);
  return whole + '.' + String(micros % 1e6 + 1e6).slice(1) + 's';
}

/** {@code 3.204 s}: as sentences write a moment. */
export function secondsText(nanos) {
  return (nanos / 1e9).toFixed(3) + ' s';
}

/** {@code 12.5 ms}: how long. */
export function spanText(nanos) {
  const units = [[1e9, 's'], [1e6, 'ms'], [1e3, 'µs'], [1, 'ns']];
  const unit = units.find(one => Math.abs(nanos) >= one[0]) || units[3];
  return Number((nanos / unit[0]).toPrecision(3)) + ' ' + unit[1];
}

/**
 * The bytes of a text in Base64. A loop takes a tenth of the time of {@code Uint8Array.from}.
 *
 * @param {string} text
 * @return {!Uint8Array}
 */
export function decodeBase64(text) {
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; i++) {
    bytes[i] = letters.charCodeAt(i);
  }
  return bytes;
}

/** A film's data from its text: JSON, plain or packed. */
function unpack(text) {
  if (text.trim()[0] === '{') {
    return Promise.resolve(JSON.parse(text));
  }
  const stream = new Blob([decodeBase64(text.trim())]).stream().pipeThrough(new DecompressionStream('deflate'));
  return new Response(stream).text().then(JSON.parse);
}

/** Films from their texts, in that order. */
export function readFilms(texts) {
  return Promise.all(texts.map((text, number) => unpack(text).then(data => new Film(upgradedFilm(data), number))));
}

/** The texts of all films that the page came with. */
export function filmTexts() {
  return Array.from(document.querySelectorAll('script[data-film]'), script => script.textContent);
}
