// The promises so far, the story of a broken one, and the settings that might withstand the
// reader's actions.
import { button, sketch } from './elements.js';
import { secondsText } from './film.js';
import { TakeOver } from './takeover.js';

const NAMED_AT_MOST = 2;
const HEADINGS = [['invalid', '✕ Violated: '], ['unknown', '? Undecided: '], ['valid', '✓ Held so far: ']];

/**
 * @param {string} status
 * @param {string} heading
 * @param {!TakenMoment} moment
 * @return {?Sketch}
 */
function promises(status, heading, moment) {
  const some = moment.promises.filter(one => one.status === status);
  const more = some.length > NAMED_AT_MOST ? ` and ${some.length - NAMED_AT_MOST} more` : '';
  return some.length === 0 ? null : sketch('details', { class: status }, [
    sketch('summary', {}, heading + some.slice(0, NAMED_AT_MOST).map(one => one.noun).join(', ') + more),
    ...some.map(one => sketch('p', { key: one.name, class: 'note' }, one.noun + ': ' + one.meaning))]);
}

/**
 * @param {!TakeOver} run
 * @param {!SettingChoice} setting
 * @param {string} first its value in the scenario as it was opened
 * @return {!Sketch}
 */
function choice(run, setting, first) {
  const own = run.plan().settings.find(one => one.startsWith(setting.path + '='))?.slice(setting.path.length + 1);
  const values = setting.values.map(value => (value === first ? '' : value));
  const label = run.words[setting.path];
  return sketch('label', { key: setting.path, class: label ? 'worded' : '', title: label ?? setting.meaning }, [
    sketch('span', {}, label ?? setting.path.replace(/^(cluster\.settings|cluster|clients)\./, '').replace('.', ': ')),
    sketch('select', { key: 'select', 'data-path': setting.path, onchange: event => run.set(setting.path, event.target.value) },
      (values.includes('') ? values : ['', ...values])
        .map(value => sketch('option', { key: value, value, selected: value === (own ?? '') }, run.words[value || first] ?? (value || first || (label ? 'unchanged' : 'default'))))),
    run.challenge && !label ? sketch('small', {}, setting.meaning) : null]);
}

export class VerdictPanel {
  /** @param {!TakeOver} run */
  constructor(run) {
    this.run = run;
    const changed = run.plan().settings.map(one => one.split('=')[0]);
    /** @type {!Map<string, string>} */
    this.first = new Map(run.shown.run.settings.filter(one => !changed.includes(one.path)).map(one => [one.path, one.value]));
    /** A setting stays in its place when the reader changes it. */
    this.main = new Set(run.shown.run.settings.filter(one => one.main).map(one => one.path));
    /**
     * The promise whose story is told if it is broken: the page's subject, until the reader chooses
     * another.
     */
    this.asked = run.challenge ? '' : document.querySelector('header.answer').getAttribute('data-about');
  }

  /** @return {!Sketch} */
  verdict() {
    const run = this.run;
    const moment = run.moment();
    const old = moment === null || run.judged.plan !== run.plan() || !(run.isJudged() || run.stage.playing);
    const broken = moment?.promises.some(one => one.status === 'invalid');
    const title = moment === null ? 'Checking …' : `Promises up to ${secondsText(moment.atNanos)}` + (old ? ' (old; checking …)' : '');
    return sketch('div', { key: 'so-far', class: 'so-far' + (old ? ' old' : '') }, [
      sketch('div', { class: 'heading' }, [sketch('h3', {}, title), broken ? button('Why?', () => run.explain()) : null]),
      sketch('div', { role: 'status' }, moment === null ? [] : [
        ...HEADINGS.map(([status, heading]) => promises(status, heading, /** @type {!TakenMoment} */ (moment))),
        moment.promises.length === 0 ? sketch('p', {}, moment.failed ? 'No verdict.' : 'Nothing has tested a promise yet.') : null])]);
  }

  /**
   * @return {?Sketch} it takes the place of the actions, since it stays while the reader goes back
   *     through it
   */
  story() {
    const run = this.run;
    if (run.explained === null || run.explained.plan !== run.plan()) {
      return null;
    }
    const { promises: all, atNanos } = run.explained.moment;
    const violated = all.filter(one => one.status === 'invalid');
    const broken = violated.find(one => one.name === this.asked) ?? violated[0];
    const ask = (/** string */ name) => {
      this.asked = name;
      run.changed();
    };
    const close = () => {
      run.explained = null;
      run.go(atNanos);
    };
    return !broken ? null : sketch('div', { class: 'explained' }, [
      sketch('div', { class: 'heading' }, [sketch('h3', {}, `Why ${broken.noun} was violated`), button('Close', close)]),
      violated.length === 1 ? null : sketch('p', { class: 'row' },
        violated.map(one => button(one.noun, () => ask(one.name), { key: one.name, 'aria-pressed': one === broken }))),
      sketch('ol', {}, broken.story.map((step, key) => sketch('li', { key }, [
        button(secondsText(step.atNanos), () => run.go(step.atNanos), { class: 'when', title: 'Go to this moment' }),
        sketch('span', {}, step.text)]))),
      sketch('p', { class: 'note' }, broken.reason)]);
  }

  /**
   * @param {(!Element|undefined)} onward the link with which the course goes on
   * @return {?Sketch} how far the exercise is solved
   */
  progress(onward) {
    const run = this.run;
    let result = run.isReached() ? run.reached.result : run.judged?.plan === run.plan() ? run.moment()?.result : null;
    if (run.plan().settings.length > 0) {
      result = run.defended?.plan === run.plan() ? run.defended.result : null;
    }
    const state = result?.state ?? '';
    const harm = state === 'reached' && run.plain ? run.words['goal'] + ' ' : '';
    const whose = run.isOwn() ? '' : ' These actions came with a link, and do not count for your results.';
    return run.challenge && sketch('p', { class: 'progress', role: 'status', 'data-state': state }, [
      sketch('span', {}, harm + (result?.sentence ?? 'Checking …') + whose),
      state === 'solved' && onward ? sketch('a', { class: 'main', href: onward.href }, onward.textContent) : null]);
  }

  /** @return {?Sketch} */
  settings() {
    const run = this.run;
    const all = run.challenge === null || run.isReached() ? run.shown.run.settings : [];
    const [main, others] = [true, false].map(wanted => all.filter(one => this.main.has(one.path) === wanted)
      .map(one => choice(run, one, this.first.get(one.path) ?? '')));
    return all.length === 0 ? null : sketch('div', { class: 'settings' }, [sketch('h3', {}, 'Settings'), ...main,
      others.length === 0 ? null : sketch('details', { key: 'others' }, [sketch('summary', {}, 'More settings'), ...others])]);
  }
}
