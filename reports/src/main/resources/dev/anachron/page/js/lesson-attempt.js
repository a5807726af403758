// A reader's way through one lesson. A question counts only until its answer has been shown, and
// answers from a link never do.
import { forgetLesson, keepLesson, keepScore, lessonOf, resultOf } from './progress.js';

/** Takes the place of a choice if the answer was shown without one. */
export const NO_CHOICE = -1;

export class LessonAttempt {
  /**
   * @param {string} name under which the browser keeps it
   * @param {string} title
   * @param {!Array<!LessonStep>} steps
   */
  constructor(name, title, steps) {
    this.name = name;
    this.title = title;
    this.steps = steps;
    /** @type {!Map<number, number>} by step, the place of a choice that came with a link */
    this.linked = new Map();
    /** @type {!Map<number, number>} by step, the place of the reader's choice in this round */
    this.own = new Map();
    const { round } = lessonOf(name);
    steps.forEach((step, number) => {
      const choice = round[this.key(number)];
      if (step.ask && (choice === null || step.choices.includes(choice))) {
        this.own.set(number, choice === null ? NO_CHOICE : step.choices.indexOf(choice));
      }
    });
  }

  /**
   * @return {string} names a question by its words too, since the author may change the lesson
   *     later
   */
  key(/** number */ number) {
    return number + ' ' + this.steps[number].ask;
  }

  /** After a finished round, the questions are asked again. */
  renew() {
    if (lessonOf(this.name).finished) {
      this.own.clear();
    }
  }

  /** @return {number} the step at which the reader left, or the first of a new round */
  resume() {
    const { step, finished } = lessonOf(this.name);
    this.renew();
    return finished || step >= this.steps.length ? 0 : step;
  }

  /** @param {!Array<!Array<number>>} choices pairs of step and place, which may be garbled */
  borrow(choices) {
    this.linked = new Map(choices.filter(([number, place]) => this.steps[number]?.ask && place < this.steps[number].choices.length));
  }

  /** @return {!Map<number, number>} the choices on the cards */
  chosen() {
    return new Map([...this.own, ...this.linked]);
  }

  /** @return {string} empty without a choice */
  count(/** !Map<number, number> */ chosen) {
    return Array.from(chosen.values()).some(place => place !== NO_CHOICE)
      ? this.outOfAll(number => this.steps[number].choices[chosen.get(number)] === this.steps[number].answer, number => !chosen.has(number)) : '';
  }

  /** @return {string} */
  outOfAll(/** function(number): boolean */ isRight, /** function(number): boolean */ isOpen) {
    const questions = Array.from(this.steps.keys()).filter(number => this.steps[number].ask);
    const open = questions.filter(isOpen).length;
    return `${questions.filter(isRight).length} of ${questions.length}` + (open > 0 ? `, ${open} still open` : '');
  }

  /** @return {string} the score that is copied; empty if there is none yet */
  score() {
    return resultOf(this.name)?.text ?? '';
  }

  /**
   * A card is on the screen. If it shows an answer for the first time, only the reader's own right
   * choice earns the point.
   */
  see(/** number */ number) {
    const { first } = lessonOf(this.name);
    // A score that was stored without its answers is final.
    const open = this.score() === '' || Object.keys(first).length > 0;
    if (open && this.steps[number]?.ask && this.chosen().has(number) && !(this.key(number) in first)) {
      const { choices, answer } = this.steps[number];
      first[this.key(number)] = choices[this.own.get(number)] === answer;
      keepLesson(this.name, { first });
    }
    // The score begins at the end of a round, and then follows the answers to the questions that
    // were still open.
    const isDue = (number === this.steps.length && this.linked.size === 0) || this.score() !== '';
    if (isDue && this.steps.some((step, i) => step.ask && this.key(i) in first)) {
      keepScore(this.name, this.title, this.outOfAll(i => first[this.key(i)] === true, i => !(this.key(i) in first)));
    }
  }

  /** Remembers the step to which the reader went. */
  moveTo(/** number */ number) {
    const { finished, round: before } = lessonOf(this.name);
    const round = Object.fromEntries(Array.from(this.own, ([step, place]) => [this.key(step), this.steps[step].choices[place] ?? null]));
    if (this.linked.size > 0) {
      keepLesson(this.name, { round });
      return;
    }
    // Looking back at the cards of a finished round begins no new one.
    const looksBack = finished && JSON.stringify(round) === JSON.stringify(before);
    keepLesson(this.name, { step: number, round, finished: number === this.steps.length || looksBack });
  }

  /** @return {void} */
  reset() {
    this.own.clear();
    forgetLesson(this.name);
  }
}
