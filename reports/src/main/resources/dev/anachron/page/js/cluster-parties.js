// What each node and client shows at the playhead. Nothing here depends on later events.
import { Access, Mark, NONE } from './codes.js';
import { Film, lastNotAbove, spanText } from './film.js';
import { interiorOf } from './interior.js';

const LOG_ENTRIES = 5;
const MILLISECOND = 1e6;
const BUILT_IN_FIELDS = ['process', 'role', 'role kind', 'leads'];
const STANDING = ['CANDIDATE', 'PRE_CANDIDATE', 'LOOKING'];

export class ClusterParties {
  /** @param {!Film} film */
  constructor(film) {
    this.film = film;
    this.inside = interiorOf(film);
    this.keys = Array.from(this.inside.objects.keys()).sort();
    this.operations = film.parties.map(() => ({ at: [], rows: [] }));
    film.operations.client.forEach((client, row) => {
      this.operations[client].at.push(film.operations.invoked[row]);
      this.operations[client].rows.push(row);
    });
  }

  /**
   * @param {number} party
   * @param {number} at
   * @param {string} key the object of interest; empty for none
   * @param {?PlainPicture} plain
   * @return {!PartyState}
   */
  state(party, at, key, plain) {
    const { film, inside } = this;
    const client = film.parties[party].client;
    const look = this.look(party, at);
    const draws = (/** string */ detail) => plain === null || plain.draws.includes(detail);
    const log = draws('logs') ? this.logEnd(party, at) : [];
    const row = this.lastOperation(party, at);
    const timeout = look === 'down' || !draws('timers') ? null : inside.timeout(party, at);
    return {
      party, client, log,
      look: look === 'stands' && !draws('roles') ? '' : look,
      name: film.name(party),
      role: !draws('roles') && look !== 'down' && look !== 'paused' ? '' : look === 'outvoted' ? 'thinks it leads' : inside.condition(party, at),
      era: draws('terms') && inside.fieldsOf(party, 'EPOCH').length > 0 ? inside.era(party, at) : '',
      value: client ? this.progress(row, at) : this.held(party, at, key) || (plain ? '' : this.firstField(party, at, log)),
      wrong: row !== NONE && film.operations.returned[row] <= at && film.operations.mark[row] === Mark.OLD,
      timeout: timeout && plain ? { ...timeout, name: '' } : timeout,
      notes: this.notes(party, at)
    };
  }

  /**
   * @param {number} party
   * @param {number} at
   * @return {!Array<string>} a lock that the lock service has given it, and the error of its clock
   */
  notes(party, at) {
    const holds = this.film.tenures.some(one => one.party === party && one.fromNanos <= at && at < one.toNanos);
    const ahead = this.inside.clock(party, at).wall;
    const error = (ahead > 0 ? '+' : '−') + spanText(Math.abs(ahead));
    return [holds ? 'has the lock' : '', Math.abs(ahead) < MILLISECOND ? '' : 'clock ' + error].filter(Boolean);
  }

  /**
   * @param {number} party
   * @param {number} at
   * @return {string} a class of the style sheet
   */
  look(party, at) {
    const inside = this.inside;
    if (inside.isDown(party, at) || inside.isPaused(party, at)) {
      return inside.isDown(party, at) ? 'down' : 'paused';
    }
    if (inside.leads(party, at)) {
      return this.film.isOutvoted(party, at) ? 'outvoted' : 'leads';
    }
    return STANDING.includes(inside.roleKind(party, at)) ? 'stands' : '';
  }

  /**
   * @param {number} node
   * @param {number} at
   * @return {!Array<!LogCell>}
   */
  logEnd(node, at) {
    const last = this.inside.logs.has(node) ? this.inside.last(node, at) : 0;
    const commit = this.inside.mark(node, 'commit', at);
    const cells = [];
    for (let slot = Math.max(1, last - LOG_ENTRIES + 1); slot <= last; slot++) {
      const entry = this.inside.entry(node, slot, at);
      cells.push({ slot, term: entry === null ? NONE : entry.term, committed: slot <= commit });
    }
    return cells;
  }

  /**
   * The node's value of the object of interest, or else of its first objects.
   *
   * @param {number} node
   * @param {number} at
   * @param {string} key
   * @return {string}
   */
  held(node, at, key) {
    const objects = this.inside.objects;
    const texts = [];
    for (const name of objects.has(key) ? [key] : this.keys) {
      const held = this.inside.held(objects.get(name).held.get(node), at);
      if (held !== null && held.value !== '' && texts.push(name + ' = ' + held.value) === 2) {
        break;
      }
    }
    return texts.join('').length <= 12 ? texts.join(', ') : texts[0];
  }

  /**
   * A node with neither data nor epochs, such as a lock service, lists its most important field first.
   *
   * @param {number} node
   * @param {number} at
   * @param {!Array<!LogCell>} log
   * @return {string}
   */
  firstField(node, at, log) {
    const inside = this.inside;
    if (log.length > 0 || inside.fieldsOf(node, 'EPOCH').length > 0 || inside.roleKind(node, at) === 'REPLICA') {
      return '';
    }
    const field = inside.fields[node].find(one => !BUILT_IN_FIELDS.includes(one.name) && inside.textOf(one, at) !== '');
    return field === undefined ? '' : field.name + ': ' + inside.textOf(field, at);
  }

  /**
   * @param {number} client
   * @param {number} at
   * @return {number} its row, or -1
   */
  lastOperation(client, at) {
    const own = this.operations[client];
    return own.rows[lastNotAbove(own.at, at)] ?? NONE;
  }

  /**
   * @param {number} row
   * @param {number} at
   * @return {string} the command that a client waits for, or how it ended
   */
  progress(row, at) {
    if (row === NONE) {
      return '';
    }
    const film = this.film;
    const operations = film.operations;
    const call = film.word(operations.call[row]);
    const outcome = film.word(operations.outcome[row]);
    if (operations.returned[row] > at) {
      return call + ' …';
    }
    if (outcome !== 'ok') {
      return outcome === 'fail' ? 'failed' : 'no answer';
    }
    const result = film.word(operations.result[row]);
    if (operations.kind[row] === Access.READ) {
      return (operations.mark[row] === Mark.OLD ? 'got old ' : 'got ') + result;
    }
    return '✓ ' + (result || call);
  }
}
