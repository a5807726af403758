// Plays a step of a lesson. Each hop of a message takes equally long, and so does each pause
// between messages.
import { messageLabel } from './cluster-network.js';
import { Stage } from './stage.js';

const HOP_MILLIS = 650;
const STEP_MILLIS = 4500;
/** Nearer moments look like one. */
const APART_NANOS = 0.9e6;

export class StepPlayer {
  /** @param {!Stage} stage */
  constructor(stage) {
    this.stage = stage;
    this.frame = 0;
  }

  /**
   * @param {number} from
   * @param {number} to
   * @return {!Array<number>} both ends, and when visible messages leave or end between them
   */
  moments(from, to) {
    const { film, plain } = this.stage;
    const all = [];
    film.eachMessage(from, to, row => {
      if (messageLabel(film, row, plain) !== '') {
        all.push(film.messages.sent[row], film.messages.ended[row]);
      }
    });
    const within = all.filter(nanos => from < nanos && nanos < to).sort((a, b) => a - b);
    return [from, ...within.filter((nanos, i) => nanos - (within[i - 1] ?? from) > APART_NANOS), to];
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  play(from, to) {
    const moments = this.moments(from, to);
    const hopMillis = Math.min(HOP_MILLIS, STEP_MILLIS / moments.length);
    const still = from === to || matchMedia('(prefers-reduced-motion: reduce)').matches;
    const begun = performance.now();
    const advance = () => {
      const hops = (performance.now() - begun) / hopMillis;
      const hop = Math.floor(hops);
      const over = still || hop >= moments.length - 1;
      this.frame = over ? 0 : requestAnimationFrame(advance);
      this.stage.go(over ? to : moments[hop] + (hops - hop) * (moments[hop + 1] - moments[hop]));
    };
    this.stop();
    advance();
  }

  /** @return {void} */
  stop() {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
  }
}
