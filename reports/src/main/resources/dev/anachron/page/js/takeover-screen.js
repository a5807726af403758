// The screen of a run that was taken over. It covers the report, which is about another run and
// tells its end.
import { address } from './address.js';
import { clusterView } from './cluster.js';
import { saveScenario } from './editor.js';
import { button, make, patch, sketch } from './elements.js';
import { onwardLinks } from './lesson.js';
import { copyResults, keepOrigin } from './progress.js';
import { shareLink } from './page.js';
import { session } from './session.js';
import { TakeOver } from './takeover.js';
import { ActionPanel } from './takeover-actions.js';
import { playCounterattack } from './takeover-counterattack.js';
import { keepPlans } from './takeover-memory.js';
import { TakeOverPlayer } from './takeover-player.js';
import { VerdictPanel } from './takeover-verdict.js';

const LEGEND = 'The ring around a node is its running timer, whose name is in small type. Cells are the last entries of its log, with their terms.';

export class TakeOverScreen {
  /**
   * @param {?} experiment
   * @param {string} title
   */
  constructor(experiment, title) {
    this.experiment = experiment;
    /** @type {?Challenge} */
    this.challenge = experiment.original.challenge || null;
    this.title = this.challenge ? 'Break it: ' + this.challenge.title : title;
    this.dialog = /** @type {!HTMLDialogElement} */ (make(/** @type {!Element} */ (document.body), 'dialog', 'takeover'));
    this.top = make(this.dialog, 'div', 'top');
    this.box = make(this.dialog, 'div', 'picture fitted');
    this.side = make(this.dialog, 'div', 'panels');
    this.bar = make(this.dialog, 'div', 'controls');
    /** @type {?TakeOver} */
    this.run = null;
    /** @type {?ActionPanel} */
    this.actions = null;
    /** @type {?VerdictPanel} */
    this.verdicts = null;
    /** @type {?TakeOverPlayer} */
    this.player = null;
    this.onward = onwardLinks()[0];
    this.timer = 0;
    /** @type {?Plan} */
    this.written = null;
    this.news = 0;
    this.countered = null;
    this.drawn = { film: null, view: null };
    this.dialog.setAttribute('aria-label', this.title);
    document.title = this.challenge?.title ?? document.title;
    this.dialog.addEventListener('keydown', event => this.press(/** @type {!KeyboardEvent} */ (event)));
    this.dialog.addEventListener('close', () => this.leave());
    this.box.addEventListener('pointerdown', () => this.run?.pause());
    this.box.addEventListener('click', event => this.chose(/** @type {!MouseEvent} */ (event)));
    this.size = new ResizeObserver(() => this.run?.stage.changed());
    this.size.observe(this.box);
    this.say('Starting the simulator …');
    this.dialog.showModal();
    session.stage.play(false);
    experiment.suspend();
  }

  /** @param {string} text in the place of the panels */
  say(text) {
    patch(this.top, this.header());
    patch(this.side, [sketch('p', { role: 'status' }, text)]);
  }

  /**
   * @param {!Promise<!TakenStart>} source
   * @param {string} party the one that is selected at first; empty for none
   */
  load(source, party) {
    source.then(({ start, plans, borrowed, atNanos }) => {
      const run = new TakeOver(start, this.challenge, () => this.draw());
      run.borrowed = borrowed;
      return run.begin(plans, atNanos).then(() => {
        if (session.takenOver !== this) {
          return;
        }
        const film = run.stage.film;
        const id = film.parties.findIndex(one => one.name === party);
        this.run = run;
        this.actions = new ActionPanel(run);
        this.verdicts = new VerdictPanel(run);
        this.player = new TakeOverPlayer(run);
        run.stage.speed = 0.03;
        run.stage.select(id < 0 ? null : { kind: 'party', film, id });
      });
    }).catch((/** ? */ failure) => this.say(failure.message));
  }

  /** @param {!MouseEvent} event a key has no count of clicks, and leads on to the actions */
  chose(event) {
    if (this.run !== null) {
      this.run.pause();
      this.run.explained = null;
      this.draw();
      this.side.querySelector('.offers').scrollIntoView({ block: 'nearest' });
      if (event.detail === 0) {
        this.side.querySelector('.offers h3').focus();
      }
    }
  }

  /** @return {void} */
  focusCluster() {
    (this.box.querySelector('[aria-pressed=true]') || this.box.querySelector('button'))?.focus({ preventScroll: true });
  }

  /** @param {!KeyboardEvent} event */
  press(event) {
    event.stopPropagation(); // the report has other keys
    const target = /** @type {!Element} */ (event.target);
    if (this.run === null || event.ctrlKey || event.metaKey || event.altKey || (target.matches('select') && event.key !== 'Escape')) {
      return;
    }
    const keys = this.player.keys().set('u', () => this.run.undo()).set('p', () => this.enlarge()).set('Escape', () => this.focusCluster());
    const act = keys.get(event.key === ' ' && !target.matches('button, summary, [type=checkbox]') ? 'k' : event.key);
    if (act) {
      event.preventDefault();
      act();
    }
  }

  /** @return {void} */
  enlarge() {
    document.documentElement.classList.toggle('presenter');
    this.run?.stage.changed();
  }

