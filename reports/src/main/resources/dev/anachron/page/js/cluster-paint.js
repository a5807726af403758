// Turns the placed cluster into elements; cluster.css gives them their looks.
import { boxAt, grown, lengthOf, spotAt } from './cluster-geometry.js';
import { sketch } from './elements.js';
import { spanText } from './film.js';
import { TERM_COLOURS } from './interior.js';

const TARGET = 32;
const RING = 6;
const PHASES = { 'travels': 'under way', 'waits': 'waiting', 'lost': 'lost', 'arrived': 'arrived' };
/**
 * The size of a card decides the letters of names, values, roles and a log's terms in pixels, and
 * the lines below the name.
 */
const DETAILS = {
  'large': { name: 25, value: 21, role: 17, term: 16, rows: 4 },
  'medium': { name: 20, value: 17, role: 15, term: 14, rows: 3 },
  'little': { name: 17, value: 14, role: 12, term: 12, rows: 2 },
  'tiny': { name: 13, value: 0, role: 0, term: 0, rows: 0 }
};
const LEAST_LETTERS = 12;
/** Objects with this many characters in all share a line. */
const SHORT_LINE = 14;
const ruler = /** @type {!CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
ruler.font = '700 100px system-ui, sans-serif';

/**
 * @param {string} text
 * @param {number} letters their size
 * @return {number} in bold type
 */
function widthOf(text, letters) {
  return ruler.measureText(text).width * letters / 100;
}

/**
 * @param {!Box} box
 * @return {string}
 */
function placed(box) {
  return `translate:${(box.x - box.width / 2).toFixed(1)}px ${(box.y - box.height / 2).toFixed(1)}px;`
    + `width:${box.width}px;height:${box.height}px;`;
}

/**
 * @param {!Route} route
 * @return {string}
 */
function pathOf(route) {
  return 'M' + route.map(point => point.x.toFixed(1) + ' ' + point.y.toFixed(1)).join('L');
}

/**
 * @param {!Route} route
 * @return {string} the head of an arrow at its end
 */
function headOf(route) {
  const tip = spotAt(route, lengthOf(route) - RING);
  const [left, right] = [-0.5, 0.5]
    .map(turn => ({ x: tip.x - 14 * Math.cos(tip.angle + turn), y: tip.y - 14 * Math.sin(tip.angle + turn) }));
  return pathOf([left, tip, right]);
}

/**
 * A line of a card. A long one gets smaller letters before it is cut short.
 *
 * @param {string} kind
 * @param {string} text
 * @param {number} letters
 * @param {number} width
 * @return {?Sketch}
 */
function line(kind, text, letters, width) {
  const fitted = Math.max(LEAST_LETTERS, Math.min(letters, Math.floor(width / widthOf(text, 1))));
  return text === '' || letters === 0 ? null : sketch('span', { class: kind, 'data-long': widthOf(text, fitted) > width + 10, style: `font-size:${fitted}px` }, text);
}

/**
 * @param {!Array<!LogCell>} cells
 * @param {number} letters
 * @param {number} width
 * @return {!Array<!LogCell>} as many of the last ones as have room
 */
function fitting(cells, letters, width) {
  if (cells.length <= 1) {
    return cells;
  }
  const position = cells[0].slot > 1 ? widthOf('#' + cells[cells.length - 1].slot, LEAST_LETTERS) : 0;
  const needed = cells.reduce((sum, cell) => sum + 2 + Math.max(1.4 * letters, widthOf(String(cell.term), letters) + 4), position);
  return needed <= width ? cells : fitting(cells.slice(1), letters, width);
}

/**
 * @param {!Array<!LogCell>} cells
 * @return {?Sketch} the terms of the entries, and the position of the last one unless all are there
 */
function log(cells) {
  const colours = TERM_COLOURS;
  return cells.length === 0 ? null : sketch('span', { class: 'entries' }, [
    ...cells.filter(cell => cell.slot <= cell.last).map((cell, key) => sketch('i', { key, class: cell.committed ? 'committed' : '',
      style: cell.term < 0 ? '' : '--term:' + colours[cell.term % colours.length] }, cell.term < 0 ? '' : String(cell.term))),
    ...cells.filter(cell => cell.slot > cell.last).map(cell => sketch('span', { key: 'empty ' + cell.slot, class: 'empty' }, '')),
    cells[0].slot > 1 ? sketch('small', { class: 'position' }, '#' + cells[0].last) : null]);
}

/**
 * @param {!PartyState} state
 * @param {string} size
 * @return {!Array<string>} the objects that have room on its card
 */
