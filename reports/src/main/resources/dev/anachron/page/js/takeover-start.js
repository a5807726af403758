// The ways into a run that is taken over: the player, a link, an exercise, and the playground's idle clusters.
(function () {
  'use strict';

  /** By then every idle cluster has its leader. */
  const IDLE_NANOS = 1e9;
  const NO_ENGINE = 'To take over this run, make the page again with ANACHRON_ENGINE=yes ./anachron run …, or with a package.';

  /** The player soon writes its own moment into the address. */
  const firstFragment = location.hash;

  /** @type {?Anachron.TakeOverScreen} */
  Anachron.takenOver = null;

  /**
   * @param {string} title
   * @param {function(): !Promise<{start: string, plan: !Plan, atNanos: number}>} source
   * @param {string=} party
   */
  function open(title, source, party = '') {
    Anachron.takenOver?.close();
    Anachron.takenOver = new Anachron.TakeOverScreen(Anachron.experiment, title);
    Anachron.takenOver.load(source(), party);
  }

  /**
   * @param {{yaml: string, sets: !Array<string>, seed: (string|undefined)}} request
   * @param {string} variant
   * @param {number} atNanos
   * @return {!Promise<{start: string, plan: !Plan, atNanos: number}>}
   */
  function untouched({ yaml, sets, seed }, variant, atNanos) {
    return window.anachron.takeOver(yaml, { set: sets, seed }, ['begin', variant, '']).then(answer => Anachron.TakeOver.checked(answer))
      .then(start => ({ start, plan: { settings: [], actions: [] }, atNanos }));
  }

  /**
   * An exercise keeps its own scenario, whatever a link says.
   *
   * @param {string} fragment
   */
  function follow(fragment) {
    const { challenge, yaml: start } = Anachron.experiment.original;
    if (fragment.startsWith('#take=')) {
      open('A run that was taken over', () => Anachron.TakeOver.read(fragment)
        .then(link => (challenge ? { ...link, start } : link)));
    } else if (challenge) {
      open('', () => Promise.resolve({ start, plan: { settings: [], actions: [] }, atNanos: challenge.fromNanos }));
    } else {
      Anachron.takenOver?.close();
    }
  }

  /** @param {!IdleClusters} idle */
  function offerIdleClusters(idle) {
    const box = document.createElement('section');
    box.className = 'idle';
    Anachron.make(box, 'h2', '', 'Take over an idle cluster');
    Anachron.make(box, 'p', 'note', 'Choose a protocol. Then tell its clients what to do, crash nodes and cut links.');
    const row = Anachron.make(box, 'p', 'tools');
    idle.protocols.forEach(({ name, summary }) => {
      const source = () => untouched({ yaml: idle.yaml, sets: [], seed: undefined }, name, IDLE_NANOS);
      Anachron.press(row, name, () => open('An idle cluster: ' + name, source)).title = summary;
    });
    Anachron.make(box, 'h2', '', 'Or edit this scenario');
    document.querySelector('header.answer').before(box);
  }

  /** Takes over the player's variant at the playhead. */
  Anachron.takeOver = function () {
    const { film, at, selection } = Anachron.stage;
    if (Anachron.experiment) {
      open(film.again.scenario + (Anachron.stage.films.length > 1 ? ': ' + film.variant : ''),
        () => untouched(Anachron.experiment.request(), film.variant, at), selection?.kind === 'party' ? film.name(selection.id) : '');
    }
  };

  /** Opens the ways in, or says why there are none. */
  Anachron.offerTakeOver = function () {
    if (!Anachron.experiment) {
      if (document.querySelector('script[data-request]')) {
        document.querySelectorAll('[data-view=cluster]').forEach(view => view.after(Anachron.make(view, 'p', 'marks no-engine', NO_ENGINE)));
      }
      return;
    }
    document.documentElement.classList.add('runs');
    document.addEventListener('click', event => {
      if (/** @type {!Element} */ (event.target).closest('main .cluster [data-party], header .take')) {
        Anachron.takeOver();
      }
    });
    addEventListener('hashchange', () => follow(location.hash));
    if (Anachron.experiment.original.idle) {
      offerIdleClusters(Anachron.experiment.original.idle);
    }
    follow(firstFragment);
  };
}());