  /** @return {!Array<!Sketch>} */
  header() {
    const challenge = this.challenge;
    const back = challenge ? sketch('a', { href: 'index.html' }, 'All lessons') : button('‹ Back', () => this.leave());
    const line = sketch('div', { class: 'heading' }, [back, sketch('h2', { key: 'title' }, this.title),
      challenge && this.onward ? sketch('a', { key: 'skip', href: this.onward.href }, 'Skip') : null,
      button('Aa', () => this.enlarge(), { title: 'Large type, for a projector (p)' })]);
    return !challenge ? [line] : [line, sketch('div', { class: 'task' }, [sketch('span', {}, challenge.task + ' '),
      challenge.hint === '' ? null : sketch('details', { key: 'hint' }, [sketch('summary', {}, 'Hint'), sketch('span', { key: 'text' }, challenge.hint)])])];
  }

  /** @return {!Sketch} */
  scenario() {
    const { yaml, hash } = this.run.shown.run;
    const file = this.experiment.original.file.replace(/\.yaml$/, '-taken-over.yaml');
    const old = this.run.shown.plan !== this.run.plan();
    const report = () => {
      this.close();
      this.experiment.replace(yaml, address.notes()['report'] ?? '');
      scrollTo(0, 0);
    };
    return sketch('div', { key: 'scenario', class: 'scenario' + (old ? ' old' : '') }, [
      sketch('p', { class: 'row' }, [
        this.run.plain ? null : button('Save', () => saveScenario(yaml, file), { disabled: old, title: 'Save the scenario with your actions' }),
        button('Copy link', event => this.write().then(() => shareLink(event.target))),
        this.challenge ? button('Copy my results', copyResults) : button('Whole report', report, { disabled: old, title: 'Leave, and see this run to its end' })]),
      this.challenge || this.experiment.draft.text === null ? null
        : sketch('p', { class: 'note' }, '‘Whole report’ replaces the text that you typed. ‘Undo’ in the report brings it back.'),
      this.run.plain ? null : sketch('details', {}, [sketch('summary', {}, 'The scenario'), sketch('pre', { class: 'scroll', tabindex: 0 }, yaml),
        sketch('p', { class: 'note' }, `anachron run ${file} gives the same run, with this hash:`), sketch('code', { class: 'hash' }, hash)])]);
  }

  /** @return {void} */
  draw() {
    const run = this.run;
    if (run === null || run.stage === null) {
      return;
    }
    const focused = document.activeElement;
    const { film, selection, at } = run.stage;
    if (selection?.kind === 'message' && (film.messages.sent[selection.id] > at || film.messages.ended[selection.id] < at)) {
      run.stage.selection = null;
    }
    patch(this.bar, this.player.controls());
    if (this.drawn.film !== film) {
      this.drawn = { film, view: clusterView(this.box, film, run.stage) };
    }
    this.drawn.view.draw();
    this.box.classList.toggle('old', run.pictured !== run.plan());
    const settings = this.verdicts.settings();
    patch(this.side, [
      run.problem === '' ? null : sketch('p', { class: 'problem', role: 'alert' }, run.problem),
      this.verdicts.progress(this.onward), this.challenge && settings, run.plain ? null : this.verdicts.verdict(),
      this.verdicts.story() || this.actions.offers(),
      this.actions.list(), this.challenge ? null : settings, this.scenario(), run.plain ? null : sketch('p', { class: 'note' }, LEGEND)]
      .flatMap(one => (one ? [one] : [])));
    this.showNews();
    if (run.defended?.plan === run.plan() && run.defended.result.state === 'countered' && this.countered !== run.defended) {
      this.countered = run.defended;
      playCounterattack(run, this.dialog);
    }
    if (!focused.isConnected) {
      this.focusCluster();
    }
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.write(), this.written === run.plan() ? 250 : 0);
  }

  /**
   * On a small screen, a broken promise or a reached goal would be above the actions and out of
   * sight.
   */
  showNews() {
    if (this.run.isCurrent()) {
      const news = Number(this.run.isReached()) + Number(!this.run.plain && this.run.moment().promises.some(one => one.status === 'invalid'));
      if (news > this.news) {
        this.side.scrollTop = 0;
      }
      this.news = news;
    }
  }

  /** @return {!Promise<void>} */
  write() {
    const run = this.run;
    this.keep();
    // Only a new plan gets an origin, so that leaving the page does not undo a reset of the
    // results.
    if (this.challenge && this.written !== run.plan() && run.isOwn()) {
      keepOrigin(run.plan(), []);
    }
    this.written = run.plan();
    return run.fragment().then(fragment => {
      if (this.run !== null) {
        address.replace(fragment);
      }
    });
  }

  /**
   * What came with a link is not kept, so it displaces nothing until the reader acts without it.
   */
  keep() {
    const run = this.run;
    if (run?.isOwn() && (run.borrowed.length === 0 || run.plan().actions.length > 0)) {
      keepPlans(run.start, run.plans.filter(plan => run.isOwn(plan)), Math.floor(run.stage.at));
    }
  }

  /** @return {void} */
  close() {
    clearTimeout(this.timer);
    this.keep();
    this.run?.stage.close();
    this.run = null;
    this.size.disconnect();
    this.dialog.close();
    this.dialog.remove();
    session.takenOver = null;
    this.experiment.resume();
  }

  /** Returns to the report as it was left. */
  leave() {
    if (session.takenOver === this) {
      address.go(address.notes()['report'] ?? '', {});
    }
  }
}
