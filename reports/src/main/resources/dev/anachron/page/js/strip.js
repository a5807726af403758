// A drawing over time: canvas for what is drawn, D3 for the axis and for moving the span by hand.
import { Film } from './film.js';
import { session } from './session.js';
import { Stage } from './stage.js';

export const STRIP_LEFT = 92;
const RIGHT = 14;
const AXIS = 26;
const CLICK = 4;

/**
 * The colours of the style sheet, as they are now.
 *
 * @return {!Colours}
 */
export function themeColours() {
  const style = getComputedStyle(document.documentElement);
  const colours = /** @type {!Colours} */ ({});
  ['paper', 'card', 'ink', 'soft', 'line', 'read', 'write', 'wrong', 'wrong-ink', 'missed', 'unsure',
    'unsure-ink', 'good-ink', 'now', 'fault'].forEach(name => {
    colours[name] = style.getPropertyValue('--' + name).trim();
  });
  return colours;
}

/** Black on yellow: something is broken on purpose. */
export function drawFaultTape(context, colours, x, y, width, height) {
  context.save();
  context.beginPath();
  context.rect(x, y, width, height);
  context.clip();
  context.fillStyle = colours.fault;
  context.fillRect(x, y, width, height);
  context.strokeStyle = '#16191d';
  context.lineWidth = Math.min(5, Math.max(3, height / 2));
  context.beginPath();
  for (let at = x - x % 11 - height; at < x + width + height; at += 11) {
    context.moveTo(at, y + height + 1);
    context.lineTo(at + height, y - 1);
  }
  context.stroke();
  context.restore();
}

/** Where the pointer is in an element, in its own pixels, however large it is shown. */
export function pointerAt(element, event) {
  const area = element.getBoundingClientRect();
  const zoom = area.width / (element.offsetWidth || area.width);
  return { x: (event.clientX - area.left) / zoom, y: (event.clientY - area.top) / zoom };
}

/** How much larger drawings are than usual, for a projector. */
export function typeScale() {
  return document.documentElement.classList.contains('presenter') ? 1.4 : 1;
}

/** A canvas as sharp as the screen. */
export function makeCanvas(box) {
  const canvas = document.createElement('canvas');
  canvas.setAttribute('role', 'img');
  box.appendChild(canvas);
  return {
    element: canvas,
    begin (width, height) {
      const scale = (window.devicePixelRatio || 1) * typeScale();
      if (canvas.width !== Math.round(width * scale)
          || canvas.height !== Math.round(height * scale)) {
        canvas.width = Math.round(width * scale);
        canvas.height = Math.round(height * scale);
        canvas.style.width = width + 'px';
        canvas.style.height = height + 'px';
      }
      const context = canvas.getContext('2d');
      context.setTransform(scale, 0, 0, scale, 0, 0);
      context.clearRect(0, 0, width, height);
      context.font = '12px system-ui, sans-serif';
      context.textBaseline = 'middle';
      return context;
    }
  };
}

/** A text that ends in … where there is no room for it. */
export function fittedText(context, text, width) {
  if (width < 12) {
    return '';
  }
  if (context.measureText(text).width <= width) {
    return text;
  }
  let low = 0;
  let high = text.length;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (context.measureText(text.slice(0, middle) + '…').width <= width) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low === 0 ? '' : text.slice(0, low) + '…';
}

function tickText(ticks, length) {
  if (length > 2e9) {
    return nanos => Number((nanos / 1e9).toFixed(3)) + ' s';
  }
  return nanos => (nanos / 1e9).toFixed(length > 2e7 ? 3 : 6) + ' s';
}

/**
 * Makes one. What: {
 *   height(): how high the drawing is, draw(context, x, frame): draws; x is the scale from
 *   nanoseconds, frame {left, right, height, colours}, hit(x, y, scale): what is there, as a
 *   selection with its moment {kind, id, at}, or null, tell(): what is to be seen, in words, key():
 *   what the drawing depends on besides span, size and selection }
 *
 * @param {!Film} film
 * @param {!Stage} stage
 */
