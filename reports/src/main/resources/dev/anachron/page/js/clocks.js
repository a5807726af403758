// What each node believed the time to be, and what it relied on for how long.
import { Film, lastNotAbove, momentText, spanText } from './film.js';
import { interiorOf } from './interior.js';
import { Stage } from './stage.js';
import { drawBands, makeStrip } from './strip.js';

const LANE = 74;
const BAR = 22;
const GAP = 12;
const SAMPLES = 160;

/**
 * The parties with a wrong clock or a lease.
 *
 * @param {!Film} film
 */
function concerned(film) {
  const inside = interiorOf(film);
  return film.parties.map((unused, number) => number)
    .filter(party => inside.clocks.has(party) || inside.leases[party].length > 0);
}

export function hasNoClocks(film) { return concerned(film).length === 0; }

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function clocksView(box, film, stage) {
  const inside = interiorOf(film);
  const parties = concerned(film);
  const table = readings();
  const picture = document.createElement('div');
  box.appendChild(picture);
  const strip = makeStrip(picture, film, stage, {
    height () { return rows().height; },
    draw: drawStrip,
    hit,
    tell,
    key: standing
  });

  /** Which lease of each is the present one: the picture tells how it ends. */
  function standing() {
    return parties.map(party => inside.leases[party].map(lease => lastNotAbove(lease.at, stage.at)).join(' ')).join(' ');
  }

  // What they show now: a table

  function readings() {
    const shell = document.createElement('div');
    shell.className = 'scroll';
    const made = /** @type {!HTMLTableElement} */ (document.createElement('table'));
    made.className = 'clocks';
    const head = made.createTHead().insertRow();
    ['', 'monotonic clock', 'wall clock', 'until when'].forEach(title => {
      const cell = document.createElement('th');
      cell.textContent = title;
      head.appendChild(cell);
    });
    const body = made.createTBody();
    shell.appendChild(made);
    box.appendChild(shell);
    return parties.map(party => {
      const row = body.insertRow();
      const name = document.createElement('th');
      name.scope = 'row';
      name.textContent = film.name(party);
      row.appendChild(name);
      return { party, cells: [row.insertCell(), row.insertCell(), row.insertCell()],
        said: ['', '', ''] };
    });
  }

  function off(nanos, uncertainty) {
    const size = Math.abs(nanos) < 1000 ? 'true' : spanText(Math.abs(nanos))
      + (nanos > 0 ? ' ahead' : ' behind');
    return size + (uncertainty > 0 ? ', claims ± ' + spanText(uncertainty) : '');
  }

  function relies(party) {
    return inside.leases[party].map(lease => {
      const now = inside.lease(lease, stage.at);
      if (now === null) {
        return '';
      }
      const clock = film.parties[party].client ? 'its clock'
        : lease.byWallClock ? 'its wall clock' : 'its monotonic clock';
      return lease.name + (now.over ? ': was over at ' : ': until ') + momentText(now.until)
        + ' by ' + clock
        + (Math.abs(now.until - now.ends) < 1000 ? ''
          : now.ends === Infinity ? ', which it never shows'
            : ', which is ' + momentText(now.ends) + ' of true time');
    }).filter(Boolean).join('; ');
  }

  function drawReadings() {
    table.forEach(row => {
      const clock = inside.clock(row.party, stage.at);
      [off(clock.monotonic, 0), off(clock.wall, clock.uncertainty), relies(row.party)]
        .forEach((text, place) => {
          if (row.said[place] !== text) {
            row.said[place] = text;
            row.cells[place].textContent = text;
          }
        });
    });
  }

  // How it went: the strip

  /** Where what is drawn. */
  function rows() {
    let y = 8;
    const placed = parties.map(party => {
      const place = { party, clockY: inside.clocks.has(party) ? y : -1, bars: [] };
      y += place.clockY < 0 ? 0 : LANE;
      inside.leases[party].slice().sort((a, b) => Number(a.backing) - Number(b.backing)).forEach(lease => {
        place.bars.push({ lease, y });
        y += BAR;
      });
      y += GAP;
      return place;
    });
    return { placed, height: y };
  }

  /** The greatest error in sight, for one scale of all clocks. */
  function greatest() {
    let most = 1e6;
    inside.clocks.forEach((clock, party) => {
      sampled(clock).forEach(nanos => {
        const now = inside.clock(party, nanos);
        most = Math.max(most, Math.abs(now.monotonic), Math.abs(now.wall) + now.uncertainty);
      });
    });
    return most;
  }

  /** Moments between which the lines are straight: those of changes, twice, or, of many, some. */
  function sampled(clock) {
    const from = stage.span[0];
    const to = stage.span[1];
    const first = Math.max(0, lastNotAbove(clock.at, from) + 1);
    const last = lastNotAbove(clock.at, to);
    const moments = [from];
    const every = Math.max(1, Math.ceil((last - first + 1) / SAMPLES));
    for (let i = first; i <= last; i += every) {
      moments.push(clock.at[i] - 1, clock.at[i]);
    }
    moments.push(to);
    return moments;
  }

  function drawClock(context, x, frame, place, most) {
    const clock = inside.clocks.get(place.party);
    const middle = place.clockY + LANE / 2;
    const y = error => middle - error / most * (LANE / 2 - 8);
    const moments = sampled(clock);
    context.fillStyle = frame.colours.line;
    context.fillRect(frame.left, middle - 0.5, frame.right - frame.left, 1);
    const points = moments.map(nanos => ({ x: x(nanos), now: inside.clock(place.party, nanos) }));
    drawBand(context, frame, points, y);
    path(context, points, now => y(now.monotonic),
      frame.colours.ink, 2.5, []);
    path(context, points, now => y(now.wall), frame.colours.soft, 2, [6, 4]);
    context.fillStyle = frame.colours.soft;
    context.textAlign = 'right';
    context.font = '11px system-ui, sans-serif';
    context.fillText('+' + spanText(most), frame.left - 8, place.clockY + 8);
    context.fillText('−' + spanText(most), frame.left - 8, place.clockY + LANE - 8);
  }

  function drawBand(context, frame, points, y) {
    if (points.every(point => point.now.uncertainty === 0)) {
      return;
    }
    context.beginPath();
    points.forEach(point => {
      context.lineTo(point.x, y(point.now.wall + point.now.uncertainty));
    });
    points.slice().reverse().forEach(point => {
      context.lineTo(point.x, y(point.now.wall - point.now.uncertainty));
    });
    context.globalAlpha = 0.2;
    context.fillStyle = frame.colours.wrong;
    context.fill();
    context.globalAlpha = 1;
  }

  function path(context, points, y, colour, width, dash) {
    context.strokeStyle = colour;
    context.lineWidth = width;
    context.setLineDash(dash);
    context.beginPath();
    points.forEach(point => { context.lineTo(point.x, y(point.now)); });
    context.stroke();
    context.setLineDash([]);
  }

  /** Bars while it was held; where the playhead is, how long it still has. */
  function drawLease(context, x, frame, bar) {
    const lease = bar.lease;
    const y = bar.y + 5;
    const height = BAR - 10;
    context.fillStyle = lease.backing ? frame.colours.soft : frame.colours.ink;
    eachHeld(lease, (from, to) => {
      const left = Math.max(frame.left, x(from));
      const right = Math.min(frame.right, x(to));
      if (right >= left) {
        context.fillRect(left, y, Math.max(1, right - left), height);
        if (to <= stage.span[1]) {
          context.fillRect(right - 1.5, y - 3, 3, height + 6);
        }
      }
    });
    drawEnd(context, x, frame, lease, y, height);
    context.font = '11px system-ui, sans-serif';
    context.textAlign = 'left';
    context.fillStyle = frame.colours.paper;
    context.globalAlpha = 0.75;
    const width = context.measureText(lease.name).width;
    context.fillRect(frame.left + 3, y - 1, width + 6, height + 2);
    context.globalAlpha = 1;
    context.fillStyle = frame.colours.ink;
    context.fillText(lease.name, frame.left + 6, y + height / 2 + 0.5);
  }

  /** How the lease at the playhead ends: by true time, and as the clock has it, if those differ. */
  function drawEnd(context, x, frame, lease, y, height) {
    const now = inside.lease(lease, stage.at);
    if (now === null || now.over) {
      return;
    }
    const end = x(Math.min(now.ends, film.endNanos));
    context.strokeStyle = frame.colours.ink;
    context.lineWidth = 1.5;
    context.strokeRect(x(stage.at), y, end - x(stage.at), height);
    if (Math.abs(now.until - now.ends) > 1e5) {
      const meant = x(now.until);
      context.fillStyle = frame.colours.wrong;
      context.beginPath();
      context.moveTo(meant - 6, y - 4);
      context.lineTo(meant + 6, y - 4);
      context.lineTo(meant, y + 5);
      context.fill();
      context.fillRect(meant - 1, y - 4, 2, height + 8);
    }
  }

  /** Stretches within the span during which it was held without a break. */
  function eachHeld(lease, visit) {
    let row = Math.max(0, lastNotAbove(lease.at, stage.span[0]));
    let from = -1;
    let to = -1;
    for (; row < lease.at.length && lease.at[row] <= stage.span[1]; row++) {
      const next = row + 1 < lease.at.length ? lease.at[row + 1] : Infinity;
      const end = Math.min(lease.ends[row], next, film.endNanos);
      if (end <= lease.at[row]) {
        continue;
      }
      if (from >= 0 && lease.at[row] > to) {
        visit(from, to);
        from = -1;
      }
      from = from < 0 ? lease.at[row] : from;
      to = end;
    }
    if (from >= 0) {
      visit(from, to);
    }
  }

  function drawStrip(context, x, frame) {
    const most = greatest();
    drawBands(context, film, x, frame);
    drawReigns(context, x, frame);
    context.save();
    context.beginPath();
    context.rect(frame.left, 0, frame.right - frame.left, frame.height);
    context.clip();
    const placed = rows().placed;
    placed.forEach(place => {
      place.bars.forEach(bar => { drawLease(context, x, frame, bar); });
    });
    context.restore();
    placed.forEach(place => {
      if (place.clockY >= 0) {
        drawClock(context, x, frame, place, most);
      }
      const y = place.clockY >= 0 ? place.clockY + LANE / 2 : place.bars[0].y + BAR / 2;
      context.font = '600 14px system-ui, sans-serif';
      context.textAlign = 'right';
      context.fillStyle = frame.colours.ink;
      context.fillText(film.name(place.party), frame.left - 10, y);
    });
  }

  /** The moments at which a node begins to lead, after which an older lease is unsafe. */
  function drawReigns(context, x, frame) {
    context.font = '11px system-ui, sans-serif';
    context.textAlign = 'left';
    film.reigns.forEach(reign => {
      const at = x(reign.fromNanos);
      if (at >= frame.left && at <= frame.right && reign.fromNanos > 0) {
        context.fillStyle = frame.colours.ink;
        context.fillRect(at - 0.5, 0, 1, frame.height);
        context.fillText(film.name(reign.party) + ' leads, ' + reign.era, at + 4, 6);
      }
    });
  }

  function hit() {
    return null;
  }

  function tell() {
    return 'Clocks from ' + momentText(stage.span[0]) + ' to '
      + momentText(stage.span[1]) + '. At ' + momentText(stage.at) + ': '
      + parties.map(party => {
        const clock = inside.clock(party, stage.at);
        const words = film.name(party) + ' monotonic ' + off(clock.monotonic, 0) + ', wall '
          + off(clock.wall, clock.uncertainty);
        const relied = relies(party);
        return words + (relied === '' ? '' : ', ' + relied);
      }).join('; ') + '.';
  }

  const note = document.createElement('p');
  note.className = 'note';
  note.textContent = 'Lines: how far a clock is ahead of true time; whole: the monotonic clock, broken:'
    + ' the wall clock, band: what it claims. Bars, by true time: what somebody relies on (strong), and'
    + ' what others promise so that they can (faint), each up to its end by their own clock. Framed: what'
    + ' is left at the playhead. ▼: when it would be over if that clock were right.';
  box.appendChild(note);

  return {
    draw () {
      drawReadings();
      strip.draw();
    }
  };
}
