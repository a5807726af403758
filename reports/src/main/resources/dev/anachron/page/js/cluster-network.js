// The network at the playhead: which links are cut, the sides of a partition, and the messages in
// flight.
import { Access, Fate, NIL, NONE } from './codes.js';
import { Film } from './film.js';
import { interiorOf } from './interior.js';

/**
 * A slow or held message leaves its sender as if it needed about this long for this share of its
 * way.
 */
const START_NANOS = 10e6;
const START_SHARE = 0.35;

export class ClusterNetwork {
  /** @param {!Array<!FilmGrip>} grips those of the faults that are active */
  constructor(grips) {
    this.cut = new Set();
    this.impaired = new Set();
    grips.forEach(grip => grip.from.forEach((from, i) => {
      (grip.cut[i] === 1 ? this.cut : this.impaired).add(from + ' ' + grip.to[i]);
    }));
  }

  /**
   * @param {number} from
   * @param {number} to
   * @return {boolean}
   */
  isCut(from, to) {
    return this.cut.has(from + ' ' + to);
  }

  /**
   * @param {number} a
   * @param {number} b
   * @return {boolean} whether messages pass in at least one direction
   */
  joins(a, b) {
    return !this.isCut(a, b) || !this.isCut(b, a);
  }

  /**
   * @param {number} a
   * @param {number} b
   * @return {string} {@code cut}, {@code one-way}, {@code impaired} or {@code healthy}
   */
  condition(a, b) {
    if (this.isCut(a, b) || this.isCut(b, a)) {
      return this.joins(a, b) ? 'one-way' : 'cut';
    }
    return this.impaired.has(a + ' ' + b) || this.impaired.has(b + ' ' + a) ? 'impaired' : 'healthy';
  }

  /**
   * The groups between which no message passes. A client that reaches several of them is in none.
   *
   * @param {!Array<number>} nodes
   * @param {!Array<number>} clients
   * @return {!Array<!Side>}
   */
  sides(nodes, clients) {
    const sides = [];
    for (let left = nodes; left.length > 0;) {
      const reached = new Set([left[0]]);
      reached.forEach(node => left.filter(other => this.joins(node, other)).forEach(other => reached.add(other)));
      sides.push({ nodes: left.filter(node => reached.has(node)), clients: [] });
      left = left.filter(node => !reached.has(node));
    }
    const isolated = { nodes: [], clients: [] };
    clients.forEach(client => {
      const reached = sides.filter(side => side.nodes.some(node => this.joins(client, node)));
      if (reached.length <= 1) {
        (reached[0] || isolated).clients.push(client);
      }
    });
    return isolated.clients.length > 0 ? [...sides, isolated] : sides;
  }
}

/**
 * A message's name, which does not depend on whether it will arrive.
 *
 * @param {!Film} film
 * @param {number} row
 * @return {string}
 */
function nameOf(film, row) {
  const { messages, operations } = film;
  const operation = film.operationOf(row);
  if (operation !== NONE && film.parties[messages.from[row]].client) {
    return film.word(operations.call[operation]);
  }
  if (operation !== NONE && messages.answer[row] !== NONE) {
    return operations.kind[operation] === Access.READ ? film.word(messages.answer[row]) : 'done';
  }
  return [messages.type[row], messages.answer[row]].map(word => film.word(word)).filter(Boolean).join(': ');
}

/**
 * @param {!Film} film
 * @param {number} row
 * @param {?PlainPicture} plain
 * @return {string} empty if a lesson leaves the message out
 */
export function messageLabel(film, row, plain) {
  const { from, to, answer } = film.messages;
  const name = nameOf(film, row);
  if (plain === null || film.parties[from[row]].client) {
    return name;
  }
  return film.parties[to[row]].client ? (answer[row] === NONE ? 'no' : name === NIL ? 'nothing' : name) : plain.messages[name] ?? '';
}

/**
 * A message that will be lost travels like any other until then.
 *
 * @param {!Film} film
 * @param {number} row
 * @param {number} at
 * @param {boolean} told
 * @return {!Flight}
 */
function flight(film, row, at, told) {
  const messages = film.messages;
  const age = at - messages.sent[row];
  const lasts = Math.min(messages.arrived[row], messages.ended[row]) - messages.sent[row];
  const ended = messages.ended[row] <= at;
  const lost = ended && messages.fate[row] === Fate.LOST;
  const held = film.faults.some(({ type, parties, atNanos, untilNanos }) => type === 'HOLD' && messages.sent[row] <= atNanos
    && atNanos <= at && at < untilNanos && untilNanos <= messages.sent[row] + lasts
    && parties.join() === [messages.from[row], messages.to[row]].join());
  const last = lost && !interiorOf(film).isDown(messages.to[row], messages.ended[row]) ? 0.5 : 1;
  return {
    row, told,
    from: messages.from[row],
    to: messages.to[row],
    name: nameOf(film, row),
    share: held ? 0.5 : age >= lasts ? last : Math.max(age / lasts, START_SHARE * age / (age + START_NANOS)),
    phase: lost ? 'lost' : ended ? 'arrived' : held || age >= lasts ? 'waits' : 'travels',
    wrong: ended && film.isWrongAnswer(row)
  };
}

/**
 * The messages in flight, those just lost, and those of the story's step.
 *
 * @param {!Film} film
 * @param {number} at
 * @param {number} lingerNanos how long a lost message stays in sight
 * @param {!Set<number>} told the rows of the step's messages
 * @return {!Array<!Flight>}
 */
export function clusterFlights(film, at, lingerNanos, told) {
  const messages = film.messages;
  const rows = new Set(Array.from(told).filter(row => messages.sent[row] <= at));
  film.eachMessage(at - lingerNanos, at, row => {
    if (messages.ended[row] >= at || messages.fate[row] === Fate.LOST) {
      rows.add(row);
    }
  });
  return Array.from(rows, row => flight(film, row, at, told.has(row)));
}
