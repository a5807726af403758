// Predict, then reveal: stops before what decides, and asks.
(function () {
  'use strict';

  var BEFORE = 2e6;

  /** The time around a question in which single messages can be told apart. */
  var AROUND = 40e6;

  /** After an answer, this much of the run plays up to the moment that decides, within this real time. */
  var LEAD_IN = 30e6;
  var PATIENCE = 1e9;

  /** An index leads here to predict first. The address soon names a moment instead. */
  var linked = location.hash === '#predict';

  /**
   * The author's questions about this variant and then about the others, since only those are certain to be about
   * the topic. A variant without any gets derived ones.
   *
   * @param {!Anachron.Stage} stage
   */
  function questions(stage) {
    if (authored(stage.film).length === 0) {
      return derived(stage.film);
    }
    var others = stage.films.filter(function (film) { return film !== stage.film; });
    return [stage.film].concat(others).flatMap(authored);
  }

  /** @param {!Anachron.Film} film */
  function authored(film) {
    return written(film).filter(function (question) { return question.own; })
      .sort(function (a, b) { return a.stop - b.stop; });
  }

  /**
   * In order of time: none stops before the one before it is answered.
   *
   * @param {!Anachron.Film} film
   */
  function derived(film) {
    var seen = elections(film).concat(reads(film));
    var decisive = written(film).filter(function (question) {
      return !seen.some(function (other) { return other.operation === question.operation; });
    });
    var answered = 0;
    return seen.filter(function (question) {
      return !decisive.some(function (other) { // what decides is asked in any case
        return question.stop < other.at && question.at > other.stop;
      });
    }).concat(decisive).sort(function (a, b) { return a.at - b.at; })
      .filter(function (question) {
        question.stop = Math.max(question.stop, answered);
        var open = question.stop < question.at && question.choices.length > 1;
        answered = open ? question.at : answered;
        return open;
      });
  }

  /**
   * Those in the page: its author's, or else one about the moment that decides.
   *
   * @param {!Anachron.Film} film
   */
  function written(film) {
    var asked = document.querySelectorAll('#' + film.anchor + ' .asked > li');
    return Array.from(asked).map(function (item) {
      var data = item.dataset;
      var texts = item.querySelectorAll('p');
      return { film: film, at: Number(data.at), stop: Number(data.stop), operation: Number(data.op), kind: 'told',
        own: data.own === 'true', ask: texts[0].textContent, right: data.right, reveal: texts[1].textContent,
        choices: Array.from(item.querySelectorAll('li'), function (one) { return one.textContent; }) };
    });
  }

  /**
   * Questions about elections. The first leader may be set by the scenario, so there is none about it.
   *
   * @param {!Anachron.Film} film
   */
  function elections(film) {
    var names = film.parties.filter(function (party) { return !party.client; })
      .map(function (party) { return party.name; });
    var begin = film.moments.filter(function (moment) { return moment.kind === 'leader'; });
    return begin
      .filter(function (moment) { return moment.atNanos >= BEFORE; })
      .slice(0, 6)
      .map(function (moment) {
        var earlier = begin.filter(function (other) { return other.atNanos < moment.atNanos; })
          .map(function (other) { return other.atNanos; });
        return { film: film, at: moment.atNanos, stop: Math.max.apply(null, earlier.concat(moment.atNanos - BEFORE)),
          kind: 'leader', operation: null, ask: 'A node is about to lead. Which one?', choices: names,
          right: moment.leader, reveal: moment.text + '.' };
      }).filter(function (question) { return names.indexOf(question.right) >= 0; });
  }

  /**
   * They stop when the read is asked for: later its answer may be on its way already.
   *
   * @param {!Anachron.Film} film
   */
  function reads(film) {
    var operations = film.operations;
    var asked = [];
    film.story.forEach(function (sentence) {
      var row = film.rowOf.get(sentence.operation);
      if (row === undefined || operations.kind[row] !== 0 || operations.result[row] === -1
          || asked.some(function (one) { return one.row === row; })) {
        return;
      }
      var right = film.word(operations.result[row]);
      asked.push({ film: film, row: row, at: operations.returned[row], stop: operations.invoked[row], kind: 'read',
        operation: operations.id[row], ask: film.name(operations.client[row]) + ' reads ' + film.word(operations.key[row])
          + '. What does it get?',
        choices: values(film, row, right), right: right,
        reveal: film.operationText(row) + '. ' + sentence.text });
    });
    return asked;
  }

  /**
   * The values that were about, of the same kind: what it got, what others got, what was written.
   *
   * @param {!Anachron.Film} film
   * @param {number} row
   */
  function values(film, row, right) {
    var operations = film.operations;
    var found = [right];
    for (var other = operations.id.length - 1; other >= 0 && found.length < 4; other--) {
      var near = operations.invoked[other] < operations.returned[row]
        && operations.key[other] === operations.key[row];
      var value = film.word(operations.kind[other] === 1 ? operations.argument[other] : operations.result[other]);
      if (near && value !== '' && found.indexOf(value) < 0 && operations.many[other] === operations.many[row]) {
        found.push(value);
      }
    }
    return found.sort(function (a, b) { return a.length - b.length || (a < b ? -1 : 1); });
  }

  /** The author's notes on the moments between two questions. */
  function captions(film, from, to) {
    var told = document.querySelectorAll('#' + film.anchor + ' .tale .why > li');
    return Array.from(told).filter(function (item) {
      return item.querySelector('.caption') && item.dataset.at > from && item.dataset.at <= to;
    }).map(function (item) { return item.querySelector('.caption').textContent; });
  }

  var lesson = {
    on: false,
    TOLD: 'A drawing that shows what has happened until now.',

    /** Whether that moment is still to come: nothing may tell of it. */
    hides: function (nanos) {
      return lesson.on && nanos > lesson.stage.at;
    },

    begin: function (stage, signal) {
      lesson.stage = stage;
      lesson.card = document.createElement('aside');
      lesson.card.className = 'question';
      lesson.card.hidden = true;
      lesson.card.setAttribute('aria-live', 'polite');
      document.body.appendChild(lesson.card);
      Anachron.atEnd(signal, function () {
        lesson.on = false;
        document.documentElement.classList.remove('lesson');
        lesson.card.remove();
      });
      document.body.removeAttribute('id'); // from here on the lesson hides what is still to come
      if (document.documentElement.dataset.lesson === 'true' || linked) {
        linked = false;
        lesson.restart();
      }
      addEventListener('hashchange', function (event) {
        // The player may have written its moment into the address meanwhile.
        if (/** @type {!HashChangeEvent} */ (event).newURL.endsWith('#predict')) {
          lesson.restart();
        }
      }, { signal: signal });
    },

    /** Begins with the first variant about which the author asks. */
    restart: function () {
      var stage = lesson.stage;
      if (lesson.on) {
        lesson.toggle();
      }
      stage.film = stage.films.find(function (film) { return authored(film).length > 0; }) || stage.film;
      lesson.toggle();
    },

    toggle: function () {
      var asked = questions(lesson.stage); // with what the lesson hides
      lesson.on = !lesson.on;
      document.documentElement.classList.toggle('lesson', lesson.on);
      if (lesson.on) {
        lesson.asked = asked;
        document.querySelectorAll('.strip canvas').forEach(function (drawing) {
          drawing.setAttribute('aria-label', lesson.TOLD); // also where it is not drawn again yet
        });
        lesson.introduce();
      } else {
        lesson.stage.stop = null;
        lesson.card.hidden = true;
      }
    },

    /** The set-up comes first, beside the cluster as it is before the first question. */
    introduce: function () {
      var card = lesson.card;
      var first = lesson.asked[0];
      if (!first) {
        lesson.next(0, 0);
        return;
      }
      var setUp = document.querySelector('header.answer').getAttribute('data-opening');
      var faults = first.film.faults.map(function (fault) { return fault.atNanos - 1; });
      card.replaceChildren();
      card.hidden = false;
      lesson.stopAt(first, Math.max(0, Math.min.apply(null, faults.concat(first.stop))));
      say(card, 'p', 'The set-up').className = 'count';
      say(card, 'h2', document.querySelector('h1').textContent);
      if (setUp) {
        say(card, 'p', setUp).className = 'set-up';
      }
      press(card, 'Begin', function () { lesson.next(0, 0); }).focus({ preventScroll: true });
    },

    /** Shows a moment of a question's variant, near enough to tell single messages apart. */
    stopAt: function (question, nanos) {
      var stage = lesson.stage;
      stage.playing = false;
      stage.stop = null;
      stage.leave(); // or the drawings would keep the messages of a step of the story
      stage.closeTo(nanos - AROUND, nanos);
      stage.go(nanos, { film: question.film, selection: null });
      Anachron.reveal(question.film);
    },

    /** Asks the question of that number, at its moment. */
    next: function (number, right) {
      var stage = lesson.stage;
      var question = lesson.asked[number];
      var card = lesson.card;
      card.replaceChildren();
      card.hidden = false;
      if (!question) {
        say(card, 'p', number === 0 ? 'There is nothing to predict in this variant.'
          : 'You predicted ' + right + ' of ' + number + '.');
        var answer = document.querySelector('header.answer .lead');
        if (answer) {
          say(card, 'p', 'The answer: ' + answer.textContent.trim());
        }
        var ways = say(card, 'p', '');
        ways.className = 'ways';
        press(ways, 'Close', function () { lesson.toggle(); }).focus({ preventScroll: true });
        lesson.onward(ways);
        return;
      }
      var film = question.film;
      var before = lesson.asked[number - 1];
      lesson.stopAt(question, question.stop);
      say(card, 'p', 'Question ' + (number + 1) + ' of ' + lesson.asked.length
        + (stage.films.length > 1 ? ', about ‘' + film.variant + '’' : '')).className = 'count';
      var about = document.querySelector('#' + film.anchor + ' > .about');
      if (about && (!before || before.film !== film)) {
        say(card, 'p', about.textContent).className = 'caption';
      }
      captions(film, before && before.film === film ? before.stop : -1, question.stop)
        .forEach(function (caption) { say(card, 'p', caption).className = 'caption'; });
      say(card, 'h2', question.ask);
      var row = document.createElement('div');
      row.className = 'choices';
      question.choices.forEach(function (choice) {
        press(row, choice, function () { lesson.reveal(number, right, choice); });
      });
      card.appendChild(row);
      var first = row.querySelector('button');
      if (first) {
        first.focus({ preventScroll: true });
      }
    },

    /** Adds the links with which a course goes on after this page. */
    onward: function (box) {
      var links = document.querySelector('.lessonlinks');
      if (links) {
        links.querySelectorAll('.onward').forEach(function (link) { box.appendChild(link.cloneNode(true)); });
      }
    },

    reveal: function (number, right, choice) {
      var stage = lesson.stage;
      var question = lesson.asked[number];
      var hit = choice === question.right;
      var card = lesson.card;
      stage.play(false);
      stage.closeTo(question.at - AROUND, question.at);
      stage.go(Math.max(question.stop, question.at - LEAD_IN), { film: question.film,
        selection: question.film.rowOf.has(question.operation) ? { kind: 'operation', film: question.film, id: question.operation } : null });
      stage.stop = question.at;
      stage.speed = Anachron.Stage.SPEEDS.find(function (speed) {
        return speed >= 0.003 && question.at - stage.at <= PATIENCE * speed;
      }) || 1;
      stage.play(true);
      card.replaceChildren();
      say(card, 'h2', hit ? '✓ ' + choice + ', as you said.' : '✕ The right answer is ‘' + question.right + '’.')
        .className = hit ? 'good' : 'bad';
      say(card, 'p', question.reveal);
      press(card, 'Next', function () {
        stage.play(false);
        lesson.next(number + 1, right + (hit ? 1 : 0));
      }).focus({ preventScroll: true });
    }
  };

  function say(card, tag, text) {
    var one = document.createElement(tag);
    one.textContent = text;
    card.appendChild(one);
    return one;
  }

  function press(card, text, act) {
    var one = document.createElement('button');
    one.type = 'button';
    one.textContent = text;
    one.addEventListener('click', act);
    card.appendChild(one);
    return one;
  }

  Anachron.lesson = lesson;
}());
