// The lines that nodes logged themselves, around the playhead.
(function () {
  'use strict';

  var BEFORE = 10;
  var AFTER = 5;

  /**
   * @param {!Anachron.Film} film
   * @return {!Array<!FilmLogged>}
   */
  function lines(film) {
    return film.log || [];
  }

  Anachron.emptyViews['log'] = function (film) { return lines(film).length === 0; };

  Anachron.view('log', function (box, film, stage) {
    var table = document.createElement('table');
    table.className = 'transcript log';
    box.appendChild(table);
    var body = table.appendChild(document.createElement('tbody'));
    var all = lines(film);
    var times = all.map(function (line) { return line.atNanos; });
    var drawn = '';

    /**
     * @param {!FilmLogged} line
     * @param {boolean} latest
     * @return {!Element}
     */
    function row(line, latest) {
      var cells = document.createElement('tr');
      [Anachron.moment(line.atNanos), film.name(line.party), line.level, line.text.trim()].forEach(function (text) {
        cells.appendChild(document.createElement('td')).textContent = text;
      });
      if (latest) {
        cells.className = 'key';
        cells.setAttribute('aria-current', 'true');
      }
      cells.addEventListener('click', function () {
        stage.film = film;
        stage.go(line.atNanos, { film: film });
      });
      return cells;
    }

    return {
      draw: function () {
        var here = Anachron.lastNotAbove(times, stage.at);
        if (drawn === String(here)) {
          return;
        }
        drawn = String(here);
        body.replaceChildren();
        for (var i = Math.max(0, here - BEFORE); i <= Math.min(all.length - 1, here + AFTER); i++) {
          body.appendChild(row(all[i], i === here));
        }
      }
    };
  });
}());
