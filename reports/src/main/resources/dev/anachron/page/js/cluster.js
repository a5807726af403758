// The cluster at the playhead. This view reads the state (cluster-parties, cluster-network), places
// it (cluster-layout, cluster-routes, cluster-marks) and paints it (cluster-paint,
// cluster-elements).
import { clusterLayout } from './cluster-layout.js';
import { ClusterMarks } from './cluster-marks.js';
import { ClusterNetwork, clusterFlights, messageLabel } from './cluster-network.js';
import { ClusterPainter } from './cluster-paint.js';
import { ClusterParties } from './cluster-parties.js';
import { Access } from './codes.js';
import { patch, sketch } from './elements.js';
import { Film, momentText } from './film.js';
import { inspect } from './inspector.js';
import { interiorOf } from './interior.js';
import { Stage } from './stage.js';
import { typeScale } from './strip.js';

const MOST_CLIENTS = 8;
const MOST_MESSAGES = 48;
/** A lost message stays in sight for this share of the time that the views show, within limits. */
const LINGER = { share: 0.012, leastNanos: 4e6, mostNanos: 30e6 };
/** The height of the bars above and below the picture. */
const BARS = 190;
const CAPTION = 34;
/** A large cluster scrolls before it gets smaller than this. */
const LEAST_SCALE = 0.45;
/** A smaller room gets a picture of this size, scaled down. */
const LEAST = { width: 340, height: 390 };

/**
 * The picture's size in its own pixels, and how many of the screen's each of them takes.
 *
 * @param {number} boxWidth
 * @param {number} nodes
 * @return {{width: number, height: number, scale: number}}
 */
function roomIn(boxWidth, nodes) {
  const free = document.documentElement.clientHeight - BARS;
  const narrow = boxWidth < 600;
  const scale = narrow || typeScale() === 1 ? 1 : Math.max(1.15, Math.min(boxWidth / 840, free / 540));
  const wanted = narrow ? (nodes <= 2 ? 300 : 370) : nodes <= 2 ? 360 : nodes <= 4 ? 470 : 560;
  return { width: Math.max(240, Math.floor(boxWidth / scale)), scale,
    height: Math.round(Math.max(300, Math.min(wanted, free / scale))) };
}

/**
 * @param {!HTMLElement} box one whose size does not depend on the picture
 * @return {{width: number, height: number, scale: number}}
 */
function roomToFit({ clientWidth, clientHeight }) {
  const scale = Math.min(Math.max(1, Math.min(clientWidth / 760, clientHeight / 500)), clientWidth / LEAST.width, clientHeight / LEAST.height);
  return { width: Math.floor(clientWidth / scale), height: Math.min(560, Math.floor(clientHeight / scale) - CAPTION), scale };
}

class ClusterView {
  /**
   * @param {!HTMLElement} box
   * @param {!Film} film
   * @param {!Stage} stage
   */
  constructor(box, film, stage) {
    const numbers = Array.from(film.parties.keys());
    this.box = box;
    this.film = film;
    this.stage = stage;
    this.nodes = numbers.filter(party => !film.parties[party].client);
    this.clients = numbers.filter(party => film.parties[party].client);
    this.parties = new ClusterParties(film);
    /** @type {?{key: string, marks: !ClusterMarks}} */
    this.placed = null;
    // A view of another film takes over the elements, so the focus stays and the parties glide to
    // their new places.
    this.figure = /** @type {!HTMLElement} */ (box.querySelector('.cluster') || box.appendChild(document.createElement('figure')));
    this.figure.className = 'cluster';
    box.parentElement.querySelectorAll('.marks [data-of]').forEach(legend => {
      legend.hidden = (legend.dataset.of === 'logs' ? interiorOf(film).logs.size : film.reigns.length) === 0;
    });
  }

  /** @param {!Element} target */
  choose(target) {
    const film = this.film;
    const party = target.closest('[data-party]');
    const message = target.closest('[data-message]');
    const selection = party ? { kind: 'party', film, id: film.parties.findIndex(one => one.name === party.dataset.party) }
      : message && { kind: 'message', film, id: Number(message.dataset.message) };
    this.stage.go(this.stage.at, { film, selection });
  }

  /**
   * @param {string} kind
   * @param {number} id
   * @return {boolean}
   */
  isChosen(kind, id) {
    const selection = this.stage.selection;
    return selection !== null && selection.film === this.film && selection.kind === kind && selection.id === id;
  }

  /**
   * @return {{messages: !Set<number>, parties: !Set<number>, key: string}} what the story's step is
   *     about, if one is shown
   */
  subject() {
    const { film, stage: { cast, at } } = this;
    if (cast === null || cast.film !== film) {
      return { messages: new Set(), parties: new Set(), key: '' };
    }
    const rows = film.story.map(sentence => film.rowOf.get(sentence.operation)).filter(row => row !== undefined);
    const own = film.rowOf.get(film.story[cast.step].operation);
    const row = own ?? rows.filter(one => film.operations.kind[one] === Access.READ).pop() ?? rows.pop();
    return { messages: at > film.story[cast.step].atNanos ? new Set() : cast.messages, parties: cast.parties,
      key: row === undefined ? '' : film.word(film.operations.key[row]) };
  }

