// The words of a search, for the catalogue and the manual.

/**
 * @return {!Array<string>} only letters and digits count, so that "split brain" finds "split-brain"
 */
export function searchWords(/** string */ text) {
  return text.toLowerCase().split(/[^0-9a-z\u00c0-\u1fff\u3040-\uffff]+/).filter(Boolean);
}

/**
 * @return {string} the word without its ending: "retry" finds "retries", and "linearizability"
 *     finds "linearizable"
 */
function stemOf(/** string */ word) {
  const stem = word.replace(/^(.{5,}?)(ability|able|ations?|ions?|ency|ent|ity)$/, '$1');
  return stem !== word ? stem : word.replace(/^(.{4,}?)(?:ies|ied|ing|es|ed|e|y)$|(..[^s])s$/, '$1$2');
}

/**
 * A pattern for the beginning of a word. Hyphens are optional, so "timeout" finds "time-out". Only
 * another ending may replace an ending, so "lease" does not find "least". A single letter, such as
 * the W of a quorum, must be a word.
 */
export function beginningOf(/** string */ word) {
  const stem = stemOf(word);
  const next = [stem, `${stem}s`].includes(word) ? '' : '(?=ten|(?![b-df-hj-np-rt-xz]))';
  return stem.split('').join('-?') + (word.length === 1 ? '(?!\\w)' : next);
}
