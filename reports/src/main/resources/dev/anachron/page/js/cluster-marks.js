// What lies between the parties: links, the marks of cuts, messages, and their names where they
// hide nothing.
import { boxAt, contains, distance, gap, grown, lengthOf, part, spotAt, touches } from './cluster-geometry.js';
import { ClusterNetwork } from './cluster-network.js';
import { ClusterRoutes } from './cluster-routes.js';

/**
 * Healthy links without a message are drawn only up to this many nodes; more would be a net that
 * says nothing.
 */
const LINKED_NODES = 5;
const CUT_SIZES = [26, 18];
/** The mark of a cut keeps this far from cards if it can, since it would displace their tags. */
const TAG_ROOM = 32;
const DOT = 24;
const LABEL_HEIGHT = 24;
const MOST_LABELS = 12;

/**
 * @param {!Route} route
 * @param {number} along
 * @param {number} step
 * @return {!Array<!Spot>} places on a route that keep clear of its ends, the nearest to the given
 *     one first
 */
function spotsNear(route, along, step) {
  const length = lengthOf(route);
  const end = Math.min(DOT * 0.75, length / 2);
  const first = Math.max(end, Math.min(along, length - end));
  const distances = [first];
  for (let off = step; off < length; off += step) {
    distances.push(...[first - off, first + off].filter(one => one >= end && one <= length - end));
  }
  return distances.map(one => spotAt(route, one));
}

/**
 * @param {!Spot} spot
 * @param {number} by
 * @return {!Spot} to the right of its route
 */
function aside({ x, y, angle, along, next }, by) {
  return { x: x - by * Math.sin(angle), y: y + by * Math.cos(angle), angle, along, next };
}

export class ClusterMarks {
  /**
   * @param {!ClusterLayout} layout
   * @param {!ClusterNetwork} network
   */
  constructor(layout, network) {
    this.layout = layout;
    this.network = network;
    this.routes = new ClusterRoutes(layout);
    this.cards = Array.from(layout.cards.values());
    this.titles = layout.frames.map(frame => frame.title);
    this.nodes = layout.sides.flatMap(side => side.nodes);
    const all = layout.size.name === 'tiny' ? [] : this.allLinks();
    /** @type {!Array<!ClusterLink>} */
    this.lasting = all.filter(link => this.isLasting(link));
    /** @type {!Array<!CutMark>} */
    this.cuts = [];
    all.filter(link => network.isCut(link.from, link.to)).forEach(link => this.markCut(link, all));
  }

  /**
   * @param {number} a
   * @param {number} b
   * @return {!ClusterLink} in the direction that is cut, if only one is
   */
  link(a, b) {
    const [from, to] = this.network.isCut(b, a) && !this.network.isCut(a, b) ? [b, a] : [a, b];
    return { from, to, condition: this.network.condition(a, b), route: this.routes.route(from, to) };
  }

  /** @return {!Array<!ClusterLink>} all but those that are drawn as a partition's line */
  allLinks() {
    return this.nodes.flatMap(node => Array.from(this.layout.cards.keys())
      .filter(other => (other > node || !this.nodes.includes(other)) && !this.routes.areApart(node, other))
      .map(other => this.link(node, other)));
  }

  /**
   * @param {!ClusterLink} link
   * @return {boolean} whether it is drawn even without a message
   */
  isLasting(link) {
    const ends = [link.from, link.to];
    const framed = this.layout.frames.some(frame => ends.every(end => contains(frame.box, this.layout.cards.get(end))));
    return this.network.isCut(link.from, link.to)
      || (ends.every(end => this.nodes.includes(end)) && (framed || this.nodes.length <= LINKED_NODES));
  }

  /**
   * Marks a cut where no other link passes, or at least no working one. Without such a place its
   * dashes must do.
   *
   * @param {!ClusterLink} link
   * @param {!Array<!ClusterLink>} all
   */
  markCut(link, all) {
    const others = all.filter(other => other !== link);
    const working = others.filter(other => other.condition !== 'cut');
    const taken = [...this.cards, ...this.titles, ...this.layout.walls, ...this.cuts.map(cut => cut.box)];
    const isAtCard = (/** !Spot */ spot) => Number(this.cards.some(card => contains(grown(card, TAG_ROOM), spot)));
    const spots = spotsNear(link.route, lengthOf(link.route) / 2, 6).sort((a, b) => isAtCard(a) - isAtCard(b));
    for (const avoided of [others, working, working.filter(other => this.lasting.includes(other))]) {
      for (const size of CUT_SIZES) {
        const spot = spots.find(one => {
          const box = boxAt(one, size + 4, size + 4);
          return contains(grown(this.routes.room, -size / 2), one) && taken.every(other => gap(box, other) >= 0)
            && !avoided.some(other => touches(other.route, box));
        });
        if (spot) {
          this.cuts.push({ link, box: boxAt(spot, size, size), angle: spot.angle });
          return;
        }
      }
    }
  }

