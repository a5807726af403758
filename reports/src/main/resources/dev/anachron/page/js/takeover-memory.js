// The tab remembers each run that was taken over, with all its steps, for Undo after a reload and for another take-over.
import { roundOfResults } from './progress.js';
import { recall, remember } from './tab.js';

/**
 * @param {string} start
 * @param {!Array<!Plan>} plans
 * @param {!Array<!TakenAction>} borrowed
 * @param {number} atNanos
 */
export function keepPlans(start, plans, borrowed, atNanos) {
  remember(`taken ${roundOfResults()} ${start}`, { plans, borrowed, atNanos });
}

/**
 * A run compares actions and their lists by identity, so equal ones become the same again.
 *
 * @param {string} start
 * @return {?{plans: !Array<!Plan>, borrowed: !Array<!TakenAction>, atNanos: number}}
 */
export function keptPlans(start) {
  const kept = recall(`taken ${roundOfResults()} ${start}`);
  const known = new Map();
  const same = (/** ? */ value) => {
    const key = JSON.stringify(value);
    known.set(key, known.get(key) ?? value);
    return known.get(key);
  };
  return kept ? { plans: kept.plans.map(({ settings, actions }) => ({ settings, actions: same(actions.map(same)) })),
    borrowed: kept.borrowed.map(same), atNanos: kept.atNanos } : null;
}
