// Where the parties stand. Each side of a partition is a column, with its nodes above its clients.
// The layout depends only on the parties, the sides and the room.
import { boxAt, gap } from './cluster-geometry.js';

/** @type {!Array<!CardSize>} The largest that fits is taken. The style sheet knows them by name. */
const SIZES = [
  { name: 'large', width: 168, height: 122, apart: 40, clientWidth: 148, clientHeight: 52, most: 9 },
  { name: 'medium', width: 128, height: 88, apart: 34, clientWidth: 124, clientHeight: 46, most: 9 },
  { name: 'little', width: 92, height: 60, apart: 28, clientWidth: 96, clientHeight: 40, most: 16 },
  { name: 'tiny', width: 44, height: 32, apart: 4, clientWidth: 72, clientHeight: 32, most: Infinity }
];
/** For three or four columns on a phone. */
const SLIM = [78, 64].map(width => /** @type {!CardSize} */ (Object.assign({}, SIZES[2], { width, apart: 24 })));
const MARGIN = 12;
const TITLE = 24;
const WALL = 12;
const LEAST_CLIENT_WIDTH = 64;
/**
 * A ring hides no link behind a node, so it is preferred to a grid with gaps up to this many times
 * as wide.
 */
const RING_BONUS = 4;
/**
 * Raises the two outer nodes of five, whose links to the lower two would be too short for a
 * message.
 */
const SHOULDERS = 1.6;

/**
 * @param {number} count
 * @param {number} turn in steps between neighbours
 * @return {!Array<!Point>}
 */
function ring(count, turn) {
  return Array.from({ length: count }, (unused, i) => {
    const angle = 2 * Math.PI * (i - turn) / count;
    return { x: Math.sin(angle), y: (1 - Math.cos(angle)) ** (count === 5 && turn === 0 ? SHOULDERS : 1) };
  });
}

/**
 * @param {number} count
 * @param {number} columns
 * @return {!Array<!Point>} with the last row in the middle
 */
function grid(count, columns) {
  return Array.from({ length: count }, (unused, i) => {
    const y = Math.floor(i / columns);
    return { x: i % columns - Math.min(columns, count - y * columns) / 2, y };
  });
}

/**
 * @param {number} count at least six
 * @return {!Array<!Point>} a flat ring: a row above, a row below, and one node at each end
 */
function oval(count) {
  const row = (/** number */ length, /** number */ y) =>
    Array.from({ length }, (unused, i) => ({ x: y * ((length - 1) / 2 - i), y }));
  const below = Math.ceil(count / 2) - 1;
  const end = below / 2 - 0.2;
  return [...row(count - 2 - below, -1), { x: end, y: 0 }, ...row(below, 1), { x: -end, y: 0 }];
}

/**
 * @param {number} count
 * @return {!Array<!Array<!Point>>} the shapes with a free middle
 */
function ringsOf(count) {
  if (count === 2 || count > 12) {
    return count === 2 ? [grid(2, 2)] : [];
  }
  return [ring(count, count === 4 ? 0.5 : 0), count >= 6 ? oval(count) : ring(count, 0.5)];
}

/**
 * @param {!Array<number>} values
 * @param {number} middle
 * @param {number} length
 * @return {!Array<number>} the values, moved and scaled to fill the length
 */
function stretched(values, middle, length) {
  const least = Math.min(...values);
  const range = Math.max(...values) - least;
  return values.map(value => (range < 1e-6 ? middle : middle + ((value - least) / range - 0.5) * Math.max(0, length)));
}

/**
 * @param {number} count
 * @param {!Box} room
 * @param {!CardSize} size
 * @return {?Array<!Box>} the nodes as a ring or a grid; null if they do not fit
 */
