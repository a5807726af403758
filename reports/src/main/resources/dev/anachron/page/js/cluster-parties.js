// What each node and client shows at the playhead. Nothing here depends on later events.
import { Access, Mark, NIL, NONE } from './codes.js';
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
    // A client's operations may overlap, so it shows the one that began or ended last.
    const { client, invoked, returned } = film.operations;
    client.flatMap((unused, row) => [[invoked[row], row], [returned[row], row]])
      .filter(([at]) => at < Infinity).sort((a, b) => a[0] - b[0]).forEach(([at, row]) => {
        this.operations[client[row]].at.push(at);
        this.operations[client[row]].rows.push(row);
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
    const held = this.held(party, at);
    const shown = held.filter(one => !inside.objects.has(key) || one.name === key);
    const objects = shown.map(one => one.name + (film.briefs.has(one.value) ? ': ' + film.briefs.get(one.value) : ' = ' + one.value));
    return {
      party, client, log, objects,
      keys: held.length,
      badges: [...shown.flatMap(one => this.versionBadges(one, plain)), ...this.quorumBadges(party, at, plain)],
      look: look === 'stands' && !draws('roles') ? '' : look,
      name: film.name(party),
      role: !draws('roles') && look !== 'down' && look !== 'paused' ? '' : look === 'outvoted' ? 'thinks it leads' : inside.condition(party, at),
      era: draws('terms') && inside.fieldsOf(party, 'EPOCH').length > 0 ? inside.era(party, at) : '',
      value: client ? this.progress(row, at) + this.latency(row, at, plain)
        : objects.join(', ') || (plain ? '' : this.firstField(party, at, log)),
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
   * Finds the last column of a log. Logs whose ends overlap share their columns, so that equal
   * entries stand at equal places.
   */
  lastColumn(/** number */ last, /** number */ at) {
    return Array.from(this.inside.logs.keys(), node => this.inside.last(node, at)).filter(end => end >= last).sort((a, b) => b - a)
      .reduce((column, end) => (end > column - LOG_ENTRIES ? column : end));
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
    const end = last > 0 ? this.lastColumn(last, at) : 0;
    for (let slot = Math.max(1, end - LOG_ENTRIES + 1); slot <= end; slot++) {
      const entry = this.inside.entry(node, Math.min(slot, last), at);
      cells.push({ slot, last, term: entry === null ? NONE : entry.term, committed: slot <= commit });
    }
    return cells;
  }

  /**
   * @param {number} node
   * @param {number} at
   * @return {!Array<{name: string, value: string, versions: {text: string}}>} its objects
   */
  held(node, at) {
    return this.keys.map(name => ({ name, ...this.inside.held(this.inside.objects.get(name).held.get(node), at) })).filter(one => one.value);
  }

  /** The timestamp, number or vector of each version of an object. */
  versionBadges({ name, versions }, /** ?PlainPicture */ plain) {
    const text = versions.text.split(' ').flatMap(version => plain?.versions?.[version] ?? []).join(' | ');
    return text === '' ? [] : [{ kind: 'of-version', text: this.keys.length > 1 ? `${name}: ${text}` : text }];
  }

  /** Whether the node counted for the latest write and the latest read, once they are done. */
  quorumBadges(/** number */ node, /** number */ at, /** ?PlainPicture */ plain) {
    const { id, kind, invoked, returned } = this.film.operations;
    return !plain?.quorums ? [] : ['write', 'read'].filter(word => {
      const row = Array.from(id.keys()).filter(one => invoked[one] <= at && (kind[one] === Access.READ) === (word === 'read')).pop();
      return returned[row] <= at && plain.quorums[id[row]]?.includes(this.film.name(node));
    }).map(word => ({ kind: 'of-' + word, text: word + ' quorum' }));
  }

  /** How long an operation took, if it has ended. */
  latency(/** number */ row, /** number */ at, /** ?PlainPicture */ plain) {
    const { invoked, returned } = this.film.operations;
    return plain?.draws.includes('latencies') && returned[row] <= at ? ' after ' + spanText(Number((returned[row] - invoked[row]).toPrecision(2))) : '';
  }

  /**
   * A node with neither data nor epochs, such as a lock service, lists its most important field
   * first.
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
      return film.word(operations.failure[row]);
    }
    const result = film.word(operations.result[row]);
    if (operations.kind[row] === Access.READ) {
      const old = operations.mark[row] === Mark.OLD && operations.stale[row] === 1;
      if (film.briefs.has(result)) {
        return (old ? 'old read: ' : 'read: ') + film.briefs.get(result);
      }
      return result === NIL ? 'found no value' : (old ? 'got old ' : 'got ') + result;
    }
    return '✓ ' + (result || call);
  }
}
