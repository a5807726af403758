// A run that a reader has taken over. Each change is simulated again from the start by the one
// simulator.
import { Film } from './film.js';
import { FORMAT, packed, todaysText, unpacked } from './link.js';
import { keepSolution } from './progress.js';
import { Stage } from './stage.js';

/** The playhead rests on whole microseconds, which a scenario and an address can name. */
const MICRO = 1e3;

export class TakeOver {
  /**
   * @param {string} start the scenario without the reader's changes
   * @param {?Challenge} challenge
   * @param {function()} changed
   */
  constructor(start, challenge, changed) {
    this.start = start;
    this.challenge = challenge;
    this.changed = changed;
    /** @type {!Array<!Plan>} the last one counts; the others are for undo */
    this.plans = [];
    /** @type {?Plan} the one in the picture, which may precede its whole run */
    this.pictured = null;
    /** @type {?{plan: !Plan, run: !TakenRun}} */
    this.shown = null;
    /** @type {?{plan: !Plan, moment: !TakenMoment}} */
    this.judged = null;
    /** @type {?{plan: !Plan, moment: !TakenMoment}} */
    this.explained = null;
    /** @type {?{actions: !Array<!TakenAction>, atNanos: number, result: !ChallengeResult}} */
    this.reached = null;
    /** @type {?{plan: !Plan, result: !ChallengeResult}} */
    this.defended = null;
    /** @type {?Stage} */
    this.stage = null;
    this.problem = '';
    this.judging = false;
    /** @type {!Array<!TakenAction>} those that came with a link */
    this.borrowed = [];
    /** @type {!Object<string, string>} */
    this.words = challenge?.words ?? {};
    /**
     * @type {?PlainPicture} an exercise with its own words is for beginners, and shows no more than
     *     a lesson
     */
    this.plain = this.words['goal'] ? /** @type {!PlainPicture} */ ({ draws: [], messages: this.words }) : null;
  }

  /** @return {boolean} */
  isOwn(/** !Plan= */ plan = this.plan()) {
    return !plan.actions.some(one => this.borrowed.includes(one));
  }

  /** @return {!Plan} */
  plan() {
    return this.plans[this.plans.length - 1];
  }

  /**
   * @param {string} question
   * @param {!Plan} plan
   * @param {number=} atNanos later actions are left out
   * @return {!Promise<?>}
   */
  ask(question, plan, atNanos = Infinity) {
    const set = [...plan.settings, ...plan.actions.filter(one => one.atNanos <= atNanos).map(one => one.change)];
    return window.anachron.takeOver(this.start, { set, beside: question !== 'run' && question !== 'preview' },
      [question, String(atNanos), this.challenge ? this.challenge.text : '']).then(answer => TakeOver.checked(answer));
  }

  /**
   * @param {!Array<!Plan>} plans
   * @param {number} atNanos
   * @return {!Promise<void>}
   */
  begin(plans, atNanos) {
    this.plans = plans;
    const plan = this.plan();
    const attack = this.challenge && plan.settings.length > 0 ? [{ settings: [], actions: plan.actions }] : [];
    return this.ask('run', plan).then(run => {
      this.stage = new Stage([new Film(run.film, 0)]);
      this.stage.plain = this.plain;
      this.stage.on(() => this.follow());
      this.shown = { plan, run };
      this.pictured = plan;
      this.go(atNanos);
      attack.forEach(alone => this.judgeAgain(alone, plan, atNanos));
    });
  }

  /**
   * A link proves nothing, so its attack and its settings are both judged.
   *
   * @param {!Plan} attack
   * @param {!Plan} plan
   * @param {number} atNanos
   */
  judgeAgain(attack, plan, atNanos) {
    this.ask('moment', attack, atNanos).then(({ result }) => {
      if (result.state === 'reached') {
        this.reached = { actions: plan.actions, atNanos, result };
        this.defend(plan);
      } else {
        this.defended = { plan, result };
        this.changed();
      }
    }, failure => this.fail(failure));
  }

