// Puts a page that was just computed in the place of this one, around the reader, who stays where he is.
(function () {
  'use strict';

  var PARTS = ['header.answer', 'nav', 'main', '#legend'];

  function parsed(html) {
    var template = document.createElement('template');
    template.innerHTML = html;
    return template.content;
  }

  /** The heading that is being read, and where it is on the screen. */
  function place() {
    var heading = Array.from(document.querySelectorAll('main :is(h2, h3, h4)')).find(function (one) {
      return one.clientHeight > 0 && one.getBoundingClientRect().bottom > 60;
    });
    var section = heading && heading.closest('section[id]');
    var panel = document.querySelector('.workshop');
    return scrollY === 0 || (panel && panel.getBoundingClientRect().bottom > 60) || !heading || heading.getBoundingClientRect().top > innerHeight ? null
      : { section: section ? section.id : '', text: heading.textContent,
        top: heading.getBoundingClientRect().top };
  }

  function returnTo(spot) {
    var inside = spot && (document.getElementById(spot.section) || document);
    var heading = inside && Array.from(inside.querySelectorAll('h2, h3, h4')).find(function (one) {
      return one.textContent === spot.text;
    });
    if (heading) {
      scrollBy({ top: heading.getBoundingClientRect().top - spot.top, behavior: 'instant' });
    }
  }

  /** The controls stay under the reader's hand, however long the answer above them is now. */
  function holdPanel(act) {
    var panel = document.querySelector('.workshop');
    var header = document.querySelector('header.answer');
    if (!panel || !header) {
      act();
      return;
    }
    var top = panel.getBoundingClientRect().top;
    var height = header.clientHeight;
    var seen = top < innerHeight && panel.getBoundingClientRect().bottom > 0;
    act();
    if (seen) {
      document.querySelector('header.answer').style.minHeight = height + 'px';
      scrollBy({ top: panel.getBoundingClientRect().top - top, behavior: 'instant' });
    }
  }

  /** What was opened stays open, and drawings keep their height until they are drawn again. */
  function keepShape(old, fresh) {
    var views = fresh.querySelectorAll('.view');
    old.querySelectorAll('.view').forEach(function (view, number) {
      if (views[number]) {
        views[number].style.minHeight = view.clientHeight + 'px';
      }
    });
    var details = fresh.querySelectorAll('details.more');
    old.querySelectorAll('details.more').forEach(function (one, number) {
      if (details[number]) {
        details[number].open = one.open;
      }
    });
  }

  function keepShapes(fresh) {
    document.querySelectorAll('main > section[id]').forEach(function (section) {
      var same = fresh.querySelector('#' + CSS.escape(section.id));
      if (same) {
        keepShape(section, same);
      }
    });
  }

  /** The only variant of a page becomes that variant of this one. */
  function renumbered(section, film, number) {
    var anchor = 'variant-' + (number + 1);
    [section].concat(Array.from(section.querySelectorAll('*'))).forEach(function (one) {
      Array.from(one.attributes).forEach(function (attribute) {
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
    Anachron.start(films, function (stage) {
      var film = films.find(function (one) { return one.variant === old.film.variant; }) || films[0];
      stage.speed = old.speed;
      stage.film = film;
      if (old.at === old.home && film.story.length > 0) {
        Anachron.openAtStory(stage, film);
      } else {
        stage.show(old.span[0], old.span[1]);
        stage.go(old.at, { film: film });
      }
    });
  }

  /** Shows all of a page. */
  Anachron.redraw = function (page) {
    return Anachron.films(page.films).then(function (films) {
      var fresh = parsed(page.html);
      var spot = place();
      var old = Anachron.stage;
      keepShapes(fresh);
      var home = document.querySelector('.answer .kicker');
      var kicker = fresh.querySelector('.answer .kicker');
      if (home && kicker) {
        kicker.replaceWith(home);
      }
      Anachron.stop();
      holdPanel(function () {
        PARTS.forEach(function (part) {
          document.querySelector(part).replaceWith(fresh.querySelector(part));
        });
        restart(films, old);
        returnTo(spot);
      });
    });
  };

  /** Shows one variant of a page that has only this one; the others stay as they are. */
  Anachron.redrawVariant = function (page, variant) {
    return Anachron.films(page.films).then(function (films) {
      var old = Anachron.stage;
      var before = old.films.find(function (film) { return film.variant === variant; });
      var fresh = parsed(page.html).querySelector('#variant-1');
      var section = before && document.getElementById(before.anchor);
      if (!section || !fresh || films.length !== 1) {
        return;
      }
      var spot = place();
      renumbered(fresh, films[0], before.number);
      keepShape(section, fresh);
      Anachron.stop();
      section.replaceWith(fresh);
      restart(old.films.map(function (film) { return film === before ? films[0] : film; }), old);
      returnTo(spot);
    });
  };
}());
