// The words of a search, for the catalogue and the manual.

/** @return {!Array<string>} only letters and digits count, so that "split brain" finds "split-brain" */
export function searchWords(/** string */ text) {
  return text.toLowerCase().split(/[^0-9a-z\u00c0-\u1fff\u3040-\uffff]+/).filter(Boolean);
}

/** @return {string} the word without its ending: "retry" finds "retries", and "linearizability" finds "linearizable" */
export function stemOf(/** string */ word) {
  const stem = word.replace(/^(.{5,}?)(ability|able|ations?|ions?|ency|ent|ity)$/, '$1');
  return stem !== word ? stem : word.replace(/^(.{4,}?)(ies|ied|ing|es|ed|e|y)$/, '$1').replace(/(..[^s])s$/, '$1');
}
