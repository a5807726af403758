// Plays the attack that wins against the settings which a reader has chosen in an exercise.
import { Film } from './film.js';
import { LessonScreen } from './lesson-screen.js';
import { TakeOver } from './takeover.js';

/** @return {string} who asks which server, and for what */
function request(/** !Film */ film, /** number */ row) {
  const { client, call } = film.operations;
  const { from, to } = film.messages;
  const message = from.findIndex((sender, one) => sender === client[row] && film.operationOf(one) === row);
  return `${film.name(client[row])} asks${message < 0 ? '' : ' ' + film.name(to[message])}: ${film.word(call[row])}.`;
}

/**
 * @param {!Film} film
 * @param {number} from
 * @param {number} to
 * @return {string} the faults and requests that begin or end in this time
 */
function happenings(film, from, to) {
  const within = (/** number */ nanos) => from < nanos && nanos <= to;
  const { invoked } = film.operations;
  return [...film.faults.filter(fault => within(fault.atNanos)).map(fault => `A fault begins: ${fault.what}.`),
    ...film.faults.filter(fault => fault.atNanos < fault.untilNanos && within(fault.untilNanos)).map(fault => `A fault ends: ${fault.what}.`),
    ...Array.from(invoked.keys()).filter(row => within(invoked[row])).slice(0, 2).map(row => request(film, row))].join(' ');
}

/**
 * @param {!TakeOver} run
 * @param {!Element} parent
 */
export function playCounterattack(run, parent) {
  const chosen = run.plan().settings;
  const [attack] = run.challenge.counterattacks.filter(({ settings }) => settings.length === chosen.length && settings.every(one => chosen.includes(one)));
  run.ask('run', attack).then(whole => run.ask('moment', attack, attack.untilNanos).then(({ promises }) => {
    const film = new Film(whole.film, 0);
    const ends = film.faults.map(fault => fault.untilNanos).filter(nanos => nanos < attack.untilNanos);
    const stops = Array.from(new Set([...attack.actions.map(one => one.atNanos), ...ends, attack.untilNanos]), nanos => nanos - 1).sort((a, b) => a - b);
    const steps = [{ film: 0, from: stops[0], to: stops[0], term: 'Your setting stops your attack. Watch this one.', say: 'The cluster keeps your setting.' },
      ...stops.slice(1).map((to, i) => ({ film: 0, from: stops[i], to, say: happenings(film, stops[i], to) }))]
      .map(step => ({ ...step, plain: run.plain ?? undefined }));
    const harm = run.plain ? run.words['goal'] : promises.find(one => one.status === 'invalid')?.reason;
    const screen = new LessonScreen(parent, [film], { title: run.challenge.title, steps, links: [], moved: () => {},
      leave: () => {
        screen.close();
        parent.classList.remove('covered');
      },
      summary: (harm ?? 'So this attack reaches the goal.') + ' Try other settings.' });
    parent.classList.add('covered');
    screen.show(0);
  })).catch(failure => run.fail(failure));
}
