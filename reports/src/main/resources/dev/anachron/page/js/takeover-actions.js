// What a reader can do at the playhead, and what the reader has done.
import { messageLabel } from './cluster-network.js';
import { button, sketch } from './elements.js';
import { secondsText } from './film.js';
import { inspect } from './inspector.js';
import { TakeOver } from './takeover.js';

export class ActionPanel {
  /** @param {!TakeOver} run */
  constructor(run) {
    this.run = run;
    /** @type {!Map<string, boolean>} by link, whether the reader has ticked it for a cut */
    this.ticked = new Map();
  }

  /**
   * @param {string} kind
   * @return {boolean}
   */
  allows(kind) {
    return this.run.challenge === null || this.run.challenge.kinds.includes(kind);
  }

  /**
   * @param {string} text
   * @param {string} summary
   * @param {string} change
   * @return {!Sketch}
   */
  action(text, summary, change) {
    return button(text, () => this.run.act(summary, change), { 'aria-label': summary, 'aria-disabled': !this.run.isCurrent() });
  }

  /**
   * @param {string} key
   * @param {!Array<!Offer>} offers
   * @return {!Array<!Sketch>} a row for each command, with a button for each node, and one row for
   *     all else
   */
  rows(key, offers) {
    const row = (/** string */ name, /** !Array<!Offer> */ some) => sketch('p', { key: key + name, class: 'row' }, [
      name === '' ? null : sketch('span', { class: 'what' }, name + ' at'),
      ...some.map((one, i) => Object.assign(this.action(one.node || one.label, one.summary, one.change), { key: one.label + i }))]);
    const names = new Set(offers.map(one => one.node && one.label));
    return Array.from(names, name => row(name, offers.filter(one => (one.node && one.label) === name)));
  }

  /**
   * @param {string} party
   * @param {!TakenMoment} moment
   * @return {?Sketch}
   */
  cut(party, moment) {
    const reach = (/** string */ from) => moment.links.find(one => one.from === from)?.to ?? [];
    const others = this.run.stage.film.parties.filter(one => reach(party).includes(one.name) || reach(one.name).includes(party));
    const chosen = others.filter(one => this.ticked.get(party + ' ' + one.name) ?? !one.client).map(one => one.name);
    const line = (/** string */ partition) => `faults.+={ at: ${moment.actionAt}, partition: ${partition} }`;
    const names = chosen.join(', ');
    const tick = (/** string */ name) => () => {
      this.ticked.set(party + ' ' + name, !chosen.includes(name));
      this.run.changed();
    };
    return others.length === 0 || !this.allows('cut') ? null : sketch('fieldset', { class: 'row' }, [
      sketch('legend', { class: 'what' }, 'Its links to'),
      ...others.map(({ name }) => sketch('label', { key: 'to ' + name }, [
        sketch('input', { key: 'box', type: 'checkbox', checked: chosen.includes(name), onchange: tick(name) }), sketch('span', {}, name)])),
      sketch('span', { class: 'row' }, [
        names === '' ? null : this.action('Cut', `${party}: Cut off from ${names}`, line(`[[${party}], [${names}]]`)),
        chosen.some(name => reach(party).includes(name))
          ? this.action('Cut outgoing', `${party}: Cut outgoing to ${names}`, line(`{ from: ${party}, to: [${names}] }`)) : null,
        chosen.some(name => reach(name).includes(party))
          ? this.action('Cut incoming', `${party}: Cut incoming from ${names}`, line(`{ from: [${names}], to: ${party} }`)) : null])]);
  }

  /** @return {string} why no action is possible now; empty if one may be */
  refusal() {
    const { challenge, stage } = this.run;
    if (stage.at >= stage.end) {
      return 'The run is over. Go back to act.';
    }
    if (challenge !== null && this.run.plan().settings.length > 0) {
      return 'The actions stay as they are while a setting is changed.';
    }
    return challenge !== null && this.run.past().length >= challenge.atMost ? 'You have used all actions. Play on, or undo one.' : '';
  }

  /**
   * @param {!TakenMoment} moment
   * @return {!Array<?Sketch>}
   */
  ofSelection(moment) {
    const { selection, film } = this.run.stage;
    const offers = moment.offers.filter(one => this.allows(one.kind));
    let own = [];
    if (selection !== null && selection.kind === 'party') {
      const party = film.name(selection.id);
      own = [...this.rows('own', offers.filter(one => one.party === party)), this.cut(party, moment)];
    } else if (selection !== null) {
      // A message and its copy have one number.
      const some = offers.filter(one => !one.ends && one.message === film.messages.number[selection.id]);
      own = this.rows('own', Array.from(new Map(some.map(one => [one.label, { ...one, summary: `${one.label} ${this.title()}` }])).values()));
    }
    const ends = this.rows('ends', offers.filter(one => one.ends && one.party === ''));
    const none = selection !== null && !own.some(Boolean) && ends.length === 0;
    return [...own, ...ends, none ? sketch('p', { class: 'note' }, 'No action is possible here now.') : null];
  }

  /** @return {string} */
  title() {
    const { selection, film } = this.run.stage;
    if (selection === null) {
      return this.run.plain ? 'Choose a server or a client in the picture' : 'Choose a node, a client or a message';
    }
    const { type, from, to } = film.messages;
    const id = selection.id;
    return selection.kind === 'party' ? film.name(id)
      : `${this.run.plain ? messageLabel(film, id, this.run.plain) : film.word(type[id])} from ${film.name(from[id])} to ${film.name(to[id])}`;
  }

  /** @return {!Sketch} */
  offers() {
    const moment = this.run.moment();
    const note = this.refusal() || (this.run.stage.playing ? 'A click on the cluster stops the run.' : '');
    return sketch('div', { class: 'offers' }, [sketch('h3', { tabindex: -1 }, this.title()),
      ...(note !== '' || moment === null ? [sketch('p', { class: 'note' }, note)] : this.ofSelection(moment)),
      this.run.plain && this.run.stage.selection?.kind === 'party' ? null : this.run.stage && inspect(this.run.stage)]);
  }

  /** @return {!Sketch} */
  list() {
    const run = this.run;
    const actions = run.plan().actions;
    const item = (/** !TakenAction */ one, /** number */ key) => sketch('li', { key, class: one.atNanos > run.stage.at ? 'later' : '' }, [
      button(secondsText(one.atNanos), () => run.go(one.atNanos), { class: 'when', title: 'Go to this moment' }),
      sketch('span', { title: run.plain ? '' : one.change.slice(one.change.indexOf('=') + 1) }, one.summary)]);
    return sketch('div', { class: 'done' }, [
      sketch('div', { class: 'heading' }, [
        sketch('h3', {}, 'Your actions' + (run.challenge ? `: ${actions.length} of at most ${run.challenge.atMost}` : '')),
        run.challenge || actions.length + run.plan().settings.length === 0 ? null : button('Start anew', () => run.startAnew(), { key: 'anew' }),
        button(run.plans[run.plans.length - 2]?.actions === actions ? 'Undo setting' : 'Undo', () => run.undo(), { key: 'undo', title: 'Undo (u)', 'aria-disabled': run.plans.length === 1 })]),
      sketch('ol', {}, actions.map(item)),
      run.past().length < actions.length ? sketch('p', { class: 'note' }, 'A new action replaces the later ones.') : null]);
  }
}
