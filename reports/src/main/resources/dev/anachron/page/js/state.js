// What each node says of itself at the playhead: a card each, the logs side by side, and the
// objects.
import { Film } from './film.js';
import { compareVersions, interiorOf } from './interior.js';
import { logGrid } from './loggrid.js';
import { Stage } from './stage.js';

const HIDDEN = ['process', 'role', 'role kind', 'leads'];
const OBJECTS = 12;

/**
 * @param {string} name
 * @param {string=} className
 * @param {string=} text
 */
function element(name, className, text) {
  const made = document.createElement(name);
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

/** @param {!Film} film */
function withRoles(film) {
  const fields = interiorOf(film).fields;
  return film.parties.map((unused, number) => number)
    .filter(number => fields[number].some(field => field.name === 'role'));
}

export function hasNoState(film) {
  const inside = interiorOf(film);
  return withRoles(film).length + inside.logs.size + inside.objects.size === 0;
}

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function stateView(box, film, stage) {
  const inside = interiorOf(film);
  const nodes = withRoles(film);
  const cards = element('div', 'cards');
  box.appendChild(cards);
  const drawCards = nodes.map(card);
  const grid = inside.logs.size > 0 ? logGrid(box, film, stage) : null;
  const objects = inside.objects.size > 0 ? objectTable() : null;
  let drawn = '';

  // A card for each node

  function card(node) {
    const whole = element('section', 'node');
    const title = element('h5');
    const name = element('b', '', film.name(node));
    const role = element('span', 'role');
    title.append(name, role);
    const list = element('dl');
    whole.append(title, list);
    whole.setAttribute('aria-label', film.name(node));
    cards.appendChild(whole);
    const rows = inside.fields[node].filter(field => HIDDEN.indexOf(field.name) < 0).map(field => fieldRow(list, field));
    whole.addEventListener('click', () => {
      stage.go(stage.at, { film, selection: { kind: 'party', film, id: node } });
    });
    return () => {
      const latest = rows.reduce((most, row) => Math.max(most, inside.since(row.field, stage.at)), -Infinity);
      say(role, inside.condition(node, stage.at));
      turn(whole, 'leads', inside.leads(node, stage.at));
      turn(whole, 'down', inside.isDown(node, stage.at));
      turn(whole, 'paused', inside.isPaused(node, stage.at));
      turn(whole, 'chosen', stage.selection !== null && stage.selection.film === film
        && stage.selection.kind === 'party' && stage.selection.id === node);
      rows.forEach(row => { drawRow(row, latest); });
    };
  }

  function fieldRow(list, field) {
    const row = element('div');
    const name = element('dt', '', field.name);
    const value = element('dd');
    row.append(name, value);
    list.appendChild(row);
    return { field, row, value };
  }

  function drawRow(row, latest) {
    const value = inside.textOf(row.field, stage.at);
    const since = inside.since(row.field, stage.at);
    turn(row.row, 'gone', value === '');
    say(row.value, value);
    turn(row.row, 'fresh', value !== '' && since === latest && since > 0);
  }

  // Objects, and who has which version

  function objectTable() {
    const names = Array.from(inside.objects.keys());
    const holders = film.parties.map((unused, number) => number)
      .filter(party => names.some(name => inside.objects.get(name).held.has(party)
            || inside.objects.get(name).hinted.has(party)));
    const shell = element('div', 'scroll');
    const table = element('table', 'objects');
    const caption = element('caption', '', 'Objects, and which version each node has');
    const head = element('tr');
    head.appendChild(element('td'));
    holders.forEach(party => {
      const cell = element('th', '', film.name(party));
      cell.scope = 'col';
      head.appendChild(cell);
    });
    const top = element('thead');
    top.appendChild(head);
    const body = element('tbody');
    const more = element('p', 'note');
    table.append(caption, top, body);
    shell.appendChild(table);
    box.append(shell, more);
    const lines = names.slice(0, OBJECTS).map(() => objectLine(body, holders));
    return () => {
      const chosen = choose(names, holders);
      lines.forEach((line, place) => { drawObject(line, chosen[place], holders); });
      const left = names.length - lines.length;
      say(more, left === 0 ? '' : 'And ' + left + ' more objects; shown are those that differ, '
        + 'and those that changed last.');
    };
  }

  function objectLine(body, holders) {
    const row = element('tr');
    const name = element('th');
    name.scope = 'row';
    row.appendChild(name);
    const cells = holders.map(() => {
      const cell = element('td');
      const value = element('span', 'value');
      const version = element('span', 'version');
      const hint = element('span', 'version');
      cell.append(value, version, hint);
      row.appendChild(cell);
      return { cell, value, version, hint };
    });
    body.appendChild(row);
    return { name, cells };
  }

  /** Of many: first those that nodes disagree on, then those that changed last. */
  function choose(names, holders) {
    if (names.length <= OBJECTS) {
      return names;
    }
    return names.map(name => {
      let latest = -1;
      const versions = new Set();
      holders.forEach(party => {
        const held = inside.held(inside.objects.get(name).held.get(party), stage.at);
        versions.add(held === null ? '' : held.versions.text);
        latest = Math.max(latest, held === null ? -1 : held.at);
      });
      return { name, differs: versions.size > 1 ? 1 : 0, latest };
    }).sort((a, b) => b.differs - a.differs || b.latest - a.latest)
      .slice(0, OBJECTS).map(one => one.name).sort();
  }

  function drawObject(line, name, holders) {
    const object = inside.objects.get(name);
    const all = holders.map(party => inside.held(object.held.get(party), stage.at));
    const newest = all.filter(Boolean).map(held => held.versions).sort((a, b) => compareVersions(b, a) || b.count - a.count)[0];
    const same = new Set(all.map(held => held === null ? '' : held.versions.text)).size === 1;
    say(line.name, name);
    holders.forEach((party, place) => {
      const held = all[place];
      const cell = line.cells[place];
      const complete = held !== null && compareVersions(held.versions, newest) === 0
        && held.versions.count === newest.count;
      const known = object.held.has(party);
      say(cell.value, held === null ? (known ? '–' : '') : held.value);
      say(cell.version, held === null ? '' : (held.versions.times || held.versions.text)
        + (complete || (!inside.inOrder && same) ? '' : !inside.inOrder ? ' differs' : ' behind'));
      turn(cell.cell, 'behind', inside.inOrder ? (held !== null && !complete)
        || (held === null && known && newest !== undefined) : !same);
      turn(cell.cell, 'newest', inside.inOrder ? complete : same);
      const hint = inside.held(object.hinted.get(party), stage.at);
      say(cell.hint, hint === null ? '' : 'for others: ' + hint.value + ' ' + (hint.versions.times || hint.versions.text));
    });
  }

  return {
    draw () {
      if (grid !== null) {
        grid.draw();
      }
      const key = stage.at + '|' + (stage.selection === null ? ''
        : stage.selection.kind + stage.selection.id);
      if (key !== drawn) {
        drawn = key;
        drawCards.forEach(draw => { draw(); });
        if (objects !== null) {
          objects();
        }
      }
    }
  };
}
