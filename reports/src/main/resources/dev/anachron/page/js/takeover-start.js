// The ways into a run that is taken over: the player, a link, an exercise, and the playground's
// idle clusters.
import { address } from './address.js';
import { make, press } from './elements.js';
import { place } from './place.js';
import { isOwnSolution, originOf } from './progress.js';
import { session } from './session.js';
import { recall, remember } from './tab.js';
import { TakeOver } from './takeover.js';
import { keptPlans } from './takeover-memory.js';
import { TakeOverScreen } from './takeover-screen.js';

/** By then every idle cluster has its leader. */
const IDLE_NANOS = 1e9;
const NO_ENGINE = 'To take over this run, make the page again with ANACHRON_ENGINE=yes ./anachron run …, or with a package.';

/**
 * @param {string} title
 * @param {function(): !Promise<!TakenStart>} source
 * @param {string=} party
 */
function open(title, source, party = '') {
  session.takenOver?.close();
  session.takenOver = new TakeOverScreen(session.experiment, title);
  session.takenOver.load(source(), party);
}

/**
 * Takes over a run, in a new entry of the history that notes the report. If the reader took it over
 * before, that goes on.
 *
 * @param {string} title
 * @param {{yaml: string, sets: !Array<string>, seed: (string|undefined)}} request
 * @param {string} variant
 * @param {number} atNanos
 * @param {string=} party
 */
function enter(title, { yaml, sets, seed }, variant, atNanos, party) {
  const hasMoved = recall('taken at') !== atNanos;
  remember('taken at', atNanos);
  const begin = start => {
    const kept = keptPlans(start);
    return kept && kept.plans.length > 1 ? { start, plans: kept.plans, borrowed: [], atNanos: hasMoved ? atNanos : kept.atNanos }
      : { start, plans: [{ settings: [], actions: [] }], borrowed: [], atNanos };
  };
  place.write();
  address.push(place.fragment(), { 'report': place.fragment() });
  open(title, () => window.anachron.takeOver(yaml, { set: sets, seed }, ['begin', variant, '']).then(answer => begin(TakeOver.checked(answer))), party);
}

/**
 * A link has only the last plan. The tab knows the order of the changes if they were made here.
 *
 * @param {{start: string, plan: !Plan, atNanos: number}} link
 * @param {boolean} wasOwn whether an earlier release stored it as a solution
 * @return {!TakenStart}
 */
function linked({ start, plan, atNanos }, wasOwn) {
  const isExercise = Boolean(session.experiment.original.challenge);
  if (isExercise && plan.actions.length === 0) {
    return begun(start, atNanos);
  }
  const kept = keptPlans(start);
  const isKept = kept !== null && JSON.stringify(kept.plans[kept.plans.length - 1]) === JSON.stringify(plan);
  const plans = isKept ? kept.plans : TakeOver.stepsTo(plan, isExercise);
  return { start, plans, atNanos, borrowed: !isExercise || wasOwn || originOf(plan) ? [] : plans[plans.length - 1].actions };
}

/**
 * An exercise goes on with the reader's own actions, unless the results were reset since.
 *
 * @param {string} start
 * @param {number} atNanos
 * @return {!TakenStart}
 */
function begun(start, atNanos) {
  const kept = keptPlans(start);
  return kept && originOf(kept.plans[kept.plans.length - 1])
    ? { start, plans: kept.plans, borrowed: [], atNanos: kept.atNanos }
    : { start, plans: [{ settings: [], actions: [] }], borrowed: [], atNanos };
}

/**
 * Opens or closes a take-over as an address says. An exercise keeps its own scenario, whatever a
 * link says.
 *
 * @param {string} fragment
 * @return {boolean} whether one is open
 */
export function followTakeOver(fragment) {
  const { challenge, yaml: start } = session.experiment.original;
  if (fragment.startsWith('#take=')) {
    const wasOwn = isOwnSolution(fragment);
    address.note({ 'report': address.notes()['report'] ?? place.shown() });
    open('A run that was taken over', () => TakeOver.read(fragment).then(link => linked({ start: challenge ? start : link.start, plan: link.plan, atNanos: link.atNanos }, wasOwn)));
  } else if (challenge) {
    open('', () => Promise.resolve(begun(start, challenge.fromNanos)));
  } else {
    session.takenOver?.close();
  }
  return session.takenOver !== null;
}

/** @param {!IdleClusters} idle */
function offerIdleClusters(idle) {
  const box = document.createElement('section');
  box.className = 'idle';
  make(box, 'h2', '', 'Take over an idle cluster');
  make(box, 'p', 'note', 'Choose a protocol. Then tell its clients what to do, crash nodes and cut links.');
  const row = make(box, 'p', 'tools');
  idle.protocols.forEach(({ name, summary }) => {
    press(row, name, () => enter('An idle cluster: ' + name, { yaml: idle.yaml, sets: [], seed: undefined }, name, IDLE_NANOS)).title = summary;
  });
  make(box, 'h2', '', 'Or edit this scenario');
  document.querySelector('header.answer').before(box);
}

/** Takes over the player's variant at the playhead. */
export function takeOver() {
  const { film, at, selection } = session.stage;
  if (session.experiment) {
    enter(film.again.scenario + (session.stage.films.length > 1 ? ': ' + film.variant : ''),
      session.experiment.request(), film.variant, at, selection?.kind === 'party' ? film.name(selection.id) : '');
  }
}

/** Opens the ways in, or says why there are none. */
export function offerTakeOver() {
  if (!session.experiment) {
    if (document.querySelector('script[data-request]')) {
      document.querySelectorAll('[data-view=cluster]').forEach(view => view.after(make(view, 'p', 'marks no-engine', NO_ENGINE)));
    }
    return;
  }
  document.documentElement.classList.add('runs');
  document.addEventListener('click', event => {
    if (/** @type {!Element} */ (event.target).closest('main .cluster [data-party], header .take')) {
      takeOver();
    }
  });
  if (session.experiment.original.idle) {
    offerIdleClusters(session.experiment.original.idle);
  }
}