export function makeStrip(box, film, stage, what) {
  box.classList.add('strip');
  const canvas = makeCanvas(box);
  const svg = d3.select(box).append('svg').attr('class', 'axis').attr('aria-hidden', 'true');
  const group = svg.append('g');
  const head = document.createElement('div');
  head.className = 'head';
  box.appendChild(head);
  const scale = d3.scaleLinear();
  let drawn = '';
  let width = 0;

  const zoom = d3.zoom()
    .filter(event => event.type === 'wheel' ? event.ctrlKey || event.metaKey || event.shiftKey
        : !event.button)
    .wheelDelta(event => {
      const by = event.deltaY || event.deltaX;
      return -by * (event.deltaMode === 1 ? 0.05 : event.deltaMode ? 1 : 0.002);
    })
    .clickDistance(CLICK)
    .on('zoom', event => {
      if (event.sourceEvent) {
        const whole = d3.scaleLinear().domain([0, stage.end]).range([STRIP_LEFT, width - RIGHT]);
        const span = event.transform.rescaleX(whole).domain();
        stage.show(span[0], span[1]);
      }
    });
  d3.select(canvas.element).call(zoom).on('dblclick.zoom', null);

  function hitAt(x, y) {
    return x < STRIP_LEFT ? null : what.hit(x, y, scale);
  }

  canvas.element.addEventListener('click', event => {
    const x = pointerAt(canvas.element, event).x;
    const y = pointerAt(canvas.element, event).y;
    const hit = hitAt(x, y);
    if (hit) {
      stage.go(hit.at, { film, selection: { kind: hit.kind, film, id: hit.id } });
    } else if (x >= STRIP_LEFT) {
      stage.go(scale.invert(x), { film, selection: null });
    }
  });
  canvas.element.addEventListener('mousemove', event => {
    const x = pointerAt(canvas.element, event).x;
    const hit = hitAt(x, pointerAt(canvas.element, event).y);
    canvas.element.title = hit && hit.text ? hit.text : '';
    canvas.element.style.cursor = hit ? 'pointer' : 'crosshair';
  });

  /** D3 keeps the transform with the element; it has to follow what others did to the span. */
  function follow() {
    const length = stage.span[1] - stage.span[0];
    const k = stage.end / length;
    zoom.scaleExtent([1, stage.end / 1000]);
    const plain = width - STRIP_LEFT - RIGHT;
    canvas.element.__zoom = d3.zoomIdentity
      .translate(STRIP_LEFT - k * STRIP_LEFT - k * plain * stage.span[0] / stage.end, 0)
      .scale(k);
  }

  function paint(height) {
    const frame = { left: STRIP_LEFT, right: width - RIGHT, height, colours: themeColours() };
    const context = canvas.begin(width, height + AXIS);
    what.draw(context, scale, frame);
    const ticks = Math.max(2, Math.floor((width - STRIP_LEFT) / 130));
    const values = scale.ticks(ticks);
    svg.attr('width', width).attr('height', height + AXIS);
    group.attr('transform', 'translate(0,' + height + ')')
      .call(d3.axisBottom(scale).tickValues(values)
        .tickFormat(tickText(values, stage.span[1] - stage.span[0]))
        .tickSizeOuter(0));
    canvas.element.setAttribute('aria-label', what.tell());
  }

  return {
    draw () {
      const height = what.height();
      width = Math.floor(box.clientWidth);
      scale.domain(stage.span).range([STRIP_LEFT, width - RIGHT]);
      const chosen = stage.selection && stage.selection.film === film
        ? stage.selection.kind + stage.selection.id : '';
      const large = document.documentElement.classList.contains('presenter');
      const key = [width, height, stage.span, chosen, session.theme, large,
        what.key ? what.key() : '']
        .join('|');
      if (key !== drawn) {
        drawn = key;
        follow();
        paint(height);
      }
      const x = scale(stage.at);
      head.hidden = x < STRIP_LEFT - 0.5 || x > width - RIGHT + 0.5;
      head.style.transform = 'translateX(' + x + 'px)';
      head.style.height = height + 'px';
    }
  };
}

/**
 * Yellow bands where faults were at work, and where events were left out.
 *
 * @param {!Film} film
 */
export function drawBands(context, film, x, frame) {
  context.save();
  film.faults.forEach(fault => {
    const from = Math.max(frame.left, x(fault.atNanos));
    const to = Math.min(frame.right, x(fault.untilNanos));
    if (to >= frame.left && from <= frame.right) {
      context.fillStyle = frame.colours.fault;
      context.globalAlpha = session.theme === 'dark' ? 0.07 : 0.16;
      context.fillRect(from, 0, Math.max(1.5, to - from), frame.height);
    }
  });
  context.globalAlpha = 1;
  gapsOf(film).forEach(gap => {
    const from = Math.max(frame.left, x(gap.from));
    const to = Math.min(frame.right, x(gap.to));
    if (to > from) {
      context.fillStyle = frame.colours.line;
      context.fillRect(from, 0, to - from, frame.height);
      context.fillStyle = frame.colours.soft;
      context.textAlign = 'center';
      context.fillText(fittedText(context, 'left out; trace.jsonl has it', to - from - 8),
        (from + to) / 2, frame.height / 2);
    }
  });
  context.restore();
}

/**
 * The stretches of which there are no events.
 *
 * @param {!Film} film
 */
export function gapsOf(film) {
  const gaps = [];
  let until = 0;
  film.windows.forEach((one, place) => {
    if (one.fromNanos > until && (place > 0 || one.firstEvent > 0)) {
      gaps.push({ from: until, to: one.fromNanos });
    }
    until = one.toNanos;
  });
  if (until < film.endNanos) {
    gaps.push({ from: until, to: film.endNanos });
  }
  return gaps;
}
