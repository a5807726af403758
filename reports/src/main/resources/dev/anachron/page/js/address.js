// The only code that touches the browser's address and history.

/** @type {!Set<function(string)>} */
const listeners = new Set();
/**
 * The fragment that the page knows of. If the address has another, the reader is on the way there.
 */
let known = location.hash;

function arrive() {
  const fragment = location.hash;
  known = fragment;
  Array.from(listeners).forEach(listener => listener(fragment));
}

addEventListener('hashchange', arrive);
// Two entries of the history may differ only in their notes.
addEventListener('popstate', () => location.hash === known && arrive());

export const address = {
  /** @return {string} with its '#', or empty */
  fragment: () => location.hash,

  /**
   * @return {!Object<string, ?>} what was noted with this entry of the history; it survives a
   *     reload, but is in no link
   */
  notes: () => ({ ...Object(history.state) }),

  /**
   * Changes this entry of the history.
   *
   * @param {string} fragment
   * @param {!Object<string, ?>=} notes are added to those that it has
   */
  replace(fragment, notes = {}) {
    if (location.hash === known) {
      history.replaceState({ ...address.notes(), ...notes }, '', fragment || location.href.split('#')[0]);
      known = location.hash;
    }
  },

  /** @param {!Object<string, ?>} notes are added to those of this entry */
  note(notes) {
    address.replace(known, notes);
  },

  /**
   * Adds an entry, so that the browser's Back returns to this one.
   *
   * @param {string} fragment
   * @param {!Object<string, ?>=} notes are added to those of this entry
   */
  push(fragment, notes = {}) {
    history.pushState({ ...address.notes(), ...notes }, '', fragment || location.href.split('#')[0]);
    known = location.hash;
  },

  /**
   * Adds an entry, and lets the page follow it as if the reader had gone there.
   *
   * @param {string} fragment
   * @param {!Object<string, ?>} notes
   */
  go(fragment, notes) {
    address.push(fragment, notes);
    arrive();
  },

  /**
   * Calls back with the fragment when the reader goes to another entry, but not for what the page
   * writes itself.
   *
   * @param {function(string)} listener
   * @param {!AbortSignal=} signal
   */
  onChange(listener, signal) {
    listeners.add(listener);
    signal?.addEventListener('abort', () => listeners.delete(listener));
  },

  /** @return {string} the whole address */
  link: () => location.href,

  /** @return {string} */
  path: () => location.pathname,

  /** @return {string} the name of this page's file */
  file: () => location.pathname.split('/').pop(),

  /**
   * @return {string} the address of this page's folder; empty on a disk, where it means nothing to
   *     others
   */
  folder: () => (location.protocol === 'file:' ? '' : new URL('.', location.href).href),

  /** @return {string} a parameter of the query, or empty */
  parameter: (/** string */ name) => new URLSearchParams(location.search).get(name) || '',

  /** @return {boolean} whether a link leads to this page */
  isHere: (/** !HTMLAnchorElement */ link) => link.pathname === location.pathname,

  /** Goes to another page in the place of this one. */
  forward(/** string */ href) {
    location.replace(href);
  }
};