function arrange(count, room, size) {
  const columns = Math.floor((room.width + size.apart) / (size.width + size.apart));
  if (columns < 1 || room.height < size.height) {
    return null;
  }
  const rings = ringsOf(count);
  const grids = [columns, columns - 1, columns - 2].filter(one => one > 0).map(one => grid(count, one));
  let best = null;
  let bestScore = 0;
  [...rings, ...grids].forEach((shape, place) => {
    const xs = stretched(shape.map(one => one.x), room.x, Math.min(room.width - size.width, 260 + 75 * count));
    const free = room.height - size.height;
    const isRow = shape.every(one => one.y === shape[0].y);
    const ys = stretched(shape.map(one => one.y), room.y - (isRow ? free / 4 : 0), free);
    const boxes = xs.map((x, i) => boxAt({ x, y: ys[i] }, size.width, size.height));
    const least = Math.min(...boxes.map((box, i) => Math.min(...boxes.slice(0, i).map(other => gap(box, other)))));
    const score = Math.min(least, 150) * (place < rings.length && (count > 2 || least > 70) ? RING_BONUS : 1);
    if (least >= size.apart && score > bestScore + 1) {
      [best, bestScore] = [boxes, score];
    }
  });
  return best;
}

/**
 * Divides a box into columns. Each gets its least width, and a share of the rest.
 *
 * @param {!Box} room
 * @param {!Array<{least: number, weight: number}>} needs
 * @param {number} apart
 * @return {?Array<!Box>} null if they do not fit
 */
function columnsOf(room, needs, apart) {
  const spare = needs.reduce((rest, need) => rest - need.least - apart, room.width + apart);
  const weight = needs.reduce((sum, need) => sum + need.weight, 0);
  let left = room.x - room.width / 2;
  return spare < 0 ? null : needs.map(need => {
    const width = need.least + spare * need.weight / weight;
    left += width + apart;
    return boxAt({ x: left - apart - width / 2, y: room.y }, width, room.height);
  });
}

/** One attempt to place all parties with cards of one size. */
class Placement {
  /**
   * @param {!LayoutRequest} request
   * @param {!CardSize} size
   * @param {number} height
   * @param {boolean} framed whether shards or regions get frames
   */
  constructor(request, size, height, framed) {
    this.request = request;
    this.size = size;
    this.framed = framed;
    // A single node needs room only for the names of its messages, which small clusters can afford.
    this.bias = request.nodes.length <= 4 && request.width > 500 ? 0.4 : 0.75;
    this.rowHeight = size.clientHeight + MARGIN * 2;
    /** @type {!ClusterLayout} */
    this.layout = { width: request.width, height, size, sides: request.sides, cards: new Map(), walls: [], frames: [] };
  }

  /** @return {boolean} whether all fit */
  placeAll() {
    const { request: { sides, clients, width }, layout, size } = this;
    const whole = boxAt({ x: width / 2, y: 0 }, width - 2 * MARGIN, 0);
    const apart = Math.max(size.apart, 2 * MARGIN) + WALL * (width < 500 ? 0 : 3);
    const columns = columnsOf(whole, sides.map(side => this.need(side)), apart);
    if (columns === null) {
      return false;
    }
    // Clients that reach several sides stand below the end of the line, and their links go around
    // it.
    const neutral = clients.filter(client => !sides.some(side => side.clients.includes(client)));
    const walls = columns.slice(1).map(column => column.x - (column.width + apart) / 2);
    const way = size.clientHeight;
    const end = layout.height - (neutral.length > 0 ? this.placeClients(neutral, whole, layout.height) + way - MARGIN : 0);
    const used = Math.max(...sides.map((side, i) => this.placeClients(side.clients, columns[i], end)));
    const bottom = end - (used > 0 ? used + way : MARGIN);
    const top = 2 * MARGIN;
    layout.walls = walls.map(x => boxAt({ x, y: end / 2 }, WALL, end));
    return sides.every((side, i) =>
      this.placeNodes(side.nodes, boxAt({ x: columns[i].x, y: (top + bottom) / 2 }, columns[i].width, bottom - top)));
  }

  /**
   * @param {!Array<number>} nodes
   * @return {!Array<{name: string, nodes: !Array<number>}>} by shard or region; one without a name
   *     if not framed
   */
  groupsOf(nodes) {
    const names = nodes.map(node => (this.framed ? this.request.groups[node] : ''));
    return Array.from(new Set(names), name => ({ name, nodes: nodes.filter((node, i) => names[i] === name) }));
  }