  /** @param {number} nanos */
  go(nanos) {
    this.stage.playing = false;
    this.stage.go(Math.ceil(nanos / MICRO) * MICRO);
  }

  /** Stops at the next millisecond, which is easier to read in a scenario. */
  pause() {
    this.go(this.stage.playing ? Math.ceil(this.stage.at / 1e6) * 1e6 : this.stage.at);
  }

  /**
   * An action in the past replaces those after it.
   *
   * @param {string} summary
   * @param {string} change
   */
  act(summary, change) {
    if (!this.isCurrent()) {
      return;
    }
    const atNanos = this.judged.moment.actionNanos;
    this.plans.push({ settings: this.plan().settings, actions: [...this.past(), { summary, change, atNanos }] });
    this.go(atNanos);
    this.simulate();
  }

  /**
   * @param {string} path
   * @param {string} value empty for the scenario's own
   */
  set(path, value) {
    const others = this.plan().settings.filter(one => !one.startsWith(path + '='));
    this.plans.push({ settings: value === '' ? others : [...others, path + '=' + value], actions: this.plan().actions });
    this.simulate();
  }

  /** Takes all changes back, in one step that can be undone. */
  startAnew() {
    this.go(this.plan().actions[0]?.atNanos ?? this.stage.at);
    this.plans.push({ settings: [], actions: [] });
    this.simulate();
  }

  /** Takes the last change back, and returns to its moment if it was an action. */
  undo() {
    if (this.plans.length > 1) {
      const undone = this.plans.pop();
      if (undone.actions !== this.plan().actions && undone.actions.length > 0) {
        this.go(undone.actions[undone.actions.length - 1].atNanos);
      }
      this.simulate();
    }
  }

  /** @return {!Array<!TakenAction>} */
  past() {
    return this.plan().actions.filter(one => one.atNanos <= this.stage.at);
  }

  /** @return {void} */
  simulate() {
    const plan = this.plan();
    this.problem = '';
    this.ask('preview', plan, Math.floor(this.stage.at)).then(film => (this.show(plan, film) ? this.ask('run', plan) : null)).then(run => {
      if (run !== null && this.show(plan, run.film)) {
        this.shown = { plan, run };
        this.defend(plan);
      }
    }, failure => {
      if (plan === this.plan() && this.plans.length > 1) {
        this.plans.pop();
        this.simulate();
      }
      this.fail(failure);
    });
    this.follow();
  }

  /**
   * @param {!Plan} plan
   * @param {!FilmData} data
   * @return {boolean} false if the reader has made another change meanwhile
   */
  show(plan, data) {
    if (plan !== this.plan()) {
      return false;
    }
    const stage = this.stage;
    const film = new Film({ ...data, endNanos: stage.end }, 0);
    const selection = stage.selection;
    const party = selection && selection.kind === 'party' ? film.parties.findIndex(one => one.name === stage.film.name(selection.id)) : -1;
    this.pictured = plan;
    stage.films = [film];
    stage.go(stage.at, { film, selection: party < 0 ? null : { kind: 'party', film, id: party } });
    return true;
  }

  /** @param {!Plan} plan */
  defend(plan) {
    if (this.isReached() && plan.settings.length > 0) {
      this.ask('defence', plan, this.reached.atNanos).then(result => {
        this.defended = { plan, result };
        if (result.state === 'solved' && plan === this.plan() && this.isOwn()) {
          this.fragment().then(link => keepSolution(this.challenge.name, 1, 'Break it: ' + this.challenge.title, link));
        }
        this.changed();
      }, failure => this.fail(failure));
    }
  }

