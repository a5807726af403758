// Points, boxes and routes of the cluster's picture. A box is given by its centre; a route is a
// list of points.

/**
 * @param {!Point} a
 * @param {!Point} b
 * @return {number}
 */
export function distance(a, b) {
  return Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2);
}

/**
 * @param {!Point} a
 * @param {!Point} b
 * @param {number} share
 * @return {!Point}
 */
export function between(a, b, share) {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

/**
 * @param {!Point} centre
 * @param {number} width
 * @param {number} height
 * @return {!Box}
 */
export function boxAt(centre, width, height) {
  return { x: centre.x, y: centre.y, width, height };
}

/**
 * @param {!Box} box
 * @param {number} margin
 * @return {!Box}
 */
export function grown(box, margin) {
  return boxAt(box, box.width + 2 * margin, box.height + 2 * margin);
}

/**
 * @param {!Box} a
 * @param {!Box} b
 * @return {number} negative if they overlap
 */
export function gap(a, b) {
  return Math.max(Math.abs(a.x - b.x) - (a.width + b.width) / 2, Math.abs(a.y - b.y) - (a.height + b.height) / 2);
}

/**
 * @param {!Box} box
 * @param {!Point} point
 * @return {boolean}
 */
export function contains(box, point) {
  return Math.abs(point.x - box.x) < box.width / 2 && Math.abs(point.y - box.y) < box.height / 2;
}

/**
 * Whether a straight line enters a box, by the separating axis theorem.
 *
 * @param {!Point} a
 * @param {!Point} b
 * @param {!Box} box
 * @return {boolean}
 */
function enters(a, b, box) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const [x, y] = [a.x + b.x - 2 * box.x, a.y + b.y - 2 * box.y];
  return Math.abs(x) < box.width + Math.abs(dx) && Math.abs(y) < box.height + Math.abs(dy)
    && Math.abs(x * dy - y * dx) <= box.width * Math.abs(dy) + box.height * Math.abs(dx);
}

/**
 * @param {!Route} route
 * @param {!Box} box
 * @return {boolean}
 */
export function touches(route, box) {
  return route.some((point, i) => i > 0 && enters(route[i - 1], point, box));
}

/**
 * @param {!Route} route
 * @return {number}
 */
export function lengthOf(route) {
  return route.reduce((sum, point, i) => sum + (i > 0 ? distance(route[i - 1], point) : 0), 0);
}

/**
 * The place at a distance from the beginning of a route.
 *
 * @param {!Route} route
 * @param {number} along
 * @return {!Spot}
 */
export function spotAt(route, along) {
  let left = along;
  let next = 1;
  for (; next < route.length - 1 && left > distance(route[next - 1], route[next]); next++) {
    left -= distance(route[next - 1], route[next]);
  }
  const [a, b] = [route[next - 1], route[next]];
  const point = between(a, b, left / (distance(a, b) || 1));
  return { x: point.x, y: point.y, angle: Math.atan2(b.y - a.y, b.x - a.x), along, next };
}

/**
 * The part of a route between two distances from its beginning.
 *
 * @param {!Route} route
 * @param {number} from
 * @param {number} to
 * @return {!Route}
 */
export function part(route, from, to) {
  const [first, last] = [spotAt(route, from), spotAt(route, to)];
  return [first, ...route.slice(first.next, last.next), last];
}

/**
 * A quadratic Bézier curve.
 *
 * @param {!Point} a
 * @param {!Point} control
 * @param {!Point} b
 * @param {number} pieces
 * @return {!Route}
 */
export function curve(a, control, b, pieces) {
  return Array.from({ length: pieces + 1 },
    (unused, i) => between(between(a, control, i / pieces), between(control, b, i / pieces), i / pieces));
}

/** @const */
