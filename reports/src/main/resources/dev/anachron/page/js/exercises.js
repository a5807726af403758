// Tasks for the reader. The run decides whether one is solved, not the text.
(function () {
  'use strict';

  /** A longer list of settings is folded. */
  var OPEN_AT_MOST = 6;

  /** @constructor */
  function Exercises(experiment) {
    var exercises = this;
    exercises.experiment = experiment;
    exercises.lesson = experiment.original.file.replace(/\.yaml$/, '');
    exercises.box = document.createElement('section');
    exercises.box.className = 'exercises';
    exercises.box.setAttribute('aria-label', 'Exercises');
    document.querySelector('header.answer').before(exercises.box);
    var given = experiment.original.exercises;
    var desk = Anachron.make(exercises.box, 'div', 'beside-editor');
    var left = Anachron.make(desk, 'div');
    Anachron.make(left, 'h2', '', given.length === 1 ? 'Your task' : 'Your tasks');
    Anachron.make(left, 'p', 'note', 'Change the scenario and press Run. Each change is checked with three seeds.');
    var list = Anachron.make(left, 'ol', 'tasks');
    exercises.editor = /** @type {!Element} */ (document.querySelector('.editor'));
    desk.appendChild(exercises.editor);
    exercises.verdict = document.createElement('div');
    exercises.verdict.className = 'verdict';
    exercises.verdict.setAttribute('role', 'status');
    exercises.editor.querySelector('.tools').after(exercises.verdict);
    exercises.tasks = given.map(function (exercise, i) { return exercises.task(list, exercise, i + 1); });
    exercises.ways = Anachron.make(exercises.verdict, 'p', 'ways');
    exercises.ways.append(...Anachron.onwardLinks().map(link => link.cloneNode(true)));
    Anachron.press(exercises.ways, 'Copy my results', Anachron.copyResults);
    exercises.ask(experiment.original.questions || []);
    experiment.on(function () { exercises.check(); });
    exercises.check();
  }

  /**
   * The paths that may be changed, each with its values and its meaning if they are known.
   *
   * @param {!Exercise} exercise
   */
  function allowed(item, exercise) {
    var others = exercise.change.filter(function (path) {
      return !exercise.settings.some(function (setting) { return setting.path === path; });
    });
    var details = Anachron.make(item, 'details', 'allowed');
    Anachron.make(details, 'summary', '', exercise.change.length === 0 ? 'You may change anything' : 'You may change');
    var list = Anachron.make(details, 'ul');
    others.forEach(function (path) { Anachron.make(Anachron.make(list, 'li'), 'code', '', path); });
    exercise.settings.forEach(function (setting) {
      var line = Anachron.make(list, 'li');
      Anachron.make(line, 'code', '', setting.path);
      line.append(': ' + setting.values);
      Anachron.make(line, 'span', 'small', setting.meaning);
    });
    details.open = list.children.length <= OPEN_AT_MOST;
  }

  Exercises.prototype = {
    /** What an exam or an interview could ask; the answer comes with a click. */
    ask: function (questions) {
      if (questions.length === 0) {
        return;
      }
      var lesson = this.lesson;
      Anachron.make(this.box, 'h2', '', 'An exam could ask');
      var list = Anachron.make(this.box, 'ul', 'sayings');
      questions.forEach(function (question) {
        var details = Anachron.make(Anachron.make(list, 'li'), 'details');
        Anachron.make(details, 'summary', '', question.ask);
        var answer = Anachron.make(details, 'p', '', question.answer + ' ');
        if (question.proven) {
          Anachron.make(answer, 'a', '', 'A run shows it.').href = lesson + '.html';
        }
      });
    },

    /** The task is beside the editor, and its verdict below the button Run. */
    task: function (list, exercise, number) {
      var several = this.experiment.original.exercises.length > 1;
      var item = Anachron.make(list, 'li');
      Anachron.make(item, 'strong', '', (several ? number + '. ' : '') + exercise.task);
      allowed(item, exercise);
      if (exercise.hint) {
        var hint = Anachron.make(item, 'details');
        Anachron.make(hint, 'summary', '', 'Hint');
        Anachron.make(hint, 'p', '', exercise.hint);
      }
      var result = Anachron.make(this.verdict, 'div', 'attempt');
      var line = Anachron.make(result, 'p', '', several ? 'Task ' + number + ': ' : '');
      return { exercise: exercise, number: number, item: item, state: Anachron.make(line, 'b', 'state'),
        goals: Anachron.make(result, 'ul', 'goals') };
    },

    /** After each run that worked; a task that cannot be checked says why. */
    check: function () {
      var exercises = this;
      var experiment = exercises.experiment;
      var now = JSON.stringify(experiment.request());
      if (experiment.running || experiment.problem !== '' || exercises.checked === now) {
        return;
      }
      exercises.checked = now;
      exercises.tasks.forEach(function (task) {
        task.state.textContent = 'Checking …';
        task.goals.replaceChildren();
        Anachron.simulator.attempt(experiment.request(), task.exercise.text, experiment.original.yaml)
          .then(function (attempt) {
            if (exercises.checked === now) {
              exercises.show(task, attempt);
              exercises.update();
            }
          }, function (failure) {
            if (exercises.checked === now) {
              task.state.textContent = failure.message;
              exercises.update();
            }
          });
      });
      exercises.update();
    },

    /** @param {!Attempt} attempt */
    show: function (task, attempt) {
      var seed = attempt.seed === this.experiment.original.seed ? '' : ' with seed ' + attempt.seed;
      var missed = attempt.goals.filter(function (goal) { return !goal.met; });
      task.state.textContent = attempt.solved ? '✓ Solved.'
        : missed.length === 0 ? 'The goal is reached, but this task does not allow your change.'
          : this.experiment.isOriginal() ? 'Not solved yet.' : 'Not solved' + seed + '.';
      missed.forEach(function (goal) {
        var line = Anachron.make(task.goals, 'li', '', '✕ ' + goal.result + '. ');
        Anachron.make(line, 'span', 'small block', goal.meaning);
      });
      attempt.outside.forEach(function (change) {
        Anachron.make(task.goals, 'li', '', '✕ Undo this change: ' + change);
      });
      if (attempt.solved) {
        task.item.className = 'solved'; // it stays, since the next task may need another scenario
        Anachron.fragment(this.experiment).then(changes => Anachron.keepSolution(this.lesson, task.number, task.exercise.task, '#' + changes));
      }
    },

    /** Offers the next lesson when all is solved, and keeps the verdict in sight of a reader who is in the editor. */
    update: function () {
      this.ways.hidden = this.tasks.some(function (task) { return task.item.className !== 'solved'; });
      if (this.editor.contains(document.activeElement)) {
        this.verdict.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      }
    }
  };

  Anachron.exercises = function (experiment) {
    if (experiment.original.exercises) {
      Anachron.tasks = new Exercises(experiment);
    }
  };
}());
