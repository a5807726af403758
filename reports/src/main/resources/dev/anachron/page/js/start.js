// Raises the curtain, and lets it down: a page can be started again with other films.
(function () {
  'use strict';

  Anachron.theme = 'light';

  /** What was started until now ends with this. */
  var life = new AbortController();

  /**
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  function watchTheme(stage, signal) {
    var dark = matchMedia('(prefers-color-scheme: dark)');
    var set = function () {
      Anachron.theme = dark.matches ? 'dark' : 'light';
      stage.changed();
    };
    dark.addEventListener('change', set, { signal: signal });
    set();
  }

  /**
   * Views are drawn while they are on the screen, or nearly; returned is what draws one in any case.
   *
   * @param {!Anachron.Film} film
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  function hang(box, film, stage, signal) {
    var view = null;
    var near = false;
    var classes = box.className;
    var paint = function () {
      if (signal.aborted || box.closest('details:not([open])') || box.clientWidth === 0) {
        return; // folded, of another variant, or on paper
      }
      view = view || Anachron.views[box.dataset.view](box, film, stage);
      view.draw();
    };
    var draw = function () {
      if (near) {
        paint();
      }
    };
    var sight = new IntersectionObserver(function (entries) {
      near = entries[entries.length - 1].isIntersecting;
      draw();
    }, { rootMargin: '200px' });
    var size = new ResizeObserver(draw);
    sight.observe(box);
    size.observe(box);
    stage.on(draw);
    Anachron.atEnd(signal, function () {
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
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  function unroll(paints, stage, signal) {
    var idle = function (act) {
      // Without a time-out, Chromium on a busy machine may never call back.
      return window.requestIdleCallback ? requestIdleCallback(act, { timeout: 100 }) : setTimeout(act, 20);
    };
    var shown = stage.at;
    var next = function () {
      if (signal.aborted) {
        return;
      }
      if (Anachron.experiment && Anachron.experiment.running) {
        setTimeout(next, 50); // another page will take the place of this one
        return;
      }
      if (paints.length > 0) {
        paints.shift()();
        idle(next);
        return;
      }
      document.documentElement.dataset.unrolled = 'true';
      if (Anachron.linked && stage.at === shown) {
        Anachron.reveal(stage.film);
      }
    };
    idle(next);
  }

  /** A legend lists the marks that occur. */
  function explain(part, told, signal) {
    part.querySelectorAll('[data-told]').forEach(function (mark) {
      mark.hidden = !told.has(mark.dataset.told);
      Anachron.atEnd(signal, function () { mark.hidden = false; });
    });
  }

  /**
   * A sentence leads to its moment.
   *
   * @param {!Anachron.Film} film
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  function link(section, film, stage, signal) {
    section.querySelectorAll('.why:not(.tale .why) [data-at]').forEach(function (sentence) {
      var go = function () {
        var nanos = Number(sentence.dataset.at);
        var id = Number(sentence.dataset.op === undefined ? -1 : sentence.dataset.op);
        if (film.rowOf.has(id)) {
          stage.film = film;
          showWith(stage, film, nanos);
          stage.go(nanos, { film: film, selection: { kind: 'operation', film: film, id: id } });
        } else {
          showWith(stage, film, nanos);
          stage.go(nanos, { film: film, selection: null });
        }
      };
      sentence.addEventListener('click', go, { signal: signal });
      sentence.addEventListener('keydown', function (event) {
        if (event.key === 'Enter') {
          go();
        }
      }, { signal: signal });
    });
  }

  /**
   * The name of a fault or a message leads to where it strikes or leaves, and chooses it.
   *
   * @param {!Anachron.Film} film
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  function linkBlamed(section, film, stage, signal) {
    section.querySelectorAll('.blame [data-at]').forEach(function (name) {
      name.addEventListener('click', function () {
        var nanos = Number(name.dataset.at);
        var isFault = name.dataset.fault !== undefined;
        var id = isFault ? Number(name.dataset.fault)
          : film.messages.number.indexOf(Number(name.dataset.message));
        stage.film = film;
        showWith(stage, film, nanos);
        stage.go(nanos, { film: film, selection: id < 0 ? null
          : { kind: isFault ? 'fault' : 'message', film: film, id: id } });
      }, { signal: signal });
    });
  }

  /**
   * All sentences of the explanation in one picture, if they are not too far apart.
   *
   * @param {!Anachron.Stage} stage
   * @param {!Anachron.Film} film
   * @param {number} nanos
   */
  function showWith(stage, film, nanos) {
    var times = film.story.map(function (one) { return one.atNanos; })
      .filter(function (at) { return Math.abs(at - nanos) < 600e6; });
    stage.closeTo(Math.min.apply(null, times.concat(nanos)), Math.max.apply(null, times.concat(nanos)));
  }

  /**
   * The page shows the variant whose events are stepped through, without the panels that would be empty.
   *
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  function follow(stage, signal) {
    var seen = new Set();
    var show = function () {
      var film = stage.film;
      Anachron.choose(film.anchor);
      if (!seen.has(film)) {
        seen.add(film);
        document.querySelectorAll('#' + film.anchor + ' details > .view').forEach(function (box) {
          var isEmpty = Anachron.emptyViews[box.dataset.view];
          var panel = box.parentElement;
          panel.hidden = Boolean(isEmpty && isEmpty(film));
          Anachron.atEnd(signal, function () { panel.hidden = false; });
        });
      }
    };
    stage.on(show);
    show();
    document.querySelectorAll('[data-whole-run] > summary').forEach(function (summary) {
      summary.addEventListener('click', function () {
        if (!summary.parentElement.open) {
          stage.show(0, stage.end);
        }
      }, { signal: signal });
    });
  }

  /**
   * A lesson is about the first variant with a story.
   *
   * @param {!Array<!Anachron.Film>} films
   */
  function firstFilm(films) {
    var section = Anachron.firstVariant();
    var asks = document.documentElement.dataset.lesson === 'true' || location.hash === '#predict';
    return films.find(function (film) {
      return asks ? film.story.length > 0 : section !== null && film.anchor === section.id;
    }) || films[0];
  }

  /**
   * Goes to the beginning of a film's story, which is its home until the reader leaves it.
   *
   * @param {!Anachron.Stage} stage
   * @param {!Anachron.Film} film
   */
  Anachron.openAtStory = function (stage, film) {
    stage.film = film;
    if (film.tell) {
      film.tell(0, false);
    } else {
      showWith(stage, film, film.story[0].atNanos);
      stage.go(film.story[0].atNanos, { film: film });
    }
    stage.home = stage.at;
  };

  /** Ends all that was started, and leaves the page as it was written. */
  Anachron.stop = function () {
    life.abort();
    life = new AbortController();
    if (Anachron.stage) {
      Anachron.stage.close();
      Anachron.stage = null;
    }
    document.documentElement.classList.remove('live');
    delete document.documentElement.dataset.ready;
    delete document.documentElement.dataset.unrolled;
  };

  /**
   * Starts the page: its films, as {@link Anachron.films} gives them, one for each variant in the page's
   * order. Without films there is no player.
   *
   * @param {!Array<!Anachron.Film>} films
   * @param {function(!Anachron.Stage)=} open brings the stage where it shall be; without it the address does, or else the story
   */
  Anachron.start = function (films, open) {
    Anachron.stop();
    var signal = life.signal;
    // First, since furnishing measures the page, and without a player its still drawings would be laid out for that.
    document.documentElement.classList.toggle('live', films.length > 0);
    Anachron.furnish(signal);
    if (films.length === 0) {
      return;
    }
    var stage = new Anachron.Stage(films);
    Anachron.stage = stage;
    Anachron.transport(stage, signal);
    var all = new Set();
    films.forEach(function (film) {
      var section = document.getElementById(film.anchor);
      var told = film.told();
      told.forEach(function (mark) { all.add(mark); });
      if (section) {
        explain(section, told, signal);
        Anachron.charts(section, film, stage, signal);
        link(section, film, stage, signal);
        Anachron.tale(section, film, stage, signal);
        linkBlamed(section, film, stage, signal);
      }
    });
    document.querySelectorAll('#legend').forEach(function (legend) { explain(legend, all, signal); });
    var paints = Array.from(document.querySelectorAll('.view'), function (box) {
      return hang(box, films[Number(box.dataset.film)], stage, signal);
    });
    watchTheme(stage, signal);
    Anachron.linked = false;
    if (open) {
      open(stage);
    } else {
      Anachron.linked = Anachron.open(stage);
      stage.film = Anachron.linked ? stage.film : firstFilm(films);
      if (!Anachron.linked && stage.film.story.length > 0) {
        Anachron.openAtStory(stage, stage.film);
      }
    }
    Anachron.offerLesson(stage, signal);
    follow(stage, signal);
    unroll(paints, stage, signal);
    stage.changed();
    document.documentElement.dataset.ready = 'true';
    performance.mark('ready');
  };

  Anachron.furnish(life.signal);
  Anachron.films(Anachron.filmTexts()).then(function (films) {
    var steps = document.querySelector('script[data-steps]');
    if (steps) {
      Anachron.openScript(films, /** @type {!Array<!LessonStep>} */ (JSON.parse(steps.textContent)));
      document.documentElement.dataset.ready = 'true';
    } else if (films.length === 0) {
      document.documentElement.classList.remove('covered');
    } else if (location.hash.startsWith('#embed')) {
      Anachron.embed(films);
    } else {
      Anachron.start(films);
      return Anachron.experiments().then(function (experiment) {
        if (experiment) {
          Anachron.experiment = experiment;
          Anachron.workshop(experiment);
          Anachron.exercises(experiment);
        }
        Anachron.offerTakeOver();
      });
    }
    return null;
  }).catch(function (failure) {
    // The page still says everything; only the player is missing.
    document.documentElement.classList.remove('covered');
    console.error('The player could not start: ' + failure.message);
  });
}());