  /**
   * @param {!Side} side
   * @return {{least: number, weight: number}}
   */
  need(side) {
    const each = this.size.width + (this.framed ? 3 * MARGIN : 0);
    return { least: Math.max(LEAST_CLIENT_WIDTH, this.groupsOf(side.nodes).length * each - (this.framed ? MARGIN : 0)),
      weight: Math.max(side.nodes.length, side.clients.length) - this.bias };
  }

  /**
   * @param {!Array<number>} clients
   * @param {!Box} column
   * @param {number} bottom
   * @return {number} the height of their rows
   */
  placeClients(clients, column, bottom) {
    const room = column.width + MARGIN;
    const rows = Math.ceil(clients.length / Math.max(1, Math.floor(room / (LEAST_CLIENT_WIDTH + MARGIN))));
    const perRow = Math.ceil(clients.length / rows);
    const step = Math.min(room / perRow, 2 * this.size.clientWidth);
    grid(clients.length, perRow).forEach((cell, i) => {
      const centre = { x: column.x + (cell.x + 0.5) * step, y: bottom - (rows - cell.y - 0.5) * this.rowHeight };
      this.layout.cards.set(clients[i], boxAt(centre, Math.min(this.size.clientWidth, step - MARGIN), this.size.clientHeight));
    });
    return rows * this.rowHeight;
  }

  /**
   * @param {!Array<number>} nodes
   * @param {!Box} room
   * @return {boolean} whether they fit
   */
  placeNodes(nodes, room) {
    const groups = this.groupsOf(nodes);
    const columns = columnsOf(room, groups.map(group => this.need({ nodes: group.nodes, clients: [] })), MARGIN);
    return columns !== null && groups.every((group, i) => {
      const { x, y, width, height } = columns[i];
      const inner = this.framed ? boxAt({ x, y: y + TITLE / 2 }, width - 2 * MARGIN, height - TITLE) : columns[i];
      const boxes = arrange(group.nodes.length, inner, this.size);
      (boxes || []).forEach((box, place) => this.layout.cards.set(group.nodes[place], box));
      if (group.name !== '') {
        this.layout.frames.push({ name: group.name, box: boxAt({ x, y: y - MARGIN / 2 }, width, height + 3 * MARGIN),
          title: boxAt({ x, y: TITLE / 2 + 2 }, Math.min(width, 16 + 12 * group.name.length), TITLE) });
      }
      return boxes !== null;
    });
  }
}

/**
 * @param {!LayoutRequest} request
 * @param {!Array<!CardSize>} sizes
 * @param {number} mostHeight
 * @param {boolean} framed
 * @return {?ClusterLayout} the lowest, with the largest cards that fit into it
 */
function lowest(request, sizes, mostHeight, framed) {
  for (let height = request.height; height <= mostHeight; height += Math.round(mostHeight / 20)) {
    const found = sizes.map(size => new Placement(request, size, height, framed)).find(one => one.placeAll());
    if (found) {
      return found.layout;
    }
  }
  return null;
}

/**
 * If the parties do not fit, the picture gets smaller cards, then more height, then loses its
 * frames, and at last the lines between the sides.
 *
 * @param {!LayoutRequest} request
 * @return {!ClusterLayout}
 */
export function clusterLayout(request) {
  const { nodes, clients, groups } = request;
  const suitable = SIZES.filter(size => nodes.length <= size.most && size.width < request.width / 2.5);
  const sizes = suitable.length > 1 ? suitable.slice(0, -1) : SIZES.slice(-1);
  const joined = /** @type {!LayoutRequest} */ (Object.assign({}, request, { sides: [{ nodes, clients }] }));
  for (let most = 1.6 * request.height; ; most *= 2) {
    for (const tried of [request, joined]) {
      for (const framed of groups.some(Boolean) ? [true, false] : [false]) {
        const found = lowest(tried, sizes, most, framed)
          || lowest(tried, SLIM.filter(size => nodes.length <= size.most), most, framed);
        if (found) {
          return found;
        }
      }
    }
  }
}
