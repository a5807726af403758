// The cluster beside one card at a time. It hides all else, so nothing can tell what follows.
import { clusterView } from './cluster.js';
import { button, make, patch, sketch } from './elements.js';
import { Film } from './film.js';
import { inspect } from './inspector.js';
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
   */
  constructor(parent, films, plan) {
    this.plan = plan;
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
    /** @type {!Map<number, number>} by step, the place of the reader's choice */
    this.chosen = new Map();
    /** @type {!Set<number>} the steps whose answers were shown without a choice */
    this.revealed = new Set();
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
      this.revealed.add(this.number);
      this.show(this.number);
    } else if (this.number + by >= 0 && this.number + by <= this.plan.steps.length) {
      this.show(this.number + by);
    }
  }

  /** @return {!LessonStep} the last one stays in sight beside the score */
  step() {
    return this.plan.steps[Math.min(this.number, this.plan.steps.length - 1)];
  }

  /** @return {boolean} */
  asks() {
    return Boolean(this.plan.steps[this.number]?.ask) && !this.chosen.has(this.number) && !this.revealed.has(this.number);
  }

  /** @return {string} empty if there was no question */
  score() {
    const steps = this.plan.steps;
    const right = steps.filter((step, i) => step.ask && step.choices[this.chosen.get(i)] === step.answer).length;
    return this.chosen.size === 0 ? '' : `${right} of ${steps.filter(step => step.ask).length}`;
  }

  /** @param {number} number */
  show(number) {
    this.number = number;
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
      return [this.score() === '' ? null : sketch('h2', {}, `You predicted ${this.score()}.`), sketch('p', {}, this.plan.summary),
        sketch('p', { class: 'ways' }, this.plan.links.slice(1).map(({ href, textContent }) => sketch('a', { key: href, href }, textContent)))];
    }
    if (this.asks()) {
      return [sketch('h2', {}, ask), context ? sketch('p', { key: 'context' }, context) : null];
    }
    const right = ask && choices[this.chosen.get(this.number)] === answer;
    const verdict = !this.chosen.has(this.number) ? sketch('h2', {}, `The answer is ‘${answer}’.`)
      : sketch('h2', { class: right ? 'good' : 'bad' }, right ? `✓ ${answer}, as you said.` : `✕ The right answer is ‘${answer}’.`);
    return [ask ? verdict : null, term ? sketch('h2', { class: 'concept' }, term) : null, sketch('p', {}, say)];
  }

  /** @return {!Array<?Sketch>} */
  buttons() {
    const { number, plan: { steps } } = this;
    const { choices, from, to } = this.step();
    const back = button('‹ Back', () => this.show(number - 1), { disabled: number === 0 });
    const choose = (/** number */ place) => {
      this.chosen.set(number, place);
      this.show(number);
    };
    if (this.asks()) {
      // The choices have a row of their own, so that a double click on Next hits none.
      return [sketch('div', {}, choices.map((choice, place) => button(choice, () => choose(place), { class: 'choice' }))), back];
    }
    return number === steps.length
      ? [back, this.score() === '' ? null : button('Copy my results', copyResults), this.onward()]
      : [back, from < to ? button('Play again', () => this.show(number)) : null, button('Next', () => this.show(number + 1), { class: 'next' })];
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

  /** @return {?Sketch} the main button of the last card; a double click on Next must not skip the score */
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