function shownObjects({ objects, value, role, log, timeout, badges }, size) {
  const used = [role, size !== 'little' && log.length, size === 'large' && timeout?.name, ...badges].filter(Boolean).length;
  return value.length <= SHORT_LINE ? objects : objects.slice(0, Math.max(1, DETAILS[size].rows - used));
}

/**
 * @param {!PartyState} state
 * @param {!Box} box
 * @param {string} size
 * @return {!Array<?Sketch>}
 */
function lines(state, box, size) {
  const detail = DETAILS[size];
  const width = box.width - 14;
  if (state.client || size === 'tiny') {
    return [line('name', state.name, detail.value || detail.name, width), line('value', state.role || state.value, detail.role, width)];
  }
  const values = state.objects.length > 1 && state.value.length > SHORT_LINE ? shownObjects(state, size) : [state.value];
  const hasEra = widthOf(state.name, detail.name) + 0.85 * widthOf(state.era, LEAST_LETTERS) < width;
  return [
    sketch('span', { class: 'title' }, [line('name', state.name, detail.name, width),
      hasEra ? line('era', state.era, detail.role, width - widthOf(state.name, detail.name)) : null]),
    line('role', state.role, detail.role, width * 1.1),
    ...values.map((text, i) => line(values.length > 1 ? 'value several row-' + i : 'value', text, values.length > 1 ? detail.role : detail.value, width)),
    ...state.badges.map(({ kind, text }, i) => line(`detail ${kind} row-${i}`, text, detail.term, width - 8)),
    size === 'little' && state.value !== '' ? null : log(fitting(state.log, detail.term, width)),
    size === 'large' && state.timeout?.name ? line('timer', 'timer: ' + state.timeout.name, LEAST_LETTERS, width) : null];
}

/**
 * @param {!Box} box
 * @param {!Timeout} timeout
 * @return {!Sketch} a ring around a card, which gets shorter as the timeout runs
 */
function ring(box, timeout) {
  const { width, height } = grown(box, RING);
  return sketch('svg', { class: 'ring', 'aria-hidden': 'true' }, [sketch('rect', { x: -RING, y: -RING, width, height,
    pathLength: 1, 'stroke-dasharray': timeout.share.toFixed(3) + ' 1' })]);
}

/**
 * @param {!PartyState} state
 * @return {string}
 */
function description(state) {
  const last = state.log[state.log.length - 1];
  return [state.name, state.client && 'client', state.role, state.era, state.value, ...state.badges.map(one => one.text),
    last && 'log up to ' + last.last,
    state.timeout && (state.timeout.name || 'timeout') + ' in ' + spanText(state.timeout.leftNanos), ...state.notes]
    .filter(Boolean).join(', ');
}

export class ClusterPainter {
  /**
   * @param {!Array<!FilmParty>} parties
   * @param {!ClusterLayout} layout
   */
  constructor(parties, layout) {
    this.parties = parties;
    this.layout = layout;
    this.letters = layout.width < 500 ? 13 : 16;
  }

  /**
   * @param {!Flight} flight
   * @return {number}
   */
  labelWidth(flight) {
    return Math.min(this.letters * 13, Math.ceil(widthOf(flight.name, this.letters)) + 12);
  }

  /**
   * Above a card: its notes, the number of keys that it omits, and its shard or region unless a
   * frame names that.
   *
   * @param {!Array<!PartyState>} states
   * @return {!Array<!CardTag>}
   */
  tags(states) {
    const { cards, frames, size, sides } = this.layout;
    return states.flatMap(state => {
      const { party, client, notes } = state;
      const more = state.keys - shownObjects(state, size.name).length;
      const neutral = client && !sides.some(side => side.clients.includes(party));
      const place = neutral ? (sides.length === 2 ? 'on both sides' : 'on several sides') : '';
      const groups = [this.parties[party].shard, this.parties[party].region];
      const text = [...notes, more > 0 && `+${more} ${more === 1 ? 'key' : 'keys'}`, place,
        ...groups.filter(name => !frames.some(frame => frame.name === name))]
        .filter(Boolean).join(' · ');
      const card = cards.get(party);
      return text === '' || size.name === 'tiny' ? [] : [{ party, text,
        box: boxAt({ x: card.x, y: card.y - card.height / 2 - 10 }, Math.min(card.width + 8, widthOf(text, 13) + 8), 18) }];
    });
  }

