// The questions about a report's runs: its author's, or derived ones.
(function () {
  'use strict';

  var BEFORE = 2e6;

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

  Anachron.questions = questions;
  Anachron.authored = authored;
}());