  /**
   * @param {!Set<number>} told
   * @return {!Array<number>} the first clients; those of the story's step take the last places
   */
  shownClients(told) {
    const further = this.clients.slice(MOST_CLIENTS).filter(client => told.has(client));
    return this.clients.slice(0, MOST_CLIENTS).reverse()
      .map(client => (told.has(client) ? client : further.pop() ?? client)).reverse();
  }

  /**
   * The layout, which is made again only when the room or the network has changed.
   *
   * @param {{width: number, height: number}} room
   * @param {!Array<number>} clients
   * @param {!Array<!FilmGrip>} grips
   * @return {!ClusterMarks}
   */
  place({ width, height }, clients, grips) {
    const key = [width, height, clients, grips.map(grip => grip.fault), this.stage.plain === null].join('|');
    if (this.placed === null || this.placed.key !== key) {
      const { nodes, film: { parties } } = this;
      const network = new ClusterNetwork(grips);
      const sharded = parties.some(party => party.shard);
      const groups = parties.map(party => sharded ? party.shard : party.region);
      const sides = network.sides(nodes, clients);
      // In a lesson, nodes always stand where its first partition needs them.
      const parted = this.stage.plain && sides.length === 1 && this.film.faults
        .map(fault => new ClusterNetwork(interiorOf(this.film).gripsAt(fault.atNanos)).sides(nodes, clients)).find(all => all.length > 1);
      const layout = clusterLayout({ nodes, clients, groups, width, height, sides: parted || sides });
      Object.assign(layout, parted ? { sides, walls: [] } : {});
      this.placed = { key, marks: new ClusterMarks(layout, network) };
    }
    return this.placed.marks;
  }

  /**
   * @param {!Set<number>} told
   * @param {!ClusterLayout} layout
   * @return {!Array<!Flight>} those between the parties that are shown, the most important first
   */
  flights(told, layout) {
    const { span, at } = this.stage;
    const linger = Math.max(LINGER.leastNanos, Math.min((span[1] - span[0]) * LINGER.share, LINGER.mostNanos));
    const rank = (/** !Flight */ flight) => (flight.told ? 0 : flight.phase === 'lost' ? 2 : 1);
    return clusterFlights(this.film, at, linger, told)
      .map(flight => ({ ...flight, name: messageLabel(this.film, flight.row, this.stage.plain) }))
      .filter(flight => flight.name !== '' && flight.from !== flight.to && layout.cards.has(flight.from) && layout.cards.has(flight.to))
      .sort((a, b) => rank(a) - rank(b) || a.row - b.row);
  }

  /**
   * @param {!Array<!FilmGrip>} grips
   * @param {number} messages
   * @return {!Sketch} the network's faults, and what is left out
   */
  caption(grips, messages) {
    const faults = this.stage.plain ? '' : grips.map(grip => this.film.faults[grip.fault].what).join('; ');
    const omitted = this.film.windowAt(this.stage.at) === null ? 'This moment was not recorded' : [
      this.clients.length > MOST_CLIENTS && `${MOST_CLIENTS} of ${this.clients.length} clients`,
      messages > MOST_MESSAGES && `${MOST_MESSAGES} of ${messages} messages`].filter(Boolean).join(', ');
    return sketch('figcaption', {},
      [sketch('span', { class: 'broken', title: faults }, faults), sketch('span', { class: 'omitted' }, omitted)]);
  }

  /** @return {void} */
  draw() {
    const { film, stage: { at } } = this;
    const fitted = this.box.classList.contains('fitted');
    if (fitted && this.box.clientWidth * this.box.clientHeight === 0) {
      return;
    }
    const room = fitted ? roomToFit(this.box) : roomIn(this.box.clientWidth, this.nodes.length);
    const subject = this.subject();
    const clients = this.shownClients(subject.parties);
    const grips = interiorOf(film).gripsAt(at);
    const marks = this.place(room, clients, grips);
    const layout = marks.layout;
    const painter = new ClusterPainter(film.parties, layout);
    const states = [...this.nodes, ...clients].map(party => this.parties.state(party, at, subject.key, this.stage.plain));
    const flights = this.flights(subject.messages, layout);
    const traffic = marks.traffic(flights.slice(0, MOST_MESSAGES), painter.tags(states), one => painter.labelWidth(one));
    this.figure.setAttribute('aria-label', 'The cluster at ' + momentText(at));
    this.figure.classList.toggle('tall', layout.height > room.height);
    this.figure.style.zoom = fitted ? Math.max(Math.min(room.scale, LEAST_SCALE), Math.min(room.scale, this.box.clientHeight / (layout.height + CAPTION))) : room.scale;
    this.figure.style.width = fitted ? room.width + 'px' : '';
    this.figure.onclick = event => this.choose(/** @type {!Element} */ (event.target));
    patch(this.figure, [
      this.caption(grips, flights.length),
      sketch('div', { key: 'field', class: 'field ' + layout.size.name, style: `height:${layout.height}px` },
        painter.picture(states, traffic, (kind, id) => this.isChosen(kind, id))),
      fitted || this.stage.film !== film ? null : inspect(this.stage)].filter(Boolean));
  }
}

/**
 * @param {!HTMLElement} box
 * @param {!Film} film
 * @param {!Stage} stage
 * @return {{draw: function()}}
 */
export function clusterView(box, film, stage) {
  const view = new ClusterView(box, film, stage);
  return { draw: () => view.draw() };
}
