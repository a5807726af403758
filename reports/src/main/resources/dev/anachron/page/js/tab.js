// What this tab remembers of a page across reloads. It is for work that changes too often for the
// address.
import { address } from './address.js';

const KEY = 'anachron-tab ' + address.path();
/** Older values make room. */
const VALUES_AT_MOST = 40;

/** @return {!Map<string, ?>} */
function stored() {
  try {
    return new Map(/** @type {?} */ (JSON.parse(window.sessionStorage.getItem(KEY) || '[]')));
  } catch (refused) {
    return new Map();
  }
}

const values = stored();

/**
 * @param {string} name
 * @return {?} undefined if there is none
 */
export function recall(name) {
  return values.get(name);
}

/**
 * If the browser's storage is full or closed, values last as long as the page.
 *
 * @param {string} name
 * @param {*} value
 */
export function remember(name, value) {
  values.delete(name);
  values.set(name, value);
  for (let count = VALUES_AT_MOST; count > 0; count >>= 1) {
    try {
      window.sessionStorage.setItem(KEY, JSON.stringify(Array.from(values).slice(-count)));
      return;
    } catch (refused) {
      // Fewer values may fit.
    }
  }
}
