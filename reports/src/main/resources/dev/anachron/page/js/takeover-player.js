// The bar that moves the playhead of a run that was taken over. Unlike the page's, it names no
// later event.
import { button, sketch } from './elements.js';
import { secondsText } from './film.js';
import { speedText, SPEEDS, Stage } from './stage.js';

const MILLI = 1e6;
/** A step shows a message after this share of its way, so that it is still in flight. */
const SHARE = 0.4;

export class TakeOverPlayer {
  /** @param {{stage: ?Stage, go: function(number), pause: function()}} run */
  constructor(run) {
    this.run = run;
  }

  /** @return {void} */
  toggle() {
    if (this.run.stage.playing) {
      this.run.pause();
    } else {
      this.run.stage.play(true);
    }
  }

  /** @param {number} by 1 for the next message, -1 for the one before */
  toMessage(by) {
    const { at, end, film: { messages: { sent, arrived, ended } } } = this.run.stage;
    let nearest = by > 0 ? end : 0;
    sent.forEach((nanos, row) => {
      const shown = Math.ceil((nanos + SHARE * Math.min(arrived[row] - nanos, ended[row] - nanos, 10 * MILLI)) / 1e3) * 1e3;
      if ((shown - at) * by > 0 && (shown - nearest) * by < 0) {
        nearest = shown;
      }
    });
    this.run.go(nearest);
  }

  /** @return {void} */
  toTimeout() {
    const { at, end, film } = this.run.stage;
    const timer = film.kinds.indexOf('timer');
    const { kind, party } = film.events;
    this.run.go(film.events.at.find((nanos, i) => nanos > at && kind[i] === timer && !film.parties[party[i]].client) ?? end);
  }

  /** @param {number} millis */
  skip(millis) {
    this.run.go((Math.round(this.run.stage.at / MILLI) + millis) * MILLI);
  }

  /** @return {!Map<string, function()>} */
  keys() {
    return new Map().set('k', () => this.toggle()).set('m', () => this.toMessage(1)).set('M', () => this.toMessage(-1))
      .set('t', () => this.toTimeout()).set('s', () => this.skip(100)).set('S', () => this.skip(1000))
      .set('<', () => this.run.stage.faster(-1)).set('>', () => this.run.stage.faster(1));
  }

  /** @return {!Array<!Sketch>} */
  controls() {
    const stage = this.run.stage;
    const time = secondsText(stage.at);
    return [
      button(stage.playing ? '❚❚ Stop' : '▶ Play', () => this.toggle(), { key: 'play', class: 'play', title: 'Play or stop (k)' }),
      button('‹', () => this.toMessage(-1), { 'aria-label': 'The message before', title: 'The message before (Shift m)' }),
      button('Next message', () => this.toMessage(1), { title: 'Next message (m)' }),
      ...(stage.plain ? [] : [button('Next timeout', () => this.toTimeout(), { title: 'Next timeout (t)' })]),
      button('+0.1 s', () => this.skip(100), { title: '0.1 s later (s)' }),
      button('+1 s', () => this.skip(1000), { title: '1 s later (Shift s)' }),
      sketch('input', { key: 'slider', type: 'range', max: Math.ceil(stage.end / MILLI), value: Math.round(stage.at / MILLI),
        'aria-label': 'Playhead', 'aria-valuetext': time, oninput: event => this.run.go(event.target.value * MILLI) }),
      sketch('b', { class: 'clock' }, time),
      sketch('select', { key: 'speed', 'aria-label': 'Speed', onchange: event => { stage.speed = Number(event.target.value); } },
        SPEEDS.map(value => sketch('option', { key: value, value, selected: value === stage.speed }, speedText(value))))];
  }
}
