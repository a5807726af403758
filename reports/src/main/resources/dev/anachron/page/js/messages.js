// Who told whom: a lane for each party, a line for each message from its sending to its end.
import { Fate } from './codes.js';
import { Film, momentText } from './film.js';
import { Stage } from './stage.js';
import { drawBands, drawFaultTape, fittedText, makeStrip } from './strip.js';

const LANE = 40;
const TOP = 4;
const BAR = 9;
const LABELS = 70;
const CROWD = 6000;
const CLIENTS_AT_MOST = 12;

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function messagesView(box, film, stage) {
  const types = Array.from(new Set(film.messages.type)).sort((a, b) => film.word(a) < film.word(b) ? -1 : 1);
  const hiddenTypes = new Set();
  const clients = film.parties.map((unused, number) => number)
    .filter(number => film.parties[number].client);
  const foremost = film.foremost(clients, CLIENTS_AT_MOST);
  // Readers can choose the others.
  const hiddenParties = new Set(clients.filter(client => foremost.indexOf(client) < 0));
  const filters = document.createElement('details');
  const picture = document.createElement('div');
  let turned = 0;
  let labelled = [];
  filters.className = 'filters';
  buildFilters();
  box.appendChild(picture);
  box.appendChild(filters);

  function buildFilters() {
    const summary = document.createElement('summary');
    summary.textContent = 'Choose messages and parties';
    filters.appendChild(summary);
    filters.appendChild(group('Messages', types, hiddenTypes, type => film.word(type)));
    filters.appendChild(group('Parties', film.parties.map((unused, number) => number), hiddenParties, party => film.name(party)));
  }

  function group(title, values, hidden, name) {
    const set = document.createElement('fieldset');
    const legend = document.createElement('legend');
    legend.textContent = title;
    set.appendChild(legend);
    values.forEach(value => {
      const label = document.createElement('label');
      const check = document.createElement('input');
      check.type = 'checkbox';
      check.checked = !hidden.has(value);
      check.addEventListener('change', () => {
        if (check.checked) {
          hidden.delete(value);
        } else {
          hidden.add(value);
        }
        turned++;
        stage.changed();
      });
      label.appendChild(check);
      label.appendChild(document.createTextNode(' ' + name(value)));
      set.appendChild(label);
    });
    return set;
  }

  function shownParties() {
    return film.parties.map((unused, number) => number)
      .filter(number => !hiddenParties.has(number));
  }

  function lanes() {
    const lane = new Map();
    shownParties().forEach((party, place) => {
      lane.set(party, TOP + place * LANE + LANE / 2);
    });
    return lane;
  }

  function isShown(row, lane) {
    return !hiddenTypes.has(film.messages.type[row]) && lane.has(film.messages.from[row])
      && lane.has(film.messages.to[row]);
  }

  function visible(lane) {
    const rows = [];
    film.eachMessage(stage.span[0], stage.span[1], row => {
      if (isShown(row, lane)) {
        rows.push(row);
      }
    });
    return rows;
  }

  /** Where it ends in the picture: at its receiver, or, if it was lost, on the way. */
  function line(row, x, lane) {
    const from = lane.get(film.messages.from[row]);
    const to = lane.get(film.messages.to[row]);
    const end = film.messages.arrived[row] !== Infinity ? film.messages.arrived[row]
      : Math.min(film.messages.ended[row], film.endNanos);
    const lost = film.messages.fate[row] === Fate.LOST;
    const x1 = x(film.messages.sent[row]);
    const x2 = x(end);
    // One that was lost at once would be a line of no length.
    return lost ? { x1, y1: from, x2: Math.max(x2, x1 + 7), y2: from + (to - from) * 0.6 }
      : { x1, y1: from, x2, y2: to };
  }

  function colourOf(row, colours) {
    return film.isWrongAnswer(row) ? colours.wrong
      : stage.isCast(film, row) ? colours.ink : colours.soft;
  }

  function isSelected(row) {
    const selection = stage.selection;
    return selection !== null && selection.film === film && selection.kind === 'message'
      && selection.id === row;
  }

  function drawMessage(context, x, frame, lane, row, labels) {
    const at = line(row, x, lane);
    const chosen = isSelected(row);
    const cast = stage.isCast(film, row);
    context.strokeStyle = chosen ? frame.colours.now : colourOf(row, frame.colours);
    context.lineWidth = chosen || cast ? 3 : labels ? 1.4 : 1;
    context.setLineDash(film.messages.fate[row] === Fate.COPY ? [5, 3] : []);
    context.beginPath();
    context.moveTo(at.x1, at.y1);
    context.lineTo(at.x2, at.y2);
    context.stroke();
    context.setLineDash([]);
    if (film.messages.fate[row] === Fate.LOST) {
      context.strokeStyle = frame.colours.ink;
      cross(context, at.x2, at.y2, labels || chosen ? 4.5 : 3);
    } else if (labels || chosen) {
      arrow(context, at);
      drawWait(context, x, row, at, frame);
    }
    if (labels || chosen || cast) {
      drawLabel(context, frame, row, at, chosen, cast);
    }
  }

  function cross(context, x, y, size) {
    context.lineWidth = 2;
    context.beginPath();
    context.moveTo(x - size, y - size);
    context.lineTo(x + size, y + size);
    context.moveTo(x + size, y - size);
    context.lineTo(x - size, y + size);
    context.stroke();
    context.lineWidth = 1;
  }

  function arrow(context, at) {
    const angle = Math.atan2(at.y2 - at.y1, at.x2 - at.x1);
    context.fillStyle = context.strokeStyle;
    context.beginPath();
    context.moveTo(at.x2, at.y2);
    context.lineTo(at.x2 - 8 * Math.cos(angle - 0.4), at.y2 - 8 * Math.sin(angle - 0.4));
    context.lineTo(at.x2 - 8 * Math.cos(angle + 0.4), at.y2 - 8 * Math.sin(angle + 0.4));
    context.fill();
  }

  /** It lay at the door of a receiver that was busy or stood still. */
  function drawWait(context, x, row, at, frame) {
    const taken = film.messages.ended[row];
    if (taken !== Infinity && taken > film.messages.arrived[row]) {
      context.setLineDash([2, 2]);
      context.beginPath();
      context.moveTo(at.x2, at.y2 - 3);
      context.lineTo(Math.min(x(taken), frame.right), at.y2 - 3);
      context.stroke();
      context.setLineDash([]);
    }
  }

  /** Whether a label would lie on another one; if not, its place is taken. */
  function taken(left, y, width) {
    const lies = labelled.some(other => Math.abs(other.y - y) < 14 && left < other.left + other.width + 4
        && other.left < left + width + 4);
    if (!lies) {
      labelled.push({ left, y, width });
    }
    return lies;
  }

  function drawLabel(context, frame, row, at, chosen, cast) {
    const tells = stage.castKey(film) !== '';
    if (tells && !cast && !chosen && film.operationOf(row) < 0) {
      return; // a story is about what clients are told
    }
    const words = chosen ? film.word(film.messages.text[row])
      : tells ? film.shortText(row) : film.word(film.messages.type[row]);
    const middleX = (at.x1 + at.x2) / 2;
    const middleY = (at.y1 + at.y2) / 2;
    context.font = (cast ? '600 13px' : chosen ? '600 12px' : '11px') + ' system-ui, sans-serif';
    const width = context.measureText(words).width;
    if (!chosen && !cast && (width > Math.max(at.x2 - at.x1, 34) + 26)) {
      return;
    }
    const left = Math.max(frame.left, Math.min(middleX - width / 2, frame.right - width));
    if (taken(left, middleY, width) && !chosen && !cast) {
      return;
    }
    context.textAlign = 'left';
    context.fillStyle = frame.colours.paper;
    context.globalAlpha = 0.85;
    context.fillRect(left - 2, middleY - 7, width + 4, 14);
    context.globalAlpha = 1;
    context.fillStyle = frame.colours.ink;
    context.fillText(words, left, middleY);
    context.font = '12px system-ui, sans-serif';
  }

  function drawLanes(context, x, frame, lane) {
    lane.forEach((y, party) => {
      context.fillStyle = frame.colours.line;
      context.fillRect(frame.left, y - 0.5, frame.right - frame.left, 1);
      film.processes[party].forEach(span => {
        const from = Math.max(frame.left, x(span.from));
        const to = Math.min(frame.right, x(Math.min(span.to, film.endNanos)));
        if (to > from) {
          drawFaultTape(context, frame.colours, from, y - BAR, to - from, 2 * BAR);
          context.font = '600 12px system-ui, sans-serif';
          const words = fittedText(context, span.what, to - from - 12);
          context.textAlign = 'left';
          context.fillStyle = frame.colours.paper;
          context.fillRect(from + 4, y - 7, words === '' ? 0 : context.measureText(words).width + 6, 14);
          context.fillStyle = frame.colours.ink;
          context.fillText(words, from + 7, y);
        }
      });
      film.reigns.forEach(reign => {
        if (reign.party === party) {
          drawReign(context, x, frame, reign, y);
        }
      });
      film.tenures.forEach(tenure => {
        if (tenure.party === party) {
          drawHold(context, x, frame, tenure, y);
        }
      });
    });
  }

  /** A full bar leads; a dashed one believes that it does, while another leads a later term. */
  function drawReign(context, x, frame, reign, y) {
    const from = Math.max(frame.left, x(reign.fromNanos));
    const to = Math.min(frame.right, x(reign.toNanos));
    if (to <= from) {
      return;
    }
    const since = Math.min(to, Math.max(from, x(reign.outvotedNanos)));
    solid(context, frame, from, since, y, ['leads ' + reign.era, 'leads']);
    if (since < to) {
      context.fillStyle = frame.colours.paper;
      context.fillRect(since, y - BAR, to - since, 2 * BAR);
      context.strokeStyle = frame.colours.ink;
      context.lineWidth = 1.5;
      context.setLineDash([6, 4]);
      context.strokeRect(since, y - BAR, to - since, 2 * BAR);
      context.setLineDash([]);
      within(context, frame.colours.ink, since, to, y, ['believes it leads ' + reign.era, 'believes it leads']);
    }
  }

  function drawHold(context, x, frame, tenure, y) {
    const from = Math.max(frame.left, x(tenure.fromNanos));
    const to = Math.min(frame.right, x(tenure.toNanos));
    if (to > from) {
      solid(context, frame, from, to, y, ['has the lock', 'lock']);
    }
  }

  function solid(context, frame, from, to, y, words) {
    context.fillStyle = frame.colours.ink;
    context.fillRect(from, y - BAR, to - from, 2 * BAR);
    within(context, frame.colours.paper, from, to, y, words);
  }

  /** The longest of the texts that fits. */
  function within(context, colour, from, to, y, words) {
    context.font = '600 12px system-ui, sans-serif';
    const text = words.find(one => context.measureText(one).width < to - from - 8);
    if (text !== undefined) {
      context.fillStyle = colour;
      context.textAlign = 'left';
      context.fillText(text, from + 6, y);
    }
    context.font = '12px system-ui, sans-serif';
  }

  function drawNames(context, frame, lane) {
    context.font = '600 13px system-ui, sans-serif';
    context.textAlign = 'right';
    context.fillStyle = frame.colours.paper;
    context.fillRect(0, 0, frame.left - 4, frame.height);
    context.fillStyle = frame.colours.ink;
    lane.forEach((y, party) => {
      context.fillText(film.name(party), frame.left - 10, y);
    });
    context.font = '12px system-ui, sans-serif';
  }

  /** What a node did by itself, where there is room: timers and what it wrote to its disk. */
  function drawEvents(context, x, frame, lane) {
    const events = film.events;
    const first = film.eventAt(stage.span[0]);
    const last = film.eventAt(stage.span[1]);
    if (last - first > 400) {
      return;
    }
    for (let event = Math.max(0, first); event <= last; event++) {
      const y = lane.get(events.party[event]);
      const kind = film.kinds[events.kind[event]];
      if (y !== undefined && (kind === 'timer' || kind === 'saved')) {
        const at = x(events.at[event]);
        context.fillStyle = frame.colours.soft;
        context.beginPath();
        if (kind === 'timer') {
          context.arc(at, y, 3, 0, 2 * Math.PI);
          context.fill();
        } else {
          context.fillRect(at - 2.5, y - 2.5, 5, 5);
        }
      }
    }
  }

  function hit(px, y, x) {
    const lane = lanes();
    let best = null;
    let nearest = 6;
    visible(lane).forEach(row => {
      const at = line(row, x, lane);
      const distance = fromLine(px, y, at);
      if (distance < nearest) {
        nearest = distance;
        best = row;
      }
    });
    return best === null ? null : { kind: 'message', id: best, text: film.messageText(best),
      at: film.messages.ended[best] === Infinity ? film.messages.sent[best]
        : film.messages.ended[best] };
  }

  function fromLine(px, py, at) {
    const dx = at.x2 - at.x1;
    const dy = at.y2 - at.y1;
    const length = dx * dx + dy * dy;
    const t = length === 0 ? 0 : Math.max(0, Math.min(1,
      ((px - at.x1) * dx + (py - at.y1) * dy) / length));
    return Math.hypot(px - at.x1 - t * dx, py - at.y1 - t * dy);
  }

  const strip = makeStrip(picture, film, stage, {
    height () { return TOP + shownParties().length * LANE + 4; },
    key () { return turned + stage.castKey(film); },
    draw (context, x, frame) {
      const lane = lanes();
      const rows = visible(lane);
      labelled = [];
      drawBands(context, film, x, frame);
      drawLanes(context, x, frame, lane);
      context.save();
      context.beginPath();
      context.rect(frame.left, 0, frame.right - frame.left, frame.height);
      context.clip();
      context.globalAlpha = rows.length > 1500 ? 0.35 : 1;
      // So many lines cannot be told apart: every so-manieth shows where they are dense.
      const every = Math.ceil(rows.length / CROWD);
      rows.forEach((row, place) => {
        if (place % every === 0 || film.messages.fate[row] === Fate.LOST || isSelected(row)) {
          drawMessage(context, x, frame, lane, row, rows.length < LABELS);
        }
      });
      context.globalAlpha = 1;
      rows.filter(row => stage.isCast(film, row)).forEach(row => {
        drawMessage(context, x, frame, lane, row, true);
      });
      drawEvents(context, x, frame, lane);
      context.restore();
      drawNames(context, frame, lane);
    },
    hit,
    tell () {
      const rows = visible(lanes());
      const lost = rows.filter(row => film.messages.fate[row] === Fate.LOST).length;
      return rows.length + ' messages between ' + shownParties().length + ' parties from '
        + momentText(stage.span[0]) + ' to ' + momentText(stage.span[1]) + ', of which '
        + lost + ' were lost.';
    }
  });
  return strip;
}
