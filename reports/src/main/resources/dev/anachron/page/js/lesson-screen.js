// The cluster beside one card at a time. It hides all else, so nothing can tell what follows.
import { clusterView } from './cluster.js';
import { button, make, patch, sketch } from './elements.js';
import { Film } from './film.js';
import { inspect } from './inspector.js';
import { LessonAttempt, NO_CHOICE } from './lesson-attempt.js';
import { stepDiagram } from './lesson-diagram.js';
import { StepPlayer } from './lesson-player.js';
import { copyResults } from './progress.js';
import { Stage } from './stage.js';

/** A presenter's remote sends these keys. */
const STEPS_BY_KEY = new Map([['ArrowRight', 1], ['PageDown', 1], ['ArrowLeft', -1], ['PageUp', -1]]);

export class LessonScreen {
  /**
   * @param {!Element} parent
   * @param {!Array<!Film>} films
   * @param {!LessonPlan} plan
   * @param {?LessonAttempt=} attempt null if the steps ask nothing
   */
  constructor(parent, films, plan, attempt = null) {
    this.plan = plan;
    this.attempt = attempt;
    this.root = make(parent, 'div', 'walkthrough');
    this.top = make(this.root, 'div', 'heading');
    this.box = /** @type {!HTMLElement} */ (make(this.root, 'div', 'fitted'));
    this.chart = make(this.root, 'div', 'chart');
    this.diagram = make(this.root, 'div', 'step-diagram');
    this.card = make(this.root, 'div', 'question');
    this.stage = new Stage(films);
    this.player = new StepPlayer(this.stage);
    this.views = films.map(film => clusterView(this.box, film, this.stage));
    this.number = 0;
    this.root.setAttribute('role', 'main');
    this.chart.tabIndex = 0;
    this.root.addEventListener('keydown', event => event.stopPropagation());
    this.keys = new AbortController();
    addEventListener('keydown', event => this.press(event), { capture: true, signal: this.keys.signal });
    this.stage.on(() => this.draw());
    this.size = new ResizeObserver(() => this.stage.changed());
    this.size.observe(this.box);
  }

