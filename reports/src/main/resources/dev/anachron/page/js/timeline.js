// What the clients saw: a lane each, with a bar from question to answer; above them faults and
// leaders.
import { Access, Mark, NONE } from './codes.js';
import { Film, momentText } from './film.js';
import { textOn } from './labels.js';
import { Stage } from './stage.js';
import { drawBands, drawFaultTape, fittedText, makeStrip } from './strip.js';

const ROW = 19;
const LANE = 44;
const BAR = 15;
const LANES_AT_MOST = 12;
const PLAIN = '12px system-ui, sans-serif';
const PINNED = '600 12px system-ui, sans-serif';

/** Puts spans into as few rows as they need without overlapping. */
function rowsOf(spans) {
  const ends = [];
  return spans.map(span => {
    let row = ends.findIndex(end => end <= span.from);
    if (row < 0) {
      row = ends.length;
      ends.push(0);
    }
    ends[row] = span.to;
    return row;
  });
}

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @param {?number=} parting
 * @return {{draw: function()}}
 */
export function timelineView(box, film, stage, parting) {
  const faultRows = rowsOf(film.faults.map(fault => ({ from: fault.atNanos, to: fault.untilNanos })));
  let faultCount = film.faults.length === 0 ? 0 : Math.max.apply(null, faultRows) + 1;
  faultCount = Math.min(faultCount, 6);
  const leading = unique(film.reigns.map(reign => reign.party))
    .sort((a, b) => a - b);
  const locks = unique(film.tenures.map(tenure => tenure.lock)).sort();
  let clients = film.parties.map((party, number) => number)
    .filter(number => film.parties[number].client)
    .filter(number => film.operations.client.indexOf(number) >= 0);
  const more = clients.length - LANES_AT_MOST;
  clients = film.foremost(clients, LANES_AT_MOST);
  const leadersTop = faultCount * ROW + 4;
  const locksTop = leadersTop + leading.length * ROW;
  const lanesTop = locksTop + locks.length * ROW + 8;
  const height = lanesTop + clients.length * LANE + (more > 0 ? ROW : 0);
  const laneOf = new Map();
  clients.forEach((client, lane) => { laneOf.set(client, lane); });
  const told = new Set(film.story.map(sentence => sentence.operation));

  /** The operations of clients that have a lane. */
  function eachOperation(from, to, visit) {
    film.eachOperation(from, to, row => {
      if (laneOf.has(film.operations.client[row])) {
        visit(row);
      }
    });
  }

  function unique(values) {
    return Array.from(new Set(values));
  }

  function outcomeOf(row) {
    return film.word(film.operations.outcome[row]);
  }

  function colourOf(row, colours) {
    const mark = film.operations.mark[row];
    const outcome = outcomeOf(row);
    if (mark === Mark.OLD) {
      return colours.wrong;
    }
    if (mark === Mark.MISSED) {
      return colours.missed;
    }
    if (outcome === 'info') {
      return colours.unsure;
    }
    if (outcome === 'fail') {
      return colours.soft;
    }
    return film.operations.kind[row] === Access.READ ? colours.read : colours.write;
  }

  function barTop(row) {
    const top = lanesTop + laneOf.get(film.operations.client[row]) * LANE;
    return film.operations.kind[row] === Access.READ ? top + 4 : top + 4 + BAR + 4;
  }

  function drawNames(context, frame) {
    context.textAlign = 'right';
    context.fillStyle = frame.colours.ink;
    context.font = '600 13px system-ui, sans-serif';
    leading.forEach((party, row) => {
      if (!ledBy(party)) {
        return; // its name would be the answer
      }
      const words = film.name(party) + ' leads';
      const fits = context.measureText(words).width <= frame.left - 12;
      context.fillText(fits ? words : fittedText(context, film.name(party), frame.left - 12),
        frame.left - 10, leadersTop + row * ROW + 9);
    });
    locks.forEach((lock, row) => {
      context.fillText(lock, frame.left - 10, locksTop + row * ROW + 9);
    });
    clients.forEach((client, lane) => {
      context.fillText(film.name(client), frame.left - 10, lanesTop + lane * LANE + LANE / 2);
    });
    context.font = PLAIN;
    if (more > 0) {
      context.textAlign = 'left';
      context.fillText('and ' + more + ' more clients', frame.left + 4, height - ROW / 2);
    }
  }

  function ledBy(party) {
    return film.reigns.some(reign => reign.party === party);
  }

  function labelled(context, frame, text, from, to, middle) {
    const left = Math.max(from, frame.left) + 4;
    const shown = fittedText(context, text, Math.min(to, frame.right) - left - 3);
    context.textAlign = 'left';
    context.fillText(shown, left, middle);
  }

  function drawFaults(context, x, frame) {
    film.faults.forEach((fault, number) => {
      const row = Math.min(faultRows[number], faultCount - 1);
      const from = Math.max(frame.left, x(fault.atNanos));
      const to = Math.min(frame.right, x(fault.untilNanos));
      if (to < frame.left || from > frame.right) {
        return;
      }
      const chosen = isSelected('fault', number);
      context.fillStyle = frame.colours.fault;
      context.globalAlpha = chosen ? 0.6 : 0.25;
      context.fillRect(from, row * ROW + 1, Math.max(2, to - from), ROW - 2);
      context.globalAlpha = 1;
      drawFaultTape(context, frame.colours, from, row * ROW + ROW - 5, Math.max(2, to - from), 4);
      context.fillStyle = frame.colours.ink;
      labelled(context, frame, fault.what + (fault.bit ? '' : ' (did nothing)'), from,
        Math.max(to, from + 160), row * ROW + ROW / 2 - 2);
    });
  }

  function drawLeaders(context, x, frame) {
    film.reigns.forEach(reign => {
      const y = leadersTop + leading.indexOf(reign.party) * ROW;
      const from = Math.max(frame.left, x(reign.fromNanos));
      const to = Math.min(frame.right, x(reign.toNanos));
      if (to < frame.left || from > frame.right) {
        return;
      }
      const since = Math.min(to, Math.max(from, x(reign.outvotedNanos)));
      context.fillStyle = frame.colours.ink;
      context.fillRect(from, y + 1, Math.max(2, since - from), ROW - 3);
      context.fillStyle = frame.colours.paper;
      labelled(context, frame, reign.era, from, since, y + ROW / 2);
      if (since < to) {
        unaware(context, frame, since, y + 2, to - since);
        labelled(context, frame, 'believes it leads', since, to, y + ROW / 2);
      }
    });
    film.tenures.forEach(tenure => {
      const y = locksTop + locks.indexOf(tenure.lock) * ROW;
      const from = Math.max(frame.left, x(tenure.fromNanos));
      const to = Math.min(frame.right, x(tenure.toNanos));
      if (to >= frame.left && from <= frame.right) {
        context.fillStyle = frame.colours.ink;
        context.fillRect(from, y + 1, Math.max(2, to - from - 1), ROW - 3);
        context.fillStyle = frame.colours.paper;
        labelled(context, frame, film.name(tenure.party) + ', token ' + tenure.token, from, to,
          y + ROW / 2);
      }
    });
  }

  /** Another node leads a later term, and this one does not know. */
  function unaware(context, frame, from, y, width) {
    context.strokeStyle = frame.colours.ink;
    context.fillStyle = frame.colours.ink;
    context.lineWidth = 1.5;
    context.setLineDash([5, 4]);
    context.strokeRect(from, y, width, ROW - 5);
    context.setLineDash([]);
    context.lineWidth = 1;
  }

  /** From where on it is another run than the first. */
  function drawParting(context, x, frame) {
    const at = parting === undefined || parting === null ? -1 : x(parting);
    if (at >= frame.left && at <= frame.right) {
      context.strokeStyle = frame.colours.ink;
      context.setLineDash([6, 4]);
      context.beginPath();
      context.moveTo(at, 0);
      context.lineTo(at, frame.height);
      context.stroke();
      context.setLineDash([]);
      const left = Math.min(at + 4, frame.right - 80);
      context.fillStyle = frame.colours.paper;
      context.fillRect(left - 2, frame.height - 18, 82, 16);
      context.fillStyle = frame.colours.ink;
      context.textAlign = 'left';
      context.fillText('≠ from here on', left, frame.height - 9);
    }
  }

  function isSelected(kind, id) {
    const selection = stage.selection;
    return selection !== null && selection.film === film && selection.kind === kind
      && selection.id === id;
  }

  function drawOperations(context, x, frame) {
    const rows = [];
    eachOperation(stage.span[0], stage.span[1], row => { rows.push(row); });
    // A client's operations may overlap, so those that prove something lie on top.
    const weight = row => Number(film.operations.mark[row] !== Mark.NONE) + 2 * Number(isStrong(row));
    rows.slice().sort((a, b) => weight(a) - weight(b)).forEach(row => {
      const from = Math.max(frame.left, x(film.operations.invoked[row]));
      const never = film.operations.returned[row] === Infinity;
      const to = Math.min(frame.right, never ? frame.right : x(film.operations.returned[row]));
      const top = barTop(row);
      context.fillStyle = colourOf(row, frame.colours);
      context.globalAlpha = never || outcomeOf(row) === 'fail' ? 0.55 : 1;
      if (outcomeOf(row) === 'fail') {
        // Stripes tell it from a read, whose grey is almost the same.
        for (let left = from; left === from || left < to; left += 4) {
          context.fillRect(left, top, 2, BAR);
        }
      } else {
        context.fillRect(from, top, Math.max(1.5, to - from), BAR);
      }
      context.globalAlpha = 1;
      if (outcomeOf(row) === 'info' && !never) {
        context.setLineDash([4, 3]);
        context.strokeStyle = frame.colours.unsure;
        context.beginPath();
        context.moveTo(to, top + BAR / 2);
        context.lineTo(frame.right, top + BAR / 2);
        context.stroke();
        context.setLineDash([]);
      }
      if (isSelected('operation', film.operations.id[row])) {
        context.strokeStyle = frame.colours.ink;
        context.lineWidth = 2.5;
        context.strokeRect(from - 2, top - 2, Math.max(1.5, to - from) + 4, BAR + 4);
        context.lineWidth = 1;
      }
    });
    if (rows.length < 250) {
      drawTexts(context, x, frame, rows);
    }
  }

  function isStrong(row) {
    const id = film.operations.id[row];
    return told.has(id) || film.operations.mark[row] === Mark.MISSED || isSelected('operation', id);
  }

  function overlap(row, other) {
    const { invoked, returned } = film.operations;
    return row !== other && invoked[row] < returned[other] && invoked[other] < returned[row] && barTop(row) === barTop(other);
  }

  /** First what proves something, since the others give way to it. */
  function drawTexts(context, x, frame, rows) {
    const texts = [];
    rows.forEach(row => {
      const covered = rows.some(other => overlap(row, other));
      if (covered && !isStrong(row)) {
        return; // its text would seem to belong to all of these bars
      }
      const from = Math.max(frame.left, x(film.operations.invoked[row]));
      const to = Math.min(frame.right, x(Math.min(film.operations.returned[row], film.endNanos)));
      texts.push(textOf(context, frame, row, from, to, covered));
    });
    const pinned = texts.filter(text => text.pinned);
    makeRoom(pinned, frame);
    texts.forEach(text => {
      const hidden = pinned.some(other => other.top === text.top && text.left < other.right && text.right > other.left);
      if (!text.pinned && !hidden) {
        context.fillStyle = text.colour;
        context.fillText(text.words, text.left, text.top + BAR / 2 + 1);
      }
    });
    pinned.forEach(text => { drawPinned(context, frame, text); });
  }

  /**
   * Of two labels that would lie upon each other, the earlier one goes to the other side of its
   * bar.
   */
  function makeRoom(pinned, frame) {
    pinned.forEach(text => {
      const width = text.right - text.left;
      const left = text.from - 4 - width;
      const meets = pinned.some(later => later.top === text.top && later.from > text.from && later.left < text.right);
      if (meets && left >= frame.left) {
        text.left = left;
        text.right = left + width;
      }
    });
  }

  /** A label is cut to fit its bar, but that of evidence is drawn in full beside it. */
  function textOf(context, frame, row, from, to, covered) {
    const top = barTop(row);
    const words = film.word(film.operations.call[row])
      + (film.operations.result[row] === NONE ? ''
        : ' → ' + film.word(film.operations.result[row]));
    const mark = film.operations.mark[row];
    context.textAlign = 'left';
    if (isStrong(row) && (covered || to - from < context.measureText(words).width + 8)) {
      context.font = PINNED;
      const width = context.measureText(words).width;
      context.font = PLAIN;
      const left = Math.min(to + 4, frame.right - width);
      return { pinned: true, words, top, from, left, right: left + width,
        colour: mark === Mark.OLD ? frame.colours['wrong-ink'] : frame.colours.ink };
    }
    const shown = fittedText(context, words, to - from - 6);
    const pale = film.operations.returned[row] === Infinity
      || outcomeOf(row) === 'fail';
    return { pinned: false, words: shown, top, left: from + 3,
      right: from + 3 + context.measureText(shown).width,
      colour: pale ? frame.colours.ink : textOn(colourOf(row, frame.colours)) };
  }

  function drawPinned(context, frame, text) {
    context.fillStyle = frame.colours.paper;
    context.globalAlpha = 0.85;
    context.fillRect(text.left - 2, text.top, text.right - text.left + 4, BAR);
    context.globalAlpha = 1;
    context.font = PINNED;
    context.fillStyle = text.colour;
    context.fillText(text.words, text.left, text.top + BAR / 2 + 1);
    context.font = PLAIN;
  }

  function hit(px, y, x) {
    if (y < faultCount * ROW) {
      const number = film.faults.findIndex((fault, i) => Math.min(faultRows[i], faultCount - 1) === Math.floor(y / ROW)
          && px >= x(fault.atNanos) - 2 && px <= x(fault.untilNanos) + 2);
      return number < 0 ? null : { kind: 'fault', id: number, at: film.faults[number].atNanos,
        text: film.faults[number].what };
    }
    let best = null;
    let nearest = 5;
    eachOperation(x.invert(px - 5), x.invert(px + 5), row => {
      const top = barTop(row);
      if (y < top - 3 || y > top + BAR + 3) {
        return;
      }
      const from = x(film.operations.invoked[row]);
      const to = x(film.operations.returned[row]);
      const distance = px < from ? from - px : px > to ? px - to : 0;
      if (distance < nearest) {
        nearest = distance;
        const end = Math.min(film.operations.returned[row], film.endNanos);
        best = { kind: 'operation', id: film.operations.id[row],
          at: film.operations.returned[row] === Infinity ? film.operations.invoked[row] : end,
          text: film.operationText(row) + '\n' + film.operationSpan(row) };
      }
    });
    return best;
  }

  return makeStrip(box, film, stage, {
    height () { return height; },
    draw (context, x, frame) {
      drawBands(context, film, x, frame);
      context.fillStyle = frame.colours.line;
      clients.forEach((unused, lane) => {
        context.fillRect(0, lanesTop + lane * LANE, frame.right, 1);
      });
      context.fillStyle = frame.colours.ink;
      drawFaults(context, x, frame);
      drawLeaders(context, x, frame);
      drawOperations(context, x, frame);
      drawNames(context, frame);
      drawParting(context, x, frame);
    },
    hit,
    tell () {
      let count = 0;
      let old = 0;
      film.eachOperation(stage.span[0], stage.span[1], row => {
        count++;
        old += film.operations.stale[row];
      });
      return 'Operations of ' + (clients.length + Math.max(0, more)) + ' clients from ' + momentText(stage.span[0])
        + ' to ' + momentText(stage.span[1]) + ': ' + count + ', of which ' + old
        + (old === 1 ? ' was stale.' : ' were stale.');
    }
  });
}
