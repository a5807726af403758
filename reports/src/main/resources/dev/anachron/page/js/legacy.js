// Adds the columns that a film in a report.json of format 4 may lack.
// This is the only script that derives data from a film's texts.
import { Access, Mark, NONE } from './codes.js';

const CHANGES = new Map([['down', 'CRASHED'], ['refuses to start', 'REFUSED'], ['paused', 'PAUSED']]);

/** The different words in a column of these tables. */
function used(tables, column) {
  const words = new Set();
  tables.forEach(table => {
    table[column].forEach(word => { words.add(word); });
  });
  words.delete(NONE);
  return Array.from(words);
}

function roleKind(role) {
  return /leader|primary|distinguished/.test(role) ? 'LEADER' : /candidate/.test(role) ? 'CANDIDATE'
    : /service|storage/.test(role) ? 'SERVICE' : /^(replica|follower|backup)$/.test(role) ? 'REPLICA' : '';
}

function meaning(name) {
  return /^(term|(current )?epoch|ballot)$/.test(name) ? { kind: 'EPOCH', label: name.replace('current ', '') }
    : /^(last|newest) token$/.test(name) ? { kind: 'TOKEN', label: name }
      : /^match /.test(name) ? { kind: 'MATCH', label: name.slice(6) } : { kind: 'NONE', label: '' };
}

/** The result of a successful operation, for each message that arrives at its client as it ends. */
function answers({ messages, operations, words }, done) {
  const results = new Map();
  let invoked = 0;
  operations.returned.forEach((duration, row) => {
    invoked += operations.invoked[row];
    if (words[operations.outcome[row]] === 'ok') {
      results.set(`${operations.client[row]} ${invoked + duration}`, operations.result[row] === NONE ? done : operations.result[row]);
    }
  });
  let sent = 0;
  return messages.ended.map((duration, row) => {
    sent += messages.sent[row];
    return results.get(`${messages.to[row]} ${sent + duration}`) ?? NONE;
  });
}

/**
 * For each message, the operation that its client waited for. In these films each connection is a
 * party.
 */
function awaited({ messages, operations }) {
  const latest = new Map();
  let next = 0;
  let invoked = 0;
  let sent = 0;
  const times = messages.sent.map(difference => (sent += difference));
  const ids = times.map(() => NONE);
  Array.from(times.keys()).sort((a, b) => times[a] - times[b]).forEach(row => {
    for (; next < operations.id.length && invoked + operations.invoked[next] <= times[row]; next++) {
      invoked += operations.invoked[next];
      latest.set(operations.client[next], [operations.id[next], operations.returned[next] < 0 ? Infinity : invoked + operations.returned[next]]);
    }
    const [id, returned] = latest.get(messages.from[row]) ?? latest.get(messages.to[row]) ?? [NONE, 0];
    ids[row] = returned > times[row] ? id : NONE;
  });
  return ids;
}

/** A film's data with all that the other scripts need. */
export function upgradedFilm(data) {
  const { words, operations } = data;
  const text = word => word === NONE ? '' : words[word];
  const number = said => said === '' ? NONE : words.push(said) - 1;

  operations.stale = operations.stale ?? operations.mark.map((mark, row) => Number(mark === Mark.OLD && operations.kind[row] === Access.READ));
  operations.failure = operations.failure
    ?? operations.outcome.map(word => text(word) === 'ok' ? NONE : number(text(word) === 'fail' ? 'failed' : 'no result'));
  data.messages.answer = data.messages.answer ?? answers(data, number('done'));
  data.messages.operation = data.messages.operation ?? awaited(data);
  data.log = data.log ?? [];
  data.briefs = data.briefs ?? [];
  data.interior.timeouts = data.interior.timeouts ?? [];
  data.parties = data.parties.map(party => ({ shard: '', region: '', ...party }));
  if (data.events.stops === undefined) {
    deriveFromTexts(data, text, number);
  }
  const { versions } = data.interior;
  versions.times = versions.times ?? versions.text.map(() => NONE);
  return data;
}

/** Adds the columns of a film that has only texts for its states, calls, entries and versions. */
function deriveFromTexts(data, text, number) {
  const { operations } = data;
  data.interior.states.slice().forEach(steps => {
    steps.meaning = meaning(steps.name);
    if (steps.name === 'process') {
      steps.value = steps.value.map(word => number(CHANGES.get(text(word)) || ''));
    } else if (steps.name === 'role') {
      data.interior.states.push(Object.assign({}, steps, { name: 'role kind',
        value: steps.value.map(word => number(roleKind(text(word)))) }));
    }
  });
  data.interior.leases.forEach(lease => { lease.backing = !/^lease|^believes| of /.test(lease.name); });
  data.moments.forEach(moment => {
    moment.leader = moment.kind === 'leader' ? moment.text.split(' ')[0] : '';
  });
  data.again.sets = data.again.command.match(/variants\.[^\s=]+=/g) || [];

  data.events.stops = [];
  data.events.text.forEach((word, event) => {
    if (data.kinds[data.events.kind[event]] === 'process' && /^(crashed|paused|refuses)/.test(text(word))) {
      data.events.stops.push(event);
    }
  });

  operations.brief = operations.call.map(call => number(text(call).replace(/^(\S+) .*?=(\S+).*$/, '$1 $2').replace(/^read .*$/, 'value?')));
  operations.argument = operations.call.map(call => number((/=(\S*)/.exec(text(call)) || ['', ''])[1]));
  operations.many = operations.kind.map((kind, row) => Number(/^[[{]/.test(text(kind === Access.CHANGE ? operations.argument[row] : operations.result[row]))));

  data.story.forEach(sentence => { sentence.parties = sentence.text.split(/[^\w-]+/); });

  const entries = used(data.interior.logs, 'entry');
  data.interior.entries = {
    text: entries,
    id: entries.map(entry => number((/^\d+:\d+(?= )/.exec(text(entry)) || [''])[0])),
    brief: entries.map(entry => number(text(entry).replace(/^(\d+:\d+ )?(\S+#\d+ )?(write )?/, '')
        .replace(/^add (.+)=(-?)/, (unused, key, minus) => key + ' ' + (minus || '+'))))
  };

  const versions = used(data.interior.holdings, 'version');
  const newest = versions.map(word => text(word).split(' ').pop().split('@').map(Number));
  data.interior.versions = {
    text: versions,
    position: newest.map(version => version[0]),
    epoch: newest.map(version => version[1] || 0),
    count: versions.map(word => text(word).split(' ').length)
  };
}
