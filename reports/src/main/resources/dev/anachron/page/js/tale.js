// The story of a variant: steps at the left, drawings at the right; each step goes to its moment, and waits.
(function () {
  'use strict';

  var APART = 12e6;
  var BEFORE = 6e6;
  var SOON = 1e6;
  var LASTS = 1500;

  /**
   * What is seen with a step: the operation that it is about, or the moment and what led to it.
   *
   * @param {!Anachron.Film} film
   */
  function reach(film, sentence) {
    var row = film.rowOf.has(sentence.operation) ? film.rowOf.get(sentence.operation) : -1;
    var from = sentence.atNanos - BEFORE / 2;
    var to = sentence.atNanos + SOON;
    if (row >= 0 && film.operations.returned[row] - film.operations.invoked[row] < 4 * APART) {
      from = Math.min(sentence.atNanos, film.operations.invoked[row]);
      to = Math.max(sentence.atNanos, film.operations.returned[row]);
    }
    return { from: from, to: to };
  }

  /**
   * Steps that are near each other share a stretch of time, so that the drawing stands still.
   *
   * @param {!Anachron.Film} film
   */
  function stretches(film) {
    var found = [];
    film.story.forEach(function (sentence) {
      var own = reach(film, sentence);
      var last = found[found.length - 1];
      if (last && own.from - last.to <= APART && own.to - last.from <= 5 * APART) {
        last.from = Math.min(last.from, own.from);
        last.to = Math.max(last.to, own.to);
        own = last;
      }
      found.push(own);
    });
    return found;
  }

  /**
   * The party that a step is about: of those with an event at that moment the first of its parties, or else
   * the last one; -1 if there is none.
   *
   * @param {!Anachron.Film} film
   * @param {!FilmSentence} sentence
   */
  function actor(film, sentence) {
    var found = -1;
    var place = Infinity;
    for (var event = film.eventAt(sentence.atNanos); event >= 0 && film.events.at[event] === sentence.atNanos; event--) {
      var party = film.events.party[event];
      var named = party === -1 ? -1 : sentence.parties.indexOf(film.name(party));
      if (party !== -1 && (found === -1 || (named !== -1 && named < place))) {
        found = party;
        place = named === -1 ? Infinity : named;
      }
    }
    return found;
  }

  /**
   * The messages and parties that a step is about.
   *
   * @param {!Anachron.Film} film
   */
  function castOf(film, step) {
    var sentence = film.story[step];
    var at = sentence.atNanos;
    var row = film.rowOf.has(sentence.operation) ? film.rowOf.get(sentence.operation) : -1;
    var begins = row >= 0 && film.operations.invoked[row] === at;
    var ends = row >= 0 && film.operations.returned[row] === at;
    var who = begins || ends ? film.operations.client[row] : actor(film, sentence);
    var came = new Set();
    var went = new Set();
    film.eachMessage(at - SOON, at + SOON, function (message) {
      var sent = film.messages.sent[message];
      var ended = film.messages.ended[message];
      var own = row < 0 || film.operationOf(message) === row;
      if (own && film.messages.from[message] === who && sent >= at && sent <= at + SOON) {
        went.add(message);
      } else if (own && film.messages.to[message] === who && ended <= at && ended >= at - SOON) {
        came.add(message);
      }
    });
    var messages = begins || (!ends && row >= 0 && went.size > 0) || came.size === 0 ? went : came;
    var parties = new Set(who < 0 ? [] : [who]);
    messages.forEach(function (message) {
      parties.add(film.messages.from[message]);
      parties.add(film.messages.to[message]);
    });
    return { film: film, step: step, messages: messages, parties: parties };
  }

  function button(row, text, act, signal) {
    var one = document.createElement('button');
    one.type = 'button';
    one.textContent = text;
    one.addEventListener('click', act, { signal: signal });
    row.appendChild(one);
    return one;
  }

  /**
   * Makes the steps of a section work.
   *
   * @param {!Anachron.Film} film
   * @param {!Anachron.Stage} stage
   * @param {!AbortSignal} signal
   */
  Anachron.tale = function (section, film, stage, signal) {
    var items = Array.from(section.querySelectorAll('.tale .why > li'));
    if (items.length === 0 || items.length !== film.story.length) {
      return;
    }
    var spans = stretches(film);
    var current = 0;
    var turn = 0;
    var row = document.createElement('p');
    row.className = 'turns';
    var back = button(row, '‹ Back', function () { tell(current - 1, true); }, signal);
    var next = button(row, 'Next ›', function () { tell(current + 1, true); }, signal);
    next.className = 'next';
    var count = document.createElement('span');
    row.appendChild(count);
    var share = button(row, 'Copy link to this step', function () {
      Anachron.share(share);
    }, signal);
    share.className = 'share';
    items[0].parentElement.before(row);
    Anachron.atEnd(signal, function () { row.remove(); });

    function mark() {
      items.forEach(function (item, step) {
        item.classList.toggle('on', step === current);
        if (step === current) {
          item.setAttribute('aria-current', 'step');
        } else {
          item.removeAttribute('aria-current');
        }
      });
      back.disabled = current === 0;
      next.disabled = current === items.length - 1;
      count.textContent = (current + 1) + ' of ' + items.length;
    }

    /** Shows a step; what leads to it plays first, if asked for. */
    function tell(step, plays) {
      var sentence = film.story[step];
      var span = spans[step];
      var margin = Math.max((span.to - span.from) * 0.12, SOON / 2);
      var from = spans[current] === span && step > current ? film.story[current].atNanos : span.from;
      var mine = ++turn;
      current = step;
      mark();
      stage.playing = false;
      stage.film = film;
      stage.cast = castOf(film, step);
      stage.show(span.from - margin, span.to + margin);
      var selection = film.rowOf.has(sentence.operation)
        ? { kind: 'operation', film: film, id: sentence.operation } : null;
      if (!plays || from >= sentence.atNanos || matchMedia('(prefers-reduced-motion: reduce)').matches) {
        stage.go(sentence.atNanos, { film: film, selection: selection });
        return;
      }
      var begun = performance.now();
      var frame = function (now) {
        if (mine !== turn || signal.aborted || stage.playing) {
          return;
        }
        var share = Math.max(0, Math.min(1, (now - begun) / LASTS));
        stage.go(share === 1 ? sentence.atNanos : from + (sentence.atNanos - from) * share,
          { film: film, selection: selection });
        if (share < 1) {
          requestAnimationFrame(frame);
        }
      };
      requestAnimationFrame(frame);
    }

    items.forEach(function (item, step) {
      item.addEventListener('click', function () { tell(step, false); }, { signal: signal });
      item.addEventListener('keydown', function (event) {
        if (event.key === 'Enter') {
          tell(step, false);
        }
      }, { signal: signal });
    });
    mark();
    film.tell = tell;
    film.turn = function (by) {
      tell(Math.max(0, Math.min(items.length - 1, current + by)), true);
    };
  };
}());
