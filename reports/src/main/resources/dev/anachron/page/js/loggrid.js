// The logs side by side: a row for each node, a column for each place.
import { Film, momentText } from './film.js';
import { TERM_COLOURS, interiorOf } from './interior.js';
import { session } from './session.js';
import { Stage } from './stage.js';
import { fittedText, makeCanvas, pointerAt, themeColours } from './strip.js';

const ROW = 62;
const TOP = 26;
const LEFT = 92;
const MARKS = 16;
const BEHIND = 4;

/**
 * @param {!Film} film
 * @param {!Stage} stage
 */
export function logGrid(box, film, stage) {
  const inside = interiorOf(film);
  const nodes = Array.from(inside.logs.keys()).sort((a, b) => a - b);
  const bar = document.createElement('div');
  bar.className = 'gridbar';
  box.appendChild(bar);
  const range = document.createElement('span');
  let back = 0;
  button('Earlier', 'Show earlier entries', 1);
  bar.appendChild(range);
  button('Later', 'Show later entries', -1);
  const canvas = makeCanvas(box);
  legend();
  let drawn = '';
  const view = { first: 1, count: 1, cell: 60, last: 0, slots: [], place: new Map() };

  function button(text, label, by) {
    const made = document.createElement('button');
    made.type = 'button';
    made.textContent = text;
    made.setAttribute('aria-label', label);
    made.addEventListener('click', () => {
      back = Math.max(0, back + by * Math.max(1, Math.floor(view.count / 2)));
      stage.changed();
    });
    bar.appendChild(made);
  }

  function legend() {
    const text = document.createElement('p');
    text.className = 'note';
    text.textContent = 'Number and colour of a cell: the term (epoch, ballot, zxid). Thick frame: the node knows'
      + ' the entry to be committed; a dot: it has applied it; broken frame: neither. S: in a snapshot.'
      + ' ▲: how far the leader knows a follower to be (match index).';
    box.appendChild(text);
  }

  /**
   * The end of the longest log is in sight. Where another one ends long before, its end is in
   * sight, too, and what lies between is left out: 0 is a gap.
   */
  function scroll(width) {
    let last = 0;
    let behind = Infinity;
    nodes.forEach(node => {
      const own = inside.last(node, stage.at);
      last = Math.max(last, own);
      behind = own > 0 ? Math.min(behind, own) : behind;
    });
    view.cell = width < 620 ? 58 : 68;
    view.count = Math.max(1, Math.floor((width - LEFT - 4) / view.cell));
    const end = Math.max(view.count, last + 1);
    back = Math.min(back, Math.max(0, end - view.count));
    view.last = last;
    view.first = Math.max(1, end - view.count + 1 - back);
    view.slots = between(view.first, view.first + view.count - 1);
    if (back === 0 && behind < view.first && view.count >= 3 * BEHIND) {
      const from = Math.max(1, behind - BEHIND + 3);
      view.slots = between(from, from + BEHIND - 1).concat(0,
        between(view.first + BEHIND + 1, view.first + view.count - 1));
    }
    view.place = new Map();
    view.slots.forEach((slot, place) => { view.place.set(slot, place); });
  }

  function between(from, to) {
    const slots = [];
    for (let slot = from; slot <= to; slot++) {
      slots.push(slot);
    }
    return slots;
  }

  function x(slot) {
    return LEFT + view.place.get(slot) * view.cell;
  }

  function isSeen(slot) {
    return slot > 0 && view.place.has(slot);
  }

  function drawHead(context, colours) {
    context.fillStyle = colours.soft;
    context.textAlign = 'center';
    context.font = '12px system-ui, sans-serif';
    view.slots.filter(slot => slot <= view.last).forEach(slot => {
      context.fillText(slot === 0 ? '…' : String(slot), x(slot) + view.cell / 2, TOP / 2);
    });
  }

  function drawRow(context, colours, node, place) {
    const y = TOP + place * ROW;
    const down = inside.isDown(node, stage.at);
    context.textAlign = 'right';
    context.font = '600 14px system-ui, sans-serif';
    context.fillStyle = colours.ink;
    context.fillText(film.name(node), LEFT - 10, y + 13);
    context.font = '12px system-ui, sans-serif';
    context.fillStyle = colours.soft;
    const role = down ? 'down' : inside.value(node, 'role', stage.at);
    context.fillText(fittedText(context, role, LEFT - 12), LEFT - 10, y + 31);
    context.globalAlpha = down ? 0.4 : 1;
    const commit = inside.mark(node, 'commit', stage.at);
    const applied = inside.mark(node, 'applied', stage.at);
    const snapshot = inside.mark(node, 'snapshot', stage.at);
    view.slots.filter(isSeen).forEach(slot => {
      const entry = inside.entry(node, slot, stage.at);
      if (entry !== null) {
        drawEntry(context, colours, entry, x(slot), y,
          { committed: slot <= commit, applied: slot <= applied });
      } else if (slot <= snapshot) {
        drawSnapshot(context, colours, x(slot), y);
      }
    });
    context.globalAlpha = 1;
    const last = inside.last(node, stage.at);
    if (last > 0 && last < view.slots[0]) {
      context.textAlign = 'left';
      context.fillStyle = colours.soft;
      context.fillText('ends at ' + last, LEFT + 4, y + 18);
    }
    drawMatches(context, colours, node, y);
  }

  function drawEntry(context, colours, entry, left, y, state) {
    const width = view.cell - 6;
    const height = ROW - MARKS - 8;
    context.fillStyle = TERM_COLOURS[entry.term % TERM_COLOURS.length];
    const alpha = context.globalAlpha;
    context.globalAlpha = alpha * (session.theme === 'dark' ? 0.42 : 0.38);
    context.fillRect(left + 3, y, width, height);
    context.globalAlpha = alpha;
    context.strokeStyle = colours.ink;
    context.lineWidth = state.committed ? 2.6 : 1.2;
    context.setLineDash(state.committed ? [] : [4, 3]);
    context.strokeRect(left + 3.5, y + 0.5, width - 1, height - 1);
    context.setLineDash([]);
    context.fillStyle = colours.ink;
    context.textAlign = 'left';
    context.font = '700 13px system-ui, sans-serif';
    const label = inside.labels.get(entry.entry);
    context.fillText(label.id || String(entry.term), left + 8, y + 12);
    if (state.applied) {
      context.beginPath();
      context.arc(left + width - 6, y + 11, 3.5, 0, 2 * Math.PI);
      context.fill();
    }
    context.font = '11px system-ui, sans-serif';
    context.fillText(fittedText(context, label.brief, width - 6),
      left + 7, y + 28);
  }

  function drawSnapshot(context, colours, left, y) {
    const height = ROW - MARKS - 8;
    context.strokeStyle = colours.soft;
    context.lineWidth = 1;
    context.beginPath();
    for (let i = 0; i < view.cell - 6 + height; i += 8) {
      const x1 = Math.min(i, view.cell - 6);
      const y1 = Math.max(0, i - (view.cell - 6));
      context.moveTo(left + 3 + x1, y + y1);
      context.lineTo(left + 3 + Math.max(0, i - height), y + Math.min(i, height));
    }
    context.stroke();
    context.fillStyle = colours.soft;
    context.textAlign = 'center';
    context.font = '700 13px system-ui, sans-serif';
    context.fillText('S', left + view.cell / 2, y + height / 2);
  }

  /** What a leader knows of its followers' logs. */
  function drawMatches(context, colours, node, y) {
    const bySlot = new Map();
    inside.fieldsOf(node, 'MATCH').forEach(field => {
      const value = inside.textOf(field, stage.at);
      const slot = Number(value);
      if (value !== '' && isSeen(slot)) {
        bySlot.set(slot, (bySlot.get(slot) || []).concat(field.meaning.label));
      }
    });
    context.font = '600 11px system-ui, sans-serif';
    context.fillStyle = colours['good-ink'];
    context.textAlign = 'center';
    bySlot.forEach((names, slot) => {
      context.fillText(fittedText(context, '▲ ' + names.join(' '), view.cell),
        x(slot) + view.cell / 2, y + ROW - MARKS);
    });
  }

  function at(event) {
    const place = pointerAt(canvas.element, event);
    const slot = view.slots[Math.floor((place.x - LEFT) / view.cell)];
    const node = nodes[Math.floor((place.y - TOP) / ROW)];
    return node === undefined || slot === undefined || !isSeen(slot) ? null : { node, slot };
  }

  function describe(node, slot) {
    const entry = inside.entry(node, slot, stage.at);
    if (entry === null) {
      return slot <= inside.mark(node, 'snapshot', stage.at)
        ? film.name(node) + ' has ' + slot + ' in a snapshot' : '';
    }
    const words = [film.name(node) + ', place ' + slot + ', term ' + entry.term + ': '
      + film.word(entry.entry)];
    words.push(slot <= inside.mark(node, 'commit', stage.at) ? 'committed' : 'not committed');
    if (slot <= inside.mark(node, 'applied', stage.at)) {
      words.push('applied');
    }
    words.push('since ' + momentText(entry.at));
    return words.join(', ');
  }

  canvas.element.addEventListener('mousemove', event => {
    const place = at(event);
    canvas.element.title = place === null ? '' : describe(place.node, place.slot);
  });
  canvas.element.addEventListener('click', event => {
    const place = at(event);
    const entry = place === null ? null : inside.entry(place.node, place.slot, stage.at);
    if (entry !== null) {
      stage.go(entry.at, { film, selection: null });
    }
  });

  function tell() {
    return 'Logs at ' + momentText(stage.at) + ': ' + nodes.map(node => {
      const last = inside.last(node, stage.at);
      const entry = inside.entry(node, last, stage.at);
      return film.name(node) + ' ends at ' + last + (entry === null ? '' : ' of term ' + entry.term)
        + ', committed up to ' + inside.mark(node, 'commit', stage.at)
        + ', applied up to ' + inside.mark(node, 'applied', stage.at);
    }).join('; ') + '.';
  }

  return {
    draw () {
      const width = Math.floor(box.clientWidth);
      const key = [width, stage.at, back, session.theme].join('|');
      if (key === drawn) {
        return;
      }
      drawn = key;
      scroll(width);
      const colours = themeColours();
      const context = canvas.begin(width, TOP + nodes.length * ROW);
      drawHead(context, colours);
      nodes.forEach((node, place) => { drawRow(context, colours, node, place); });
      range.textContent = 'Logs, places ' + view.slots[0] + ' to '
        + Math.min(view.last, view.slots[view.slots.length - 1]) + ' of ' + view.last;
      canvas.element.setAttribute('aria-label', tell());
    }
  };
}
