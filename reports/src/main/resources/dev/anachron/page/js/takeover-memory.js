// The tab remembers each run that was taken over, with all its steps, for Undo after a reload and
// for another take-over.
import { recall, remember } from './tab.js';

/**
 * @param {string} start
 * @param {!Array<!Plan>} plans
 * @param {number} atNanos
 */
export function keepPlans(start, plans, atNanos) {
  remember('taken ' + start, { plans, atNanos });
}

/**
 * A run compares actions and their lists by identity, so equal ones become the same again.
 *
 * @param {string} start
 * @return {?{plans: !Array<!Plan>, atNanos: number}}
 */
export function keptPlans(start) {
  const kept = recall('taken ' + start);
  const known = new Map();
  const same = (/** ? */ value) => {
    const key = JSON.stringify(value);
    known.set(key, known.get(key) ?? value);
    return known.get(key);
  };
  return kept ? { plans: kept.plans.map(({ settings, actions }) => ({ settings, actions: same(actions.map(same)) })), atNanos: kept.atNanos } : null;
}
