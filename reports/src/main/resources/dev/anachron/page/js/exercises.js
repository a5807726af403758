// Tasks for the reader. The run decides whether one is solved, not the text.
import { make, press } from './elements.js';
import { onwardLinks } from './lesson.js';
import { experimentFragment } from './link.js';
import { copyResults, isOwnSolution, keepOrigin, keepSolution, solvedOf } from './progress.js';
import { session } from './session.js';
import { simulator } from './simulator.js';

/** A longer list of settings is folded. */
const OPEN_AT_MOST = 6;

/**
 * The paths that may be changed, each with its values and its meaning if they are known.
 *
 * @param {!Exercise} exercise
 */
function allowed(item, exercise) {
  const others = exercise.change.filter(path => !exercise.settings.some(setting => setting.path === path));
  const details = make(item, 'details', 'allowed');
  make(details, 'summary', '', exercise.change.length === 0 ? 'You may change anything' : 'You may change');
  const list = make(details, 'ul');
  others.forEach(path => { make(make(list, 'li'), 'code', '', path); });
  exercise.settings.forEach(setting => {
    const line = make(list, 'li');
    make(line, 'code', '', setting.path);
    line.append(': ' + setting.values);
    make(line, 'span', 'small', setting.meaning);
  });
  details.open = list.children.length <= OPEN_AT_MOST;
}

class Exercises {
  constructor(experiment) {
    this.experiment = experiment;
    this.checked = '';
    this.lesson = experiment.original.file.replace(/\.yaml$/, '');
    this.box = document.createElement('section');
    this.box.className = 'exercises';
    this.box.setAttribute('aria-label', 'Exercises');
    document.querySelector('header.answer').before(this.box);
    const given = experiment.original.exercises;
    const desk = make(this.box, 'div', 'beside-editor');
    const left = make(desk, 'div');
    make(left, 'h2', '', given.length === 1 ? 'Your task' : 'Your tasks');
    make(left, 'p', 'note', 'Change the scenario and press Run. Each change is checked with three seeds.');
    const list = make(left, 'ol', 'tasks');
    this.editor = /** @type {!Element} */ (document.querySelector('.editor'));
    desk.appendChild(this.editor);
    this.verdict = document.createElement('div');
    this.verdict.className = 'verdict';
    this.verdict.setAttribute('role', 'status');
    this.editor.querySelector('.tools').after(this.verdict);
    this.tasks = given.map((exercise, i) => this.task(list, exercise, i + 1));
    this.ways = make(this.verdict, 'p', 'ways');
    this.ways.append(...onwardLinks().map(link => link.cloneNode(true)));
    press(this.ways, 'Copy my results', copyResults);
    this.ask(experiment.original.questions || []);
    experiment.on(() => { this.check(); });
    this.check();
  }

  /** What an exam or an interview could ask; the answer comes with a click. */
  ask(questions) {
    if (questions.length === 0) {
      return;
    }
    const lesson = this.lesson;
    make(this.box, 'h2', '', 'An exam could ask');
    const list = make(this.box, 'ul', 'sayings');
    questions.forEach(question => {
      const details = make(make(list, 'li'), 'details');
      make(details, 'summary', '', question.ask);
      const answer = make(details, 'p', '', question.answer + ' ');
      if (question.proven) {
        make(answer, 'a', '', 'A run shows it.').href = lesson + '.html';
      }
    });
  }

  /** The task is beside the editor, and its verdict below the button Run. */
  task(list, exercise, number) {
    const several = this.experiment.original.exercises.length > 1;
    const item = make(list, 'li', solvedOf(this.lesson).includes(number) ? 'solved' : '');
    make(item, 'strong', '', (several ? number + '. ' : '') + exercise.task);
    allowed(item, exercise);
    if (exercise.hint) {
      const hint = make(item, 'details');
      make(hint, 'summary', '', 'Hint');
      make(hint, 'p', '', exercise.hint);
    }
    const result = make(this.verdict, 'div', 'attempt');
    const line = make(result, 'p', '', several ? 'Task ' + number + ': ' : '');
    return { exercise, number, item, result, state: make(line, 'b', 'state'),
      goals: make(result, 'ul', 'goals') };
  }

  /** After each run that worked; a task that cannot be checked says why. */
  check() {
    const experiment = this.experiment;
    const now = JSON.stringify(experiment.request());
    const work = experiment.work();
    this.verdict.classList.toggle('outdated', experiment.running || experiment.problem !== '' || experiment.text() !== experiment.written);
    if (experiment.running || experiment.problem !== '' || this.checked === now) {
      return;
    }
    this.checked = now;
    this.tasks.forEach(task => {
      task.state.textContent = 'Checking …';
      task.goals.replaceChildren();
      simulator.attempt(experiment.request(), task.exercise.text, experiment.original.yaml)
        .then(attempt => experimentFragment(experiment).then(changes => {
          // A solution from a link stays someone else's through every change that still solves the
          // task.
          if (!attempt.solved || isOwnSolution('#' + changes)) {
            keepOrigin(work, experiment.borrowed(work).filter(number => number !== task.number));
          }
          if (this.checked === now) {
            this.judge(task, attempt, experiment.borrowed(work).includes(task.number), '#' + changes);
            this.update();
          }
        }), failure => {
          if (this.checked === now) {
            task.state.textContent = failure.message;
            this.update();
          }
        });
    });
    this.update();
  }

  /** Tells the verdict, and counts a solution unless it is someone else's. */
  judge(task, /** !Attempt */ attempt, /** boolean */ isBorrowed, /** string */ fragment) {
    task.result.classList.toggle('success', attempt.solved);
    const seed = attempt.seed === this.experiment.original.seed ? '' : ' with seed ' + attempt.seed;
    const missed = attempt.goals.filter(goal => !goal.met);
    task.state.textContent = attempt.solved ? '✓ Solved.'
      : missed.length === 0 ? 'The goal is reached, but this task does not allow your change.'
        : this.experiment.isOriginal() ? 'Not solved yet.' : 'Not solved' + seed + '.';
    missed.forEach(goal => {
      const line = make(task.goals, 'li', '', '✕ ' + goal.result + '. ');
      make(line, 'span', 'small block', goal.meaning);
    });
    attempt.outside.forEach(change => {
      make(task.goals, 'li', '', '✕ Undo this change: ' + change);
    });
    if (isBorrowed && task.item.className !== 'solved') {
      task.state.textContent += ' This solution came with a link, and does not count for you. ‘As it was’ begins your own.';
    } else if (attempt.solved && !isBorrowed) {
      task.item.className = 'solved'; // it stays, since the next task may need another scenario
      keepSolution(this.lesson, task.number, task.exercise.task, fragment);
    }
  }

  /**
   * Offers the next lesson when all is solved, and keeps the verdict in sight of a reader who is in
   * the editor.
   */
  update() {
    this.ways.hidden = this.tasks.some(task => task.item.className !== 'solved');
    if (this.editor.contains(document.activeElement)) {
      this.verdict.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    }
  }
}

export function addExercises(experiment) {
  if (experiment.original.exercises) {
    session.tasks = new Exercises(experiment);
  }
}
