// Starts and stops the player of a report, which can begin again with other films.
import { address } from './address.js';
import { openAddress } from './arrival.js';
import { linkCharts } from './charts.js';
import { Film } from './film.js';
import { offerLesson } from './lesson.js';
import { readPlace } from './link.js';
import { atEnd, chooseVariant, firstVariant, furnish, isLanding, landInFold } from './page.js';
import { place } from './place.js';
import { session } from './session.js';
import { Stage } from './stage.js';
import { addStory } from './tale.js';
import { addPlayer, revealPlayer } from './transport.js';
import { IS_EMPTY, VIEWS } from './views.js';

/** Aborting this controller ends everything that the page has started. */
let life = new AbortController();

/**
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function watchTheme(stage, signal) {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const set = () => {
    session.theme = dark.matches ? 'dark' : 'light';
    stage.changed();
  };
  dark.addEventListener('change', set, { signal });
  set();
}

/**
 * Views are drawn while they are on the screen, or nearly. The returned function draws the view in
 * any case.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function hang(box, film, stage, signal) {
  let view = null;
  let near = false;
  const classes = box.className;
  const paint = () => {
    if (signal.aborted || box.closest('details:not([open])') || box.clientWidth === 0) {
      return; // folded, of another variant, or on paper
    }
    view = view || VIEWS[box.dataset.view](box, film, stage);
    view.draw();
  };
  const draw = () => {
    if (near) {
      paint();
    }
  };
  const sight = new IntersectionObserver((entries => {
    near = entries[entries.length - 1].isIntersecting;
    draw();
  }), { rootMargin: '200px' });
  const size = new ResizeObserver(draw);
  sight.observe(box);
  size.observe(box);
  stage.on(draw);
  atEnd(signal, () => {
    sight.disconnect();
    size.disconnect();
    box.replaceChildren();
    box.className = classes;
    box.removeAttribute('style');
  });
  return paint;
}

/**
 * Draws each view once while nothing else is to be done: then nothing moves when it is scrolled to.
 *
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function unroll(paints, stage, signal) {
  const idle = act => 
    // Without a timeout, Chromium on a busy machine may never call back.
     window.requestIdleCallback ? requestIdleCallback(act, { timeout: 100 }) : setTimeout(act, 20)
  ;
  const shown = stage.at;
  const next = () => {
    if (signal.aborted) {
      return;
    }
    if (session.experiment && session.experiment.running) {
      setTimeout(next, 50); // another page will take the place of this one
      return;
    }
    if (paints.length > 0) {
      paints.shift()();
      idle(next);
      return;
    }
    document.documentElement.dataset.unrolled = 'true';
    if (session.linked && stage.at === shown && isLanding()) {
      revealPlayer(stage.film);
    }
  };
  idle(next);
}

/** A legend lists the marks that occur. */
function explain(part, told, signal) {
  part.querySelectorAll('[data-told]').forEach(mark => {
    mark.hidden = !told.has(mark.dataset.told);
    atEnd(signal, () => { mark.hidden = false; });
  });
}

/**
 * A sentence leads to its moment.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function link(section, film, stage, signal) {
  section.querySelectorAll('.why:not(.tale .why) [data-at]').forEach(sentence => {
    const go = () => {
      const nanos = Number(sentence.dataset.at);
      const id = Number(sentence.dataset.op === undefined ? -1 : sentence.dataset.op);
      if (film.rowOf.has(id)) {
        stage.film = film;
        stage.showStoryNear(film, nanos);
        stage.go(nanos, { film, selection: { kind: 'operation', film, id } });
      } else {
        stage.showStoryNear(film, nanos);
        stage.go(nanos, { film, selection: null });
      }
    };
    sentence.addEventListener('click', go, { signal });
    sentence.addEventListener('keydown', event => {
      if (event.key === 'Enter') {
        go();
      }
    }, { signal });
  });
}

/**
 * The name of a fault or a message leads to where it strikes or leaves, and chooses it.
 *
 * @param {!Film} film
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function linkBlamed(section, film, stage, signal) {
  section.querySelectorAll('.blame [data-at]').forEach(name => {
    name.addEventListener('click', () => {
      const nanos = Number(name.dataset.at);
      const isFault = name.dataset.fault !== undefined;
      const id = isFault ? Number(name.dataset.fault)
        : film.messages.number.indexOf(Number(name.dataset.message));
      stage.film = film;
      stage.showStoryNear(film, nanos);
      stage.go(nanos, { film, selection: id < 0 ? null
        : { kind: isFault ? 'fault' : 'message', film, id } });
    }, { signal });
  });
}

/**
 * The page shows the variant whose events are stepped through, without the panels that would be
 * empty.
 *
 * @param {!Stage} stage
 * @param {!AbortSignal} signal
 */
