// The ways into a lesson: a page with scripted steps, or the questions about a report's runs.
import { address } from './address.js';
import { Film } from './film.js';
import { LessonAttempt } from './lesson-attempt.js';
import { LessonScreen } from './lesson-screen.js';
import { atEnd } from './page.js';
import { authored, questions } from './questions.js';
import { session } from './session.js';
import { Stage } from './stage.js';

/** @return {!Array<!Element>} the links with which a course goes on after this page */
export function onwardLinks() {
  return Array.from(document.querySelector('.lessonlinks')?.querySelectorAll('.onward') ?? []);
}

/**
 * The address names the step, {@code #7}, and the browser keeps the reader's choices. A link may
 * bring choices, too: {@code #7&5=0&6=1}.
 *
 * @param {!Array<!Film>} films
 * @param {!Array<!LessonStep>} steps
 */
export function openScript(films, steps) {
  const terms = steps.map(step => step.term).filter(Boolean);
  const open = (/** string */ fragment) => {
    const attempt = new LessonAttempt(address.file(), document.title, steps);
    const moved = (/** !LessonScreen */ screen) => address.replace('#' + [screen.number, ...Array.from(attempt.linked, choice => choice.join('='))].join('&'));
    const [number, ...choices] = /^#\d+(&\d+=\d+)*$/.test(fragment) ? fragment.slice(1).split('&') : [attempt.resume()];
    if (fragment === '#0') {
      attempt.renew();
    }
    attempt.borrow(choices.map(choice => choice.split('=').map(Number)));
    session.lesson?.close();
    session.lesson = new LessonScreen(/** @type {!Element} */ (document.body), films, { title: document.title, steps, moved, leave: null,
      links: onwardLinks(), summary: terms.length === 0 ? '' : 'New in this lesson: ' + terms.join(' · ') }, attempt);
    session.lesson.show(Math.min(Number(number), steps.length));
  };
  address.onChange(open);
  open(address.fragment());
}

/**
 * A variant's story may tell its outcome, so before the choice there are only its changes.
 *
 * @param {!Stage} stage
 * @return {!Array<!LessonStep>}
 */
function stepsOf(stage) {
  const asked = questions(stage);
  const first = asked[0] ?? { film: stage.film, stop: 0 };
  const calm = Math.max(0, Math.min(first.stop, ...first.film.faults.map(fault => fault.atNanos - 1)));
  const setUp = document.querySelectorAll(`header.answer > .set-up-line, #${first.film.anchor} > .set-up-line`);
  const say = asked.length === 0 ? 'There is nothing to predict in this variant.'
    : document.querySelector('header.answer').getAttribute('data-opening') || Array.from(setUp, line => line.textContent).join(' · ');
  return [{ film: first.film.number, from: calm, to: calm, term: 'The set-up', say },
    ...asked.map(({ film, stop, at, ask, choices, right, reveal }, i) => {
      const story = asked[i + 1]?.film === film ? null : document.querySelector(`#${film.anchor} > .about`);
      const changes = film.again.changes.join('; ');
      return { film: film.number, from: stop, to: at, ask, choices, answer: right, say: reveal + (story ? ' ' + story.textContent : ''),
        context: changes === '' ? '' : `With ${changes}.` };
    })];
}

/** @return {!Film} the one about which a course asks */
function lessonFilm(/** !Stage */ stage) {
  return stage.films.find(film => authored(film).length > 0) || stage.films.find(film => film.story.length > 0) || stage.films[0];
}

/**
 * Only a course's own questions are kept under the name of their page, since all reports have the
 * same name, and a variant or a change brings other questions.
 *
 * @param {!Stage} stage
 * @param {!Array<!LessonStep>} steps
 * @return {!LessonAttempt}
 */
function attemptAt(stage, steps) {
  if (document.querySelector('.lessonlinks') && stage.film === lessonFilm(stage) && (session.experiment?.isOriginal() ?? true)) {
    return new LessonAttempt(address.file(), document.title, steps);
  }
  const { variant, again } = stage.film;
  return new LessonAttempt([address.file(), document.title, variant, ...again.sets, ...steps.map(step => step.answer ?? '')].join(' '),
    `${document.title} (${variant})`, steps);
}

/** @return {void} */
function closeLesson() {
  session.lesson?.close();
  session.lesson = null;
  document.documentElement.classList.remove('covered');
}

/** Asks about the player's variant, or returns to the report. */
export function toggleLesson() {
  const stage = session.stage;
  if (session.lesson !== null) {
    closeLesson();
    stage.changed();
    return;
  }
  stage.play(false);
  document.documentElement.classList.add('covered');
  const steps = stepsOf(stage);
  const attempt = attemptAt(stage, steps);
  session.lesson = new LessonScreen(/** @type {!Element} */ (document.body), stage.films, {
    title: document.querySelector('h1').textContent, steps, moved: () => {}, leave: toggleLesson,
    links: onwardLinks(), summary: document.querySelector('header.answer .lead')?.textContent.trim() ?? '' }, attempt);
  session.lesson.show(attempt.resume());
}

/**
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
export function offerLesson(stage, signal) {
  const restart = () => {
    closeLesson();
    stage.film = stage.films.find(film => authored(film).length > 0) || stage.film;
    toggleLesson();
  };
  atEnd(signal, closeLesson);
  if (document.documentElement.classList.contains('covered')) {
    restart();
  }
  address.onChange(fragment => {
    if (fragment === '#predict') {
      restart();
    }
  }, signal);
}