  /** At an open question, the forward key shows the answer without a choice. */
  press(/** !KeyboardEvent */ event) {
    const by = STEPS_BY_KEY.get(event.key);
    if (by === undefined || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
    if (by > 0 && this.asks()) {
      this.choose(NO_CHOICE);
    } else if (this.number + by >= 0 && this.number + by <= this.plan.steps.length) {
      this.go(this.number + by);
    }
  }

  /** @return {!LessonStep} the last one stays in sight beside the score */
  step() {
    return this.plan.steps[Math.min(this.number, this.plan.steps.length - 1)];
  }

  /** @return {boolean} */
  asks() {
    return Boolean(this.plan.steps[this.number]?.ask) && !this.attempt.chosen().has(this.number);
  }

  /** @return {boolean} */
  hasScore() {
    return this.attempt?.linked.size === 0 && this.attempt.score() !== '';
  }

  /** @return {!Array<!Sketch>} the score that is copied, and its rule */
  score() {
    const attempt = this.attempt;
    if (attempt?.linked.size > 0) {
      return [sketch('h2', {}, `This link predicted ${attempt.count(attempt.linked)}.`), sketch('p', { class: 'rule' }, 'Answers from a link do not count for you.')];
    }
    if (!this.hasScore()) {
      return [];
    }
    const now = attempt.count(attempt.own);
    return [sketch('h2', {}, `You predicted ${attempt.score()}.`), sketch('p', { class: 'rule' },
      'Only your first answer to each question counts.' + (now === '' || now === attempt.score() ? '' : ` You had seen answers, so this round was practice: ${now}.`))];
  }

  /** @return {!Sketch} folded, so that no slip deletes a score */
  resetting() {
    const reset = () => {
      this.attempt.reset();
      this.show(0);
    };
    const reveal = () => setTimeout(() => this.card.querySelector('.reset')?.scrollIntoView({ block: 'nearest' }));
    return sketch('details', { class: 'reset' }, [sketch('summary', { onclick: reveal }, 'Reset this score'), sketch('p', {}, [button('Delete it and begin again', reset)])]);
  }

  /** @param {number} place */
  choose(place) {
    this.attempt.own.set(this.number, place);
    this.go(this.number);
  }

  /**
   * Shows a step that the reader asked for. Opening a link is no such step, and so leaves the
   * reader's place as it is.
   */
  go(/** number */ number) {
    this.attempt?.moveTo(number);
    this.show(number);
  }

  /** @param {number} number */
  show(number) {
    this.number = number;
    this.attempt?.see(number);
    const { film, from, to, plain, chart } = this.step();
    const drawing = this.asks() ? undefined : document.querySelectorAll('template[data-chart]')[chart ?? -1];
    this.chart.replaceChildren(...(drawing ? [drawing.content.cloneNode(true)] : []));
    this.chart.hidden = !drawing;
    this.stage.plain = plain ?? null;
    this.stage.go(from, { film: this.stage.films[film], selection: null });
    this.player.play(number < this.plan.steps.length ? from : to, this.asks() ? from : to);
    this.plan.moved(this);
    this.draw();
    this.card.firstElementChild.scrollTop = 0;
  }

  /** @return {!Array<?Sketch>} */
  words() {
    const { ask, answer, choices, term, say, context } = this.step();
    if (this.number === this.plan.steps.length) {
      return [...this.score(), sketch('p', {}, this.plan.summary),
        sketch('p', { class: 'ways' }, this.plan.links.slice(1).map(({ href, textContent }) => sketch('a', { key: href, href }, textContent))),
        this.hasScore() ? this.resetting() : null];
    }
    if (this.asks()) {
      return [sketch('h2', {}, ask), context ? sketch('p', { key: 'context' }, context) : null];
    }
    const place = this.attempt?.chosen().get(this.number) ?? NO_CHOICE;
    const right = ask && choices[place] === answer;
    const verdict = place === NO_CHOICE ? sketch('h2', {}, `The answer is ‘${answer}’.`)
      : this.attempt.linked.has(this.number) ? sketch('h2', {}, `The answer is ‘${answer}’. This link chose ‘${choices[place]}’.`)
      : sketch('h2', { class: right ? 'good' : 'bad' }, right ? `✓ ${answer}, as you said.` : `✕ The right answer is ‘${answer}’.`);
    return [ask ? verdict : null, term ? sketch('h2', { class: 'concept' }, term) : null, sketch('p', {}, say)];
  }

  /** @return {!Array<?Sketch>} */
  buttons() {
    const { number, plan: { steps } } = this;
    const { choices, from, to } = this.step();
    const back = button('‹ Back', () => this.go(number - 1), { disabled: number === 0 });
    if (this.asks()) {
      // The choices have a row of their own, so that a double click on Next hits none.
      return [sketch('div', {}, choices.map((choice, place) => button(choice, () => this.choose(place), { class: 'choice' }))), back];
    }
    const yourself = this.attempt?.linked.size > 0 ? button('Answer yourself', () => {
      this.attempt.linked.clear();
      this.go(this.attempt.resume());
    }) : null;
    return number === steps.length
      ? [back, this.hasScore() ? button('Copy my results', copyResults) : yourself, this.onward()]
      : [back, from < to ? button('Play again', () => this.show(number)) : null, button('Next', () => this.go(number + 1), { class: 'next' })];
  }

  /** @return {void} */
  draw() {
    const { title, steps, leave } = this.plan;
    const focused = document.activeElement;
    patch(this.top, [leave ? button('Close', leave) : sketch('a', { href: 'index.html' }, 'All lessons'), sketch('h1', {}, title),
      sketch('span', { class: 'count' }, `${Math.min(this.number + 1, steps.length)} of ${steps.length}`)]);
    patch(this.card, [sketch('div', { class: 'words-of-step', tabindex: 0, role: 'status' }, [inspect(this.stage), ...this.words()]),
      sketch('div', { class: 'choices' }, this.buttons())]);
    const diagram = this.chart.hidden ? stepDiagram(this.step(), this.stage.film, this.stage.at, this.asks()) : [];
    patch(this.diagram, diagram);
    this.box.hidden = !this.chart.hidden || diagram.length > 0;
    if (!this.box.hidden) {
      this.views[this.step().film].draw();
    }
    if (!focused.isConnected) {
      (this.card.querySelector('.next') || this.card.firstElementChild).focus({ preventScroll: true });
    }
  }

  /**
   * @return {?Sketch} the main button of the last card; a double click on Next must not skip the
   *     score
   */
  onward() {
    const { links: [link], leave } = this.plan;
    return link ? sketch('a', { class: 'main next', href: link.href, onclick: event => { if (event.detail > 1) { event.preventDefault(); } } }, link.textContent)
      : leave && button('Close', leave, { class: 'next' });
  }

  /** @return {void} */
  close() {
    this.keys.abort();
    this.player.stop();
    this.stage.close();
    this.size.disconnect();
    this.root.remove();
  }
}