  /**
   * @param {!PartyState} state
   * @param {boolean} chosen
   * @return {!Sketch}
   */
  party(state, chosen) {
    const box = this.layout.cards.get(state.party);
    const size = this.layout.size.name;
    const text = description(state);
    return sketch('button', { key: 'party ' + state.party, type: 'button', 'data-party': state.name, style: placed(box),
      class: ['party', state.client && 'client', state.look, state.wrong && 'wrong'].filter(Boolean).join(' '),
      'aria-pressed': chosen, title: text },
    [state.timeout && size !== 'tiny' ? ring(box, state.timeout) : null, ...lines(state, box, size)]);
  }

  /**
   * @param {!MessageMark} mark
   * @param {boolean} chosen
   * @return {!Sketch}
   */
  message({ flight, spot, label }, chosen) {
    const text = `${flight.name} from ${this.parties[flight.from].name} to ${this.parties[flight.to].name}, ${PHASES[flight.phase]}`;
    const beside = label && boxAt({ x: label.x - spot.x + TARGET / 2, y: label.y - spot.y + TARGET / 2 }, label.width, label.height);
    return sketch('button', { key: 'message ' + flight.row, type: 'button', 'data-message': flight.row,
      class: ['message', flight.phase, flight.told && 'of-step', flight.wrong && 'wrong'].filter(Boolean).join(' '),
      style: placed(boxAt(spot, TARGET, TARGET)) + `--angle:${spot.angle.toFixed(2)}rad`,
      'aria-pressed': chosen, 'aria-label': text, title: text },
    [beside && sketch('span', { class: 'label', style: placed(beside) + `font-size:${this.letters}px` }, flight.name)]);
  }

  /**
   * @param {!ClusterTraffic} traffic
   * @return {!Sketch} the links, and the ways of messages that are lost or belong to the story's
   *     step
   */
  links(traffic) {
    const links = traffic.links.flatMap(({ from, to, condition, route }) => [
      sketch('path', { key: `link ${from} ${to}`, class: 'link ' + condition, 'data-link': from + ' ' + to, d: pathOf(route) }),
      condition === 'one-way' ? sketch('path', { key: `open ${from} ${to}`, class: 'still-open', d: headOf(route.slice().reverse()) }) : null]);
    const ways = traffic.messages.filter(({ flight }) => flight.told || flight.phase === 'lost')
      .map(({ flight, way }) => sketch('path', { key: flight.row, d: pathOf(way),
        class: 'way' + (flight.told ? ' of-step' : '') + (flight.wrong ? ' wrong' : '') }));
    return sketch('svg', { class: 'links', 'aria-hidden': 'true' }, [...links, ...ways]);
  }

  /**
   * @param {!CutMark} cut
   * @return {!Sketch}
   */
  cut({ link, box, angle }) {
    const [from, to] = [this.parties[link.from].name, this.parties[link.to].name];
    const text = link.condition === 'cut' ? `Cut between ${from} and ${to}` : `Cut from ${from} to ${to}`;
    const sign = link.condition === 'cut' ? 'M-5-5 5 5M-5 5 5-5' : 'M-8 0H3M-1-4 3 0-1 4M7-6V6';
    return sketch('span', { key: `cut ${link.from} ${link.to}`, class: 'cut-mark', 'data-cut': link.from + ' ' + link.to,
      style: placed(box), role: 'img', 'aria-label': text, title: text },
    [sketch('svg', { viewBox: '-12 -12 24 24', 'aria-hidden': 'true' },
      [sketch('path', { d: sign, transform: `rotate(${link.condition === 'cut' ? 0 : Math.round(angle * 180 / Math.PI)})` })])]);
  }

  /**
   * @param {!Array<!PartyState>} states
   * @param {!ClusterTraffic} traffic
   * @param {function(string, number): boolean} isChosen
   * @return {!Array<!Sketch>} from the back to the front
   */
  picture(states, traffic, isChosen) {
    const { frames, walls } = this.layout;
    return [
      ...frames.map((frame, i) => sketch('div', { key: 'frame ' + i, class: 'frame', style: placed(frame.box) })),
      this.links(traffic),
      ...frames.map((frame, i) => sketch('span', { key: 'title ' + i, class: 'frame-title', style: placed(frame.title) }, frame.name)),
      ...walls.map((wall, i) => sketch('div', { key: 'wall ' + i, class: 'wall', style: placed(wall) })),
      ...traffic.cuts.map(cut => this.cut(cut)),
      ...states.map(state => this.party(state, isChosen('party', state.party))),
      ...traffic.tags.map(tag => sketch('span', { key: 'tag ' + tag.party, class: 'card-tag', style: placed(tag.box) }, tag.text)),
      ...traffic.messages.slice().sort((a, b) => a.flight.row - b.flight.row)
        .map(mark => this.message(mark, isChosen('message', mark.flight.row)))];
  }
}
