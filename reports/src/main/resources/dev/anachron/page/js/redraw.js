// Puts a page that was just computed in the place of this one, around the reader, who stays where
// he is.
import { make } from './elements.js';
import { readFilms } from './film.js';
import { session } from './session.js';
import { startPage, stopPage } from './start.js';

const PARTS = ['header.answer', 'main', '#legend'];

/**
 * The parts that a change can take from a page, what follows them, and the sentence that then
 * replaces them.
 */
const ABSENT = [
  { parts: '#overview', next: '#numbers, .variant', why: 'There is no overview, since no client’s workload sent a request in this run.' },
  { parts: '#compared', next: '.variant', why: 'The variants are not compared in a chart. That needs two variants, a fault, and requests from a workload.' },
  { parts: '#slides, [data-picture^=slide-]', next: '#comparison',
    why: 'A slide no longer applies: it needs the requests or elections that the scenario names for it, or two variants whose results differ.' }
];

/** @type {?Node} the content of the page before the first change */
let original = null;

function parsed(html) {
  const template = document.createElement('template');
  template.innerHTML = html;
  return template.content;
}

/** The heading that is being read, and where it is on the screen. */
function place() {
  const heading = Array.from(document.querySelectorAll('main :is(h2, h3, h4)')).find(one => one.clientHeight > 0 && !one.closest('details:not([open])') && one.getBoundingClientRect().bottom > 60);
  const section = heading && heading.closest('section[id]');
  const panel = document.querySelector('.workshop');
  return scrollY === 0 || (panel && panel.getBoundingClientRect().bottom > 60) || !heading || heading.getBoundingClientRect().top > innerHeight ? null
    : { section: section ? section.id : '', text: heading.textContent,
      top: heading.getBoundingClientRect().top };
}

function returnTo(spot) {
  const inside = spot && (document.getElementById(spot.section) || document);
  const heading = inside && Array.from(inside.querySelectorAll('h2, h3, h4')).find(one => one.textContent === spot.text);
  if (heading) {
    scrollBy({ top: heading.getBoundingClientRect().top - spot.top, behavior: 'instant' });
  }
}

/** The controls stay under the reader's hand, however long the answer above them is now. */
function holdPanel(act) {
  const panel = document.querySelector('.workshop');
  if (!panel) {
    act();
    return;
  }
  const top = panel.getBoundingClientRect().top;
  const seen = top < innerHeight && panel.getBoundingClientRect().bottom > 0;
  act();
  if (seen) {
    scrollBy({ top: panel.getBoundingClientRect().top - top, behavior: 'instant' });
  }
}

/** What was opened stays open, and drawings keep their height until they are drawn again. */
function keepShape(old, fresh) {
  const views = fresh.querySelectorAll('.view');
  old.querySelectorAll('.view').forEach((view, number) => {
    if (views[number]) {
      views[number].style.minHeight = view.clientHeight + 'px';
    }
  });
  const details = fresh.querySelectorAll('details:is(.more, .fold)');
  old.querySelectorAll('details:is(.more, .fold)').forEach((one, number) => {
    if (details[number]) {
      details[number].open = one.open;
    }
  });
}

function keepShapes(fresh) {
  document.querySelectorAll('main > section[id]').forEach(section => {
    const same = fresh.querySelector('#' + CSS.escape(section.id));
    if (same) {
      keepShape(section, same);
    }
  });
}

/** Says why a part of the original page is missing. */
function explainAbsent(main) {
  original = original ?? document.querySelector('main').cloneNode(true);
  ABSENT.forEach(({ parts, next, why }) => {
    if (main.querySelectorAll(parts).length < original.querySelectorAll(parts).length) {
      main.querySelector(next).before(make(main, 'p', 'note absent', why));
    }
  });
}

/** The only variant of a page becomes that variant of this one. */
function renumbered(section, film, number) {
  const anchor = 'variant-' + (number + 1);
  [section].concat(Array.from(section.querySelectorAll('*'))).forEach(one => {
    Array.from(one.attributes).forEach(attribute => {
      if (attribute.name !== 'class' && attribute.value.indexOf('variant-1') >= 0) {
        attribute.value = attribute.value.replace(/\bvariant-1\b/g, anchor);
      }
    });
    if (one.dataset.film !== undefined) {
      one.dataset.film = number;
    }
  });
  film.anchor = anchor;
  film.number = number;
}

/** Starts the page again at the moment that was being looked at. */
function restart(films, old) {
  startPage(films, stage => {
    const answered = films.find(one => one.anchor === document.querySelector('.variant.shown')?.id) ?? films[0];
    // The reader's variant stays, unless it is gone or the answer is about a new one.
    const isNew = !old.films.some(one => one.variant === answered.variant);
    const film = films.find(one => !isNew && one.variant === old.film.variant) ?? answered;
    stage.speed = old.speed;
    stage.film = film;
    if (old.at === old.home) {
      stage.openAtStory(film);
    } else {
      stage.show(old.span[0], old.span[1]);
      stage.go(old.at, { film });
    }
  });
}

/** Shows all of a page. */
export function redraw(page) {
  return readFilms(page.films).then(films => {
    const fresh = parsed(page.html);
    const spot = place();
    const old = session.stage;
    explainAbsent(fresh.querySelector('main'));
    keepShapes(fresh);
    const home = document.querySelector('.answer .kicker');
    const kicker = fresh.querySelector('.answer .kicker');
    if (home && kicker) {
      kicker.replaceWith(home);
    }
    stopPage();
    holdPanel(() => {
      PARTS.forEach(part => {
        document.querySelector(part).replaceWith(fresh.querySelector(part));
      });
      restart(films, old);
      returnTo(spot);
    });
  });
}

/** Shows one variant of a page that has only this one; the others stay as they are. */
export function redrawVariant(page, variant) {
  return readFilms(page.films).then(films => {
    const old = session.stage;
    const before = old.films.find(film => film.variant === variant);
    const fresh = parsed(page.html).querySelector('#variant-1');
    const section = before && document.getElementById(before.anchor);
    if (!section || !fresh || films.length !== 1) {
      return;
    }
    const spot = place();
    renumbered(fresh, films[0], before.number);
    keepShape(section, fresh);
    stopPage();
    section.replaceWith(fresh);
    restart(old.films.map(film => film === before ? films[0] : film), old);
    returnTo(spot);
  });
}