  /**
   * @param {!Flight} flight
   * @param {!Route} route
   * @return {number} how far a message gets on a link that is cut; otherwise Infinity
   */
  reach(flight, route) {
    if (!this.network.isCut(flight.from, flight.to)) {
      return Infinity;
    }
    const own = this.cuts.filter(cut => [cut.link.from, cut.link.to].every(end => end === flight.from || end === flight.to));
    const stops = (this.routes.areApart(flight.from, flight.to) ? this.layout.walls : own.map(cut => cut.box))
      .map(box => grown(box, DOT / 2 + 4));
    const stop = spotsNear(route, 0, 4).find(spot => stops.some(box => contains(box, spot)));
    return stop ? stop.along : lengthOf(route) / 2;
  }

  /**
   * Messages that would cover each other stand in line, so that each can be clicked.
   *
   * @param {!Flight} flight
   * @param {!Array<!MessageMark>} placed
   * @param {!Array<!CardTag>} tags
   * @return {!MessageMark}
   */
  placeMessage(flight, placed, tags) {
    const route = this.routes.route(flight.from, flight.to);
    const length = lengthOf(route);
    const lost = flight.phase === 'lost';
    // A message that left before the cut still arrives.
    const reach = lost ? this.reach(flight, route) : Infinity;
    const along = reach < Infinity ? reach : flight.share * length;
    const spots = spotsNear(route, along, 6);
    const isFree = (/** !Spot */ one) => one.along <= reach && placed.every(other => distance(one, other.spot) >= DOT)
      && tags.every(tag => gap(tag.box, boxAt(one, DOT, DOT)) >= 0);
    const lanes = length < 4 * DOT ? [1, -1] : [];
    const spot = spots.find(isFree) || lanes.map(lane => aside(spots[0], lane * (DOT + 1))).find(isFree) || spots[0];
    return { flight, spot, way: part(route, 0, lost ? spot.along : length), label: null };
  }

  /**
   * @param {!MessageMark} message
   * @param {number} width
   * @param {!Array<!Box>} taken
   * @return {?Box} beside the message, or for one of the story anywhere beside its arrow
   */
  placeLabel(message, width, taken) {
    const [x, y] = [(width + DOT) / 2 + 2, (LABEL_HEIGHT + DOT) / 2 + 2];
    const shifts = [[0, -y], [0, y], [x, 0], [-x, 0],
      ...[x - DOT, DOT - x, x, -x].flatMap(across => [[across, -y], [across, y]])];
    const room = boxAt(this.routes.room, this.layout.width - width, this.layout.height - LABEL_HEIGHT);
    const inside = (/** number */ across) => Math.max(width / 2 + 1, Math.min(across, this.layout.width - width / 2 - 1));
    return (message.flight.told ? spotsNear(message.way, message.spot.along, 12) : [message.spot])
      .flatMap(spot => shifts.map(shift => boxAt({ x: inside(spot.x + shift[0]), y: spot.y + shift[1] }, width, LABEL_HEIGHT)))
      .find(box => contains(room, box) && taken.every(other => gap(box, other) >= 1)) || null;
  }

  /**
   * @param {!Array<!Flight>} flights the most important first
   * @param {!Array<!CardTag>} wantedTags
   * @param {function(!Flight): number} labelWidth
   * @return {!ClusterTraffic}
   */
  traffic(flights, wantedTags, labelWidth) {
    const messages = [];
    const used = new Map();
    flights.forEach(flight => {
      const ends = [flight.from, flight.to].sort((a, b) => a - b);
      messages.push(this.placeMessage(flight, messages, wantedTags));
      if (!this.network.isCut(flight.from, flight.to)
          && !this.lasting.some(link => ends.includes(link.from) && ends.includes(link.to))) {
        used.set(ends.join(' '), this.link(ends[0], ends[1]));
      }
    });
    const passing = Array.from(used.values());
    const cuts = this.cuts.filter(cut => !passing.some(link => touches(link.route, grown(cut.box, 1))));
    const tags = wantedTags.filter(tag => cuts.every(cut => gap(cut.box, tag.box) >= 0));
    const taken = [...this.cards.map(card => grown(card, 7)), ...this.titles, ...tags.map(tag => tag.box), ...this.layout.walls,
      ...cuts.map(cut => cut.box), ...messages.map(message => boxAt(message.spot, DOT, DOT))];
    messages.slice(0, MOST_LABELS).forEach(message => {
      message.label = this.placeLabel(message, labelWidth(message.flight), taken);
      if (message.label !== null) {
        taken.push(message.label);
      }
    });
    return { links: [...this.lasting, ...passing], cuts, tags, messages };
  }
}