function follow(stage, signal) {
  const seen = new Set();
  const show = () => {
    const film = stage.film;
    chooseVariant(film.anchor);
    if (!seen.has(film)) {
      seen.add(film);
      document.querySelectorAll('#' + film.anchor + ' details > .view').forEach(box => {
        const isEmpty = IS_EMPTY[box.dataset.view];
        const panel = box.parentElement;
        panel.hidden = Boolean(isEmpty && isEmpty(film));
        atEnd(signal, () => { panel.hidden = false; });
      });
    }
  };
  stage.on(show);
  show();
  document.querySelectorAll('[data-whole-run] > summary').forEach(summary => {
    summary.addEventListener('click', () => {
      if (!summary.parentElement.open) {
        stage.show(0, stage.end);
      }
    }, { signal });
  });
}

/**
 * A lesson is about the first variant with a story.
 *
 * @param {!Array<!Film>} films
 */
function firstFilm(films) {
  const section = firstVariant();
  const asks = document.documentElement.dataset.lesson === 'true' || address.fragment() === '#predict';
  return films.find(film => asks ? film.story.length > 0 : section !== null && film.anchor === section.id) || films[0];
}

/** Ends all that was started, and leaves the page as it was written. */
export function stopPage() {
  life.abort();
  life = new AbortController();
  if (session.stage) {
    session.stage.close();
    session.stage = null;
  }
  document.documentElement.classList.remove('live');
  delete document.documentElement.dataset.ready;
  delete document.documentElement.dataset.unrolled;
}

/**
 * Starts the page: its films, as {@link readFilms} gives them, one for each variant in the page's
 * order. Without films there is no player.
 *
 * @param {!Array<!Film>} films
 * @param {function(!Stage)=} open brings the stage where it shall be; without it the address does,
 *     or else the story
 */
export function startPage(films, open) {
  stopPage();
  const signal = life.signal;
  // First, since furnishing measures the page, and without a player its still drawings would be
  // laid out for that.
  document.documentElement.classList.toggle('live', films.length > 0);
  furnish(signal);
  if (films.length === 0) {
    return;
  }
  const stage = new Stage(films);
  session.stage = stage;
  addPlayer(stage, signal);
  const all = new Set();
  films.forEach(film => {
    const section = document.getElementById(film.anchor);
    const told = film.told();
    told.forEach(mark => { all.add(mark); });
    if (section) {
      explain(section, told, signal);
      linkCharts(section, film, stage, signal);
      link(section, film, stage, signal);
      addStory(section, film, stage, signal);
      linkBlamed(section, film, stage, signal);
    }
  });
  document.querySelectorAll('#legend').forEach(legend => { explain(legend, all, signal); });
  const paints = Array.from(document.querySelectorAll('.view'), box => hang(box, films[Number(box.dataset.film)], stage, signal));
  watchTheme(stage, signal);
  session.linked = false;
  if (open) {
    open(stage);
  } else {
    stage.openAtStory(firstFilm(films));
    session.linked = openAddress(stage, true);
    place.settle(readPlace(address.fragment()).part);
  }
  offerLesson(stage, signal);
  follow(stage, signal);
  unroll(paints, stage, signal);
  stage.changed();
  document.documentElement.dataset.ready = 'true';
  performance.mark('ready');
}

/** Starts the parts of the page that work before the films are read. */
export function preparePage() {
  furnish(life.signal);
  landInFold();
}
