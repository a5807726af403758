// How the page asks the simulator in it, if there is one.
import './engine.js';

/**
 * The changes and choices of a request, as the simulator takes them.
 *
 * @param {!PageRequest} request
 * @param {!AbortSignal=} signal
 */
function options(request, signal) {
  return { name: request.name, version: request.version, set: request.sets, seed: request.seed,
    variants: request.variants, signal };
}

export const simulator = {
  /** A promise that tells whether scenarios can run here. */
  ready () {
    return Promise.resolve(window.anachron && window.anachron.ready).then(ready => Boolean(ready), () => false);
  },

  /** The body of the page and its films. */
  page (request, signal) {
    return window.anachron.page(request.yaml, options(request, signal));
  },

  /** The same at the same time as another page, if the machine has a processor for it. */
  pageBeside (request, signal) {
    return window.anachron.page(request.yaml, Object.assign(options(request, signal), { beside: true }));
  },

  /** Whether two pages can be computed at once. */
  several () {
    return navigator.hardwareConcurrency > 1;
  },

  /** Makes the simulator ready, so that the first change takes no longer than the next. */
  rehearse (request, signal) {
    return window.anachron.rehearse(request.yaml, options(request, signal));
  },

  /** What result.json holds, and the mark of each variant. */
  result (request, signal) {
    return window.anachron.marked(request.yaml, options(request, signal));
  },

  /** How the scenario does as the solution of an exercise that began with another text. */
  attempt (request, exercise, start) {
    return window.anachron.attempt(request.yaml, options(request), exercise, start);
  },

  /** What is wrong with the text. */
  problems (request) {
    return window.anachron.validate(request.yaml, options(request));
  }
};
