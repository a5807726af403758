// What each node says of itself at the playhead: a card each, the logs side by side, and the objects.
(function () {
  'use strict';

  var HIDDEN = ['process', 'role', 'role kind', 'leads'];
  var OBJECTS = 12;

  /**
   * @param {string} name
   * @param {string=} className
   * @param {string=} text
   */
  function element(name, className, text) {
    var made = document.createElement(name);
    if (className) {
      made.className = className;
    }
    if (text !== undefined) {
      made.textContent = text;
    }
    return made;
  }

  /** Text is set only where it is another one: that is what keeps scrubbing smooth. */
  function say(place, text) {
    if (place.said !== text) {
      place.said = text;
      place.textContent = text;
    }
  }

  function turn(place, name, on) {
    if (place[name] !== on) {
      place[name] = on;
      place.classList.toggle(name, on);
    }
  }

  /** @param {!Anachron.Film} film */
  function withRoles(film) {
    var fields = Anachron.inside(film).fields;
    return film.parties.map(function (unused, number) { return number; })
      .filter(function (number) { return fields[number].some(function (field) { return field.name === 'role'; }); });
  }

  Anachron.emptyViews['state'] = function (film) {
    var inside = Anachron.inside(film);
    return withRoles(film).length + inside.logs.size + inside.objects.size === 0;
  };

  Anachron.view('state', function (box, film, stage) {
    var inside = Anachron.inside(film);
    var nodes = withRoles(film);
    var cards = element('div', 'cards');
    box.appendChild(cards);
    var drawCards = nodes.map(card);
    var grid = inside.logs.size > 0 ? Anachron.logGrid(box, film, stage) : null;
    var objects = inside.objects.size > 0 ? objectTable() : null;
    var drawn = '';

    // A card for each node

    function card(node) {
      var whole = element('section', 'node');
      var title = element('h5');
      var name = element('b', '', film.name(node));
      var role = element('span', 'role');
      title.append(name, role);
      var list = element('dl');
      whole.append(title, list);
      whole.setAttribute('aria-label', film.name(node));
      cards.appendChild(whole);
      var rows = inside.fields[node].filter(function (field) {
        return HIDDEN.indexOf(field.name) < 0;
      }).map(function (field) { return fieldRow(list, field); });
      whole.addEventListener('click', function () {
        stage.go(stage.at, { film: film, selection: { kind: 'party', film: film, id: node } });
      });
      return function () {
        var latest = rows.reduce(function (most, row) {
          return Math.max(most, inside.since(row.field, stage.at));
        }, -Infinity);
        say(role, inside.condition(node, stage.at));
        turn(whole, 'leads', inside.leads(node, stage.at));
        turn(whole, 'down', inside.isDown(node, stage.at));
        turn(whole, 'paused', inside.isPaused(node, stage.at));
        turn(whole, 'chosen', stage.selection !== null && stage.selection.film === film
          && stage.selection.kind === 'party' && stage.selection.id === node);
        rows.forEach(function (row) { drawRow(row, latest); });
      };
    }

    function fieldRow(list, field) {
      var row = element('div');
      var name = element('dt', '', field.name);
      var value = element('dd');
      row.append(name, value);
      list.appendChild(row);
      return { field: field, row: row, value: value };
    }

    function drawRow(row, latest) {
      var value = inside.textOf(row.field, stage.at);
      var since = inside.since(row.field, stage.at);
      turn(row.row, 'gone', value === '');
      say(row.value, value);
      turn(row.row, 'fresh', value !== '' && since === latest && since > 0);
    }

    // Objects, and who has which version

    function objectTable() {
      var names = Array.from(inside.objects.keys());
      var holders = film.parties.map(function (unused, number) { return number; })
        .filter(function (party) {
          return names.some(function (name) {
            return inside.objects.get(name).held.has(party)
              || inside.objects.get(name).hinted.has(party);
          });
        });
      var shell = element('div', 'scroll');
      var table = element('table', 'objects');
      var caption = element('caption', '', 'Objects, and which version each node has');
      var head = element('tr');
      head.appendChild(element('td'));
      holders.forEach(function (party) {
        var cell = element('th', '', film.name(party));
        cell.scope = 'col';
        head.appendChild(cell);
      });
      var top = element('thead');
      top.appendChild(head);
      var body = element('tbody');
      var more = element('p', 'note');
      table.append(caption, top, body);
      shell.appendChild(table);
      box.append(shell, more);
      var lines = names.slice(0, OBJECTS).map(function () { return objectLine(body, holders); });
      return function () {
        var chosen = choose(names, holders);
        lines.forEach(function (line, place) { drawObject(line, chosen[place], holders); });
        var left = names.length - lines.length;
        say(more, left === 0 ? '' : 'And ' + left + ' more objects; shown are those that differ, '
          + 'and those that changed last.');
      };
    }

    function objectLine(body, holders) {
      var row = element('tr');
      var name = element('th');
      name.scope = 'row';
      row.appendChild(name);
      var cells = holders.map(function () {
        var cell = element('td');
        var value = element('span', 'value');
        var version = element('span', 'version');
        var hint = element('span', 'version');
        cell.append(value, version, hint);
        row.appendChild(cell);
        return { cell: cell, value: value, version: version, hint: hint };
      });
      body.appendChild(row);
      return { name: name, cells: cells };
    }

    /** Of many: first those that nodes disagree on, then those that changed last. */
    function choose(names, holders) {
      if (names.length <= OBJECTS) {
        return names;
      }
      return names.map(function (name) {
        var latest = -1;
        var versions = new Set();
        holders.forEach(function (party) {
          var held = inside.held(inside.objects.get(name).held.get(party), stage.at);
          versions.add(held === null ? '' : held.versions.text);
          latest = Math.max(latest, held === null ? -1 : held.at);
        });
        return { name: name, differs: versions.size > 1 ? 1 : 0, latest: latest };
      }).sort(function (a, b) { return b.differs - a.differs || b.latest - a.latest; })
        .slice(0, OBJECTS).map(function (one) { return one.name; }).sort();
    }

    function drawObject(line, name, holders) {
      var object = inside.objects.get(name);
      var all = holders.map(function (party) {
        return inside.held(object.held.get(party), stage.at);
      });
      var newest = all.filter(Boolean).map(function (held) { return held.versions; }).sort(function (a, b) {
        return Anachron.compareVersions(b, a) || b.count - a.count;
      })[0];
      var same = new Set(all.map(function (held) {
        return held === null ? '' : held.versions.text;
      })).size === 1;
      say(line.name, name);
      holders.forEach(function (party, place) {
        var held = all[place];
        var cell = line.cells[place];
        var complete = held !== null && Anachron.compareVersions(held.versions, newest) === 0
          && held.versions.count === newest.count;
        var known = object.held.has(party);
        say(cell.value, held === null ? (known ? '–' : '') : held.value);
        say(cell.version, held === null ? '' : held.versions.text
          + (complete || (!inside.inOrder && same) ? '' : !inside.inOrder ? ' differs' : ' behind'));
        turn(cell.cell, 'behind', inside.inOrder ? (held !== null && !complete)
          || (held === null && known && newest !== undefined) : !same);
        turn(cell.cell, 'newest', inside.inOrder ? complete : same);
        var hint = inside.held(object.hinted.get(party), stage.at);
        say(cell.hint, hint === null ? '' : 'for others: ' + hint.value + ' ' + hint.versions.text);
      });
    }

    return {
      draw: function () {
        if (grid !== null) {
          grid.draw();
        }
        var key = stage.at + '|' + (stage.selection === null ? ''
          : stage.selection.kind + stage.selection.id);
        if (key !== drawn) {
          drawn = key;
          drawCards.forEach(function (draw) { draw(); });
          if (objects !== null) {
            objects();
          }
        }
      }
    };
  });
}());
