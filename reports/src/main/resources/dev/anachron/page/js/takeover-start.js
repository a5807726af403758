// The ways into a run that is taken over: the player, a link, an exercise, and the playground's idle clusters.
import { make, press } from './elements.js';
import { isOwnSolution } from './progress.js';
import { session } from './session.js';
import { TakeOver } from './takeover.js';
import { TakeOverScreen } from './takeover-screen.js';

/** By then every idle cluster has its leader. */
const IDLE_NANOS = 1e9;
const NO_ENGINE = 'To take over this run, make the page again with ANACHRON_ENGINE=yes ./anachron run …, or with a package.';

/** The player soon writes its own moment into the address. */
const firstFragment = location.hash;
const firstState = history.state;

/**
 * @param {string} title
 * @param {function(): !Promise<{start: string, plan: !Plan, atNanos: number}>} source
 * @param {string=} party
 * @param {boolean=} borrowed
 */
function open(title, source, party = '', borrowed = false) {
  session.takenOver?.close();
  session.takenOver = new TakeOverScreen(session.experiment, title);
  session.takenOver.load(source(), party, borrowed);
}

/**
 * @param {{yaml: string, sets: !Array<string>, seed: (string|undefined)}} request
 * @param {string} variant
 * @param {number} atNanos
 * @return {!Promise<{start: string, plan: !Plan, atNanos: number}>}
 */
function untouched({ yaml, sets, seed }, variant, atNanos) {
  return window.anachron.takeOver(yaml, { set: sets, seed }, ['begin', variant, '']).then(answer => TakeOver.checked(answer))
    .then(start => ({ start, plan: { settings: [], actions: [] }, atNanos }));
}

/**
 * An exercise keeps its own scenario, whatever a link says.
 *
 * @param {string} fragment
 * @param {*} state of the browser's history, which survives a reload but is no part of a link
 */
function follow(fragment, state) {
  const { challenge, yaml: start } = session.experiment.original;
  if (fragment.startsWith('#take=')) {
    open('A run that was taken over', () => TakeOver.read(fragment)
      .then(link => (challenge ? { ...link, start } : link)), '', state !== 'own' && !isOwnSolution(fragment));
  } else if (challenge) {
    open('', () => Promise.resolve({ start, plan: { settings: [], actions: [] }, atNanos: challenge.fromNanos }));
  } else {
    session.takenOver?.close();
  }
}

/** @param {!IdleClusters} idle */
function offerIdleClusters(idle) {
  const box = document.createElement('section');
  box.className = 'idle';
  make(box, 'h2', '', 'Take over an idle cluster');
  make(box, 'p', 'note', 'Choose a protocol. Then tell its clients what to do, crash nodes and cut links.');
  const row = make(box, 'p', 'tools');
  idle.protocols.forEach(({ name, summary }) => {
    const source = () => untouched({ yaml: idle.yaml, sets: [], seed: undefined }, name, IDLE_NANOS);
    press(row, name, () => open('An idle cluster: ' + name, source)).title = summary;
  });
  make(box, 'h2', '', 'Or edit this scenario');
  document.querySelector('header.answer').before(box);
}

/** Takes over the player's variant at the playhead. */
export function takeOver() {
  const { film, at, selection } = session.stage;
  if (session.experiment) {
    open(film.again.scenario + (session.stage.films.length > 1 ? ': ' + film.variant : ''),
      () => untouched(session.experiment.request(), film.variant, at), selection?.kind === 'party' ? film.name(selection.id) : '');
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
  addEventListener('hashchange', () => follow(location.hash, history.state));
  if (session.experiment.original.idle) {
    offerIdleClusters(session.experiment.original.idle);
  }
  follow(firstFragment, firstState);
}
