// The modules share what is open on the page. Each type lists only the members that other modules
// may use.
import { Stage } from './stage.js';

/**
 * @typedef {{running: boolean, fragment: string, packing: !Promise<?>, draft: {name: string},
 *   isOriginal: function(): boolean, follow: function(string): !Promise<boolean>,
 *   suspend: function(), resume: function(), original: {yaml: string,
 *   challenge: (!Challenge|undefined), idle: (!IdleClusters|undefined)},
 *   request: function(): {yaml: string, sets: !Array<string>, seed: (string|undefined)}}}
 */
let SharedExperiment;

export const session = {
  /** @type {string} */
  theme: 'light',
  /** @type {boolean} whether the address named the moment that is shown */
  linked: false,
  /** @type {?Stage} */
  stage: null,
  /** @type {?SharedExperiment} */
  experiment: null,
  /** @type {?Object} only tests read the exercises of the editor */
  tasks: null,
  /** @type {?{close: function()}} */
  takenOver: null,
  /** @type {?{close: function()}} */
  lesson: null
};
