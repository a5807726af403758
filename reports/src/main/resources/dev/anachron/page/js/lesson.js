// The ways into a lesson: a page with scripted steps, or the questions about a report's runs.
(function () {
  'use strict';

  /** @type {?Anachron.LessonScreen} */
  Anachron.lesson = null;

  /** @return {!Array<!Element>} the links with which a course goes on after this page */
  Anachron.onwardLinks = function () {
    return Array.from(document.querySelector('.lessonlinks')?.querySelectorAll('.onward') ?? []);
  };

  /** @param {!Anachron.LessonScreen} screen */
  function keepScoreAtEnd(screen) {
    if (screen.number === screen.plan.steps.length && screen.score() !== '') {
      Anachron.keepScore(screen.score());
    }
  }

  /**
   * The address keeps the step and the choices: {@code #7&5=0&6=1}.
   *
   * @param {!Array<!Anachron.Film>} films
   * @param {!Array<!LessonStep>} steps
   */
  Anachron.openScript = function (films, steps) {
    const terms = steps.map(step => step.term).filter(Boolean);
    const moved = (/** !Anachron.LessonScreen */ screen) => {
      keepScoreAtEnd(screen);
      history.replaceState(null, '', '#' + [screen.number, ...Array.from(screen.chosen, choice => choice.join('='))].join('&'));
    };
    const [number, ...choices] = /^#\d+(&\d+=\d+)*$/.test(location.hash) ? location.hash.slice(1).split('&') : ['0'];
    Anachron.lesson = new Anachron.LessonScreen(/** @type {!Element} */ (document.body), films, { title: document.title, steps, moved, leave: null,
      links: Anachron.onwardLinks(), summary: terms.length === 0 ? '' : 'New in this lesson: ' + terms.join(' · ') });
    Anachron.lesson.chosen = new Map(choices.map(choice => choice.split('=').map(Number)));
    Anachron.lesson.show(Math.min(Number(number), steps.length));
  };

  /**
   * A variant's story may tell its outcome, so before the choice there are only its changes.
   *
   * @param {!Anachron.Stage} stage
   * @return {!Array<!LessonStep>}
   */
  function stepsOf(stage) {
    const asked = Anachron.questions(stage);
    const first = asked[0] ?? { film: stage.film, stop: 0 };
    const calm = Math.max(0, Math.min(first.stop, ...first.film.faults.map(fault => fault.atNanos - 1)));
    const say = asked.length === 0 ? 'There is nothing to predict in this variant.' : document.querySelector('header.answer').dataset.opening;
    return [{ film: first.film.number, from: calm, to: calm, term: 'The set-up', say },
      ...asked.map(({ film, stop, at, ask, choices, right, reveal }, i) => {
        const story = asked[i + 1]?.film === film ? null : document.querySelector(`#${film.anchor} > .about`);
        const changes = film.again.changes.join('; ');
        return { film: film.number, from: stop, to: at, ask, choices, answer: right, say: reveal + (story ? ' ' + story.textContent : ''),
          context: changes === '' ? '' : `With ${changes}.` };
      })];
  }

  /** @return {void} */
  function closeLesson() {
    Anachron.lesson?.close();
    Anachron.lesson = null;
    document.documentElement.classList.remove('covered');
  }

  /** Asks about the player's variant, or returns to the report. */
  Anachron.toggleLesson = function () {
    const stage = Anachron.stage;
    if (Anachron.lesson !== null) {
      closeLesson();
      stage.changed();
      return;
    }
    stage.play(false);
    document.documentElement.classList.add('covered');
    Anachron.lesson = new Anachron.LessonScreen(/** @type {!Element} */ (document.body), stage.films, {
      title: document.querySelector('h1').textContent, steps: stepsOf(stage), moved: keepScoreAtEnd, leave: Anachron.toggleLesson,
      links: Anachron.onwardLinks(), summary: document.querySelector('header.answer .lead')?.textContent.trim() ?? '' });
    Anachron.lesson.show(0);
  };

  /**
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  Anachron.offerLesson = function (stage, signal) {
    const restart = () => {
      closeLesson();
      stage.film = stage.films.find(film => Anachron.authored(film).length > 0) || stage.film;
      Anachron.toggleLesson();
    };
    Anachron.atEnd(signal, closeLesson);
    if (document.documentElement.classList.contains('covered')) {
      restart();
    }
    addEventListener('hashchange', event => {
      // The player may have written its moment into the address meanwhile.
      if (/** @type {!HashChangeEvent} */ (event).newURL.endsWith('#predict')) {
        restart();
      }
    }, { signal });
  };
}());