  /** Has the run judged up to the playhead, one moment at a time. */
  follow() {
    const plan = this.plan();
    const atNanos = Math.floor(this.stage.at);
    if (!this.judging && !this.isJudged()) {
      this.judging = true;
      this.ask('moment', plan, atNanos).catch(failure => {
        this.fail(failure);
        return { atNanos, failed: true, promises: [], offers: [], links: [] };
      }).then(moment => {
        this.judging = false;
        this.judged = { plan, moment };
        if (moment.result && moment.result.state === 'reached' && !this.isReached() && plan.actions.every(one => one.atNanos <= atNanos)) {
          this.reached = { actions: plan.actions, atNanos, result: moment.result };
        }
        this.stage.changed();
      });
    }
    this.changed();
  }

  /** Asks for the stories of the broken promises. */
  explain() {
    const plan = this.plan();
    this.pause();
    this.ask('story', plan, this.stage.at).then(moment => {
      this.explained = { plan, moment };
      this.changed();
    }, failure => this.fail(failure));
  }

  /** @param {?} failure */
  fail(failure) {
    this.problem = failure.message;
    this.changed();
  }

  /** @return {boolean} */
  isJudged() {
    return this.judged !== null && this.judged.plan === this.plan() && this.judged.moment.atNanos === Math.floor(this.stage.at);
  }

  /**
   * @return {boolean} whether picture, verdicts and offers all belong to the playhead and the
   *     latest change
   */
  isCurrent() {
    return this.isJudged() && this.shown.plan === this.plan() && !this.stage.playing;
  }

  /** @return {boolean} whether the present actions have reached the exercise's goal */
  isReached() {
    return this.reached !== null && this.reached.actions === this.plan().actions;
  }

  /** @return {?TakenMoment} the latest one that was judged, unless it lies after the playhead */
  moment() {
    return this.judged !== null && this.judged.moment.atNanos <= this.stage.at ? this.judged.moment : null;
  }

  /** @return {!Promise<string>} the fragment of an address that leads here */
  fragment() {
    const { settings, actions } = this.plan();
    const atNanos = this.isReached() && settings.length > 0 ? this.reached.atNanos : Math.floor(this.stage.at);
    return packed(JSON.stringify({ format: FORMAT, start: this.start, settings, actions, atNanos })).then(text => '#take=' + text);
  }

  /**
   * @param {!Plan} plan
   * @param {boolean} isAttack whether the actions came before the settings, as in an exercise
   * @return {!Array<!Plan>} they lead to it by one change each
   */
  static stepsTo({ settings, actions }, isAttack) {
    const growing = list => [...list.map((unused, i) => list.slice(0, i)), list];
    const [ofSettings, ofActions] = [growing(settings), growing(actions)];
    return isAttack
      ? [...ofActions.map(some => ({ settings: [], actions: some })), ...ofSettings.slice(1).map(some => ({ settings: some, actions }))]
      : [...ofSettings.map(some => ({ settings: some, actions: ofActions[0] })), ...ofActions.slice(1).map(some => ({ settings, actions: some }))];
  }

  /**
   * @param {?} answer
   * @return {?} the simulator's answer, unless it names a problem
   */
  static checked(answer) {
    if (answer.problem) {
      throw new Error(answer.problem);
    }
    return answer;
  }

  /**
   * @param {string} fragment from a stranger
   * @return {!Promise<{start: string, plan: !Plan, atNanos: number}>}
   */
  static read(fragment) {
    return Promise.resolve(fragment.slice('#take='.length)).then(unpacked).then(text => {
      const link = /** @type {?} */ (JSON.parse(text));
      const actions = link.actions.map(one => ({ summary: String(one.summary), change: String(one.change), atNanos: Number(one.atNanos) || 0 }));
      return todaysText(String(link.start), Number(link.format ?? 1))
        .then(start => ({ start, plan: { settings: link.settings.map(String), actions }, atNanos: Number(link.atNanos) || 0 }));
    }).catch(() => {
      throw new Error('This link cannot be read. Perhaps its end was cut off.');
    });
  }
}
