// The text in the editor, whether it runs or not. Entries of the browser's history name their draft
// in their notes.
import { address } from './address.js';
import { recall, remember } from './tab.js';

export class Draft {
  /** @param {string=} name a new draft has none yet */
  constructor(name = 'draft ' + Math.random()) {
    this.name = name;
    /** @type {?string} null until the reader types */
    this.text = recall(name)?.text ?? null;
    /**
     * @type {(!Work|undefined)} the work in which the reader began to type, and whose origin the
     *     text shares
     */
    this.from = recall(name)?.from;
  }

  /** @param {string} yaml the scenario that the page shows meanwhile */
  keep(yaml) {
    remember(this.name, { text: this.text, from: this.from, yaml });
    remember('last draft', this.name);
  }

  /**
   * The draft of this entry of the history. A new entry goes on with the last draft if it shows the
   * same scenario, or if its address names none.
   *
   * @param {string} yaml
   * @return {!Draft}
   */
  static open(yaml) {
    const last = recall('last draft');
    const draft = new Draft(address.notes()['draft'] ?? (recall(last)?.yaml === yaml || address.fragment() === '' ? last : undefined));
    address.note({ 'draft': draft.name });
    draft.keep(yaml);
    return draft;
  }
}
