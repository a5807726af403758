// The way of each link: past all other parties, and across a partition's line only if that line
// cuts it.
import { between, boxAt, contains, curve, distance, grown, lengthOf, part, spotAt, touches } from './cluster-geometry.js';

const CLEARANCE = 8;
const ROUNDING = 12;
const BENDS = [40, 80, 120, 160, 200, 250, 300].flatMap(bend => [bend, -bend]);

/**
 * @param {!Point} a
 * @param {!Point} b
 * @param {number} bend
 * @return {!Route}
 */
function arc(a, b, bend) {
  const middle = between(a, b, 0.5);
  const share = bend / distance(a, b);
  return curve(a, { x: middle.x - (b.y - a.y) * share, y: middle.y + (b.x - a.x) * share }, b, 20);
}

/**
 * Dijkstra's algorithm on the visibility graph of the corners.
 *
 * @param {!Point} a
 * @param {!Point} b
 * @param {!Array<!Point>} corners
 * @param {function(!Route): boolean} isFree
 * @return {?Route}
 */
function shortest(a, b, corners, isFree) {
  const open = [a, b, ...corners].map(point => ({ point, length: point === a ? 0 : Infinity, route: [point] }));
  while (open[0].length < Infinity && open[0].point !== b) {
    const nearest = open.shift();
    open.forEach(next => {
      const length = nearest.length + distance(nearest.point, next.point);
      if (length < next.length && isFree([nearest.point, next.point])) {
        next.length = length;
        next.route = [...nearest.route, next.point];
      }
    });
    open.sort((one, other) => one.length - other.length || 0);
  }
  return open[0].length < Infinity ? open[0].route : null;
}

/**
 * @param {!Route} route
 * @return {!Route}
 */
function rounded(route) {
  return route.flatMap((point, i) => {
    if (i === 0 || i === route.length - 1) {
      return [point];
    }
    const [from, to] = [route[i - 1], route[i + 1]]
      .map(other => between(point, other, Math.min(0.5, ROUNDING / distance(point, other))));
    return curve(from, point, to, 4);
  });
}

/**
 * @param {!Route} route
 * @param {!Box} box
 * @return {number} how far the route runs before it leaves the box in which it begins
 */
function exit(route, box) {
  let along = 0;
  while (contains(box, spotAt(route, along))) {
    along += 2;
  }
  return along;
}

export class ClusterRoutes {
  /** @param {!ClusterLayout} layout */
  constructor(layout) {
    this.layout = layout;
    this.room = boxAt({ x: layout.width / 2, y: layout.height / 2 }, layout.width, layout.height);
    this.known = new Map();
  }

  /**
   * @param {number} a
   * @param {number} b
   * @return {boolean} whether they are on different sides of a line
   */
  areApart(a, b) {
    const [one, other] = [a, b]
      .map(party => this.layout.sides.findIndex(side => side.nodes.includes(party) || side.clients.includes(party)));
    return one >= 0 && other >= 0 && one !== other;
  }

  /**
   * @param {number} from
   * @param {number} to
   * @return {!Route} from the edge of one card to the edge of the other
   */
  route(from, to) {
    const key = from + ' ' + to;
    if (!this.known.has(key)) {
      this.known.set(key, from > to ? this.route(to, from).slice().reverse() : this.find(from, to));
    }
    return this.known.get(key);
  }

  /**
   * @param {number} from
   * @param {number} to
   * @return {!Route}
   */
  find(from, to) {
    const { cards, walls, size } = this.layout;
    const [a, b] = [cards.get(from), cards.get(to)];
    const solid = this.areApart(from, to) ? [] : walls;
    const others = size.name === 'tiny' ? [] : Array.from(cards.values()).filter(card => card !== a && card !== b);
    const route = this.around(a, b, [...others, ...solid]) || this.around(a, b, solid) || [a, b];
    return part(route, exit(route, a), lengthOf(route) - exit(route.slice().reverse(), b));
  }

  /**
   * @param {!Point} a
   * @param {!Point} b
   * @param {!Array<!Box>} boxes
   * @return {?Route} straight, or else the flattest arc, or else around corners
   */
  around(a, b, boxes) {
    const obstacles = boxes.map(box => grown(box, CLEARANCE));
    const isFree = (/** !Route */ route) =>
      route.every(point => contains(this.room, point)) && !obstacles.some(box => touches(route, box));
    if (isFree([a, b])) {
      return [a, b];
    }
    const bend = BENDS.find(one => isFree(arc(a, b, one)));
    if (bend !== undefined) {
      return arc(a, b, bend);
    }
    const corners = obstacles.flatMap(box => [-1, 1].flatMap(x => [-1, 1]
      .map(y => ({ x: box.x + x * (box.width / 2 + 3), y: box.y + y * (box.height / 2 + 3) }))));
    const route = shortest(a, b, corners, isFree);
    return route && rounded(route);
  }
}
