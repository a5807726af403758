// The diagrams that a step of a lesson can show in place of the cluster.
import { NIL } from './codes.js';
import { sketch } from './elements.js';
import { Film } from './film.js';

/**
 * A lane for each client, with a bar from each request to its answer. No colour gives a verdict
 * away.
 */
function operationBars(/** !Film */ film, /** number */ at, /** !Array<number> */ points) {
  const { client, invoked, returned, call, result, outcome } = film.operations;
  const length = Math.min(film.endNanos, Math.max(...returned)) - invoked[0];
  const bar = (/** number */ row) => {
    const lasts = Math.min(at, returned[row]) - invoked[row];
    const answer = returned[row] > at ? '…' : film.word(outcome[row]) !== 'ok' ? '?' : film.word(result[row]);
    return sketch('span', { key: row, class: 'operation', style: `left:${100 * (invoked[row] - invoked[0]) / length}%;width:${100 * lasts / length}%` }, [
      sketch('small', {}, film.word(call[row])), sketch('b', {}, answer === NIL ? 'nothing' : answer),
      points[row] <= at ? sketch('i', { style: `left:${100 * (points[row] - invoked[row]) / lasts}%` }) : null]);
  };
  return [...Array.from(new Set(client), key => sketch('div', { key, class: 'client-lane' }, [sketch('b', {}, film.name(key)),
    sketch('div', {}, Array.from(client.keys()).filter(row => client[row] === key && invoked[row] < at).map(bar))])),
  sketch('p', {}, 'time →')];
}

/** @return {!Array<!Sketch>} empty if the step has none */
export function stepDiagram(/** !LessonStep */ step, /** !Film */ film, /** number */ at, /** boolean */ asks) {
  if (step.ladder?.length > 0 && !asks) {
    return [sketch('ol', {}, step.ladder.map((text, key) => sketch('li', { key }, text)))];
  }
  return step.plain?.draws.includes('operations') ? operationBars(film, at, asks ? [] : step.points ?? []) : [];
}
