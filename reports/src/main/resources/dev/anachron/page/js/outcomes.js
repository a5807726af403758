// What comes out for other values, as the variants' marks say it.
import { simulator } from './simulator.js';

/** After some runs that take this long, or one that takes far longer, a strip stays as it is. */
const SLOW = 3000;
const SLOW_RUNS = 3;

/** 95 % of a normal distribution are this many standard deviations around its middle. */
const DEVIATIONS = 1.959963984540054;

/** What a variant's mark says to the question, and how long a bar it makes. */
function outcome(variant) {
  const mark = variant.mark;
  return { text: mark.otherHarm ? mark.text : mark.brief, full: mark.text, size: Math.abs(mark.size) || 0,
    broken: mark.style === 'bad' || mark.otherHarm,
    undecided: mark.style === 'open' };
}

/** The values of a knob, the coarse ones first. */
function order(count) {
  const found = [];
  for (let step = 16; step >= 1; step /= 2) {
    for (let i = 0; i < count; i += step) {
      if (found.indexOf(i) < 0) {
        found.push(i);
      }
    }
  }
  return found;
}

/** A promise of idle time, while the window is visible. */
export function whenIdle() {
  return new Promise(go => {
    if (document.hidden) {
      document.addEventListener('visibilitychange', () => { whenIdle().then(go); }, { once: true });
    } else if (window.requestIdleCallback) {
      requestIdleCallback(go, { timeout: 1000 });
    } else {
      setTimeout(go, 50);
    }
  });
}

/** Calls for each, one after the other, while the reader looks; ends when the signal says so. */
export function inTurn(items, signal, act) {
  return items.reduce((before, item) => before.then(whenIdle).then(() => signal.aborted ? null : act(item)), Promise.resolve());
}

/**
 * Runs one variant for every value of each knob, and calls back with what came out for the subject,
 * if one is given.
 */
export function survey(experiment, variant, subject, signal, tell) {
  let slow = 0; // the first run starts the simulator, which takes its time
  const jobs = [];
  experiment.knobs.forEach(knob => {
    order(knob.values.length).forEach((value, rank) => {
      jobs.push({ knob, value, rank });
    });
  });
  jobs.sort((a, b) => a.rank - b.rank);
  const tried = job => {
    if (slow >= SLOW_RUNS) {
      return null;
    }
    const begin = performance.now();
    const request = experiment.request([variant], job.knob.path, job.knob.values[job.value]);
    if (subject && !request.sets.includes('about=' + subject)) {
      request.sets.push('about=' + subject);
    }
    return simulator.result(request, signal).then(result => {
      const took = performance.now() - begin;
      slow = took > SLOW * SLOW_RUNS * 2 ? SLOW_RUNS : took > SLOW ? slow + 1 : 0;
      tell(job.knob, job.value, outcome(result.variants[0]), result.variants[0].mark.about);
    }, () => 
       null // this value cannot run here; the others may
    );
  };
  return inTurn(jobs, signal, tried);
}

/** The interval of E. B. Wilson, as a sweep computes it. */
export function confidenceInterval(count, of) {
  const square = DEVIATIONS * DEVIATIONS / of;
  const value = count / of;
  const half = DEVIATIONS * Math.sqrt(value * (1 - value) / of + square / (4 * of)) / (1 + square);
  const centre = (value + square / 2) / (1 + square);
  return { value, low: count === 0 ? 0 : Math.max(0, centre - half),
    high: count === of ? 1 : Math.min(1, centre + half) };
}

/** With one decimal, or with as many as keep it apart from 0 % and 100 %. */
function percent(share) {
  const number = share * 100;
  let decimals = 1;
  while (decimals < 9 && number !== Math.round(number)
      && [0, 100].indexOf(Number(number.toFixed(decimals))) >= 0) {
    decimals += 1;
  }
  return String(Number(number.toFixed(decimals))) + ' %';
}

/** In the words of a sweep: {@code 97 of 100: 97 % (91.5 % to 99 %)}. */
export function shareText(count, of) {
  const share = confidenceInterval(count, of);
  return count + ' of ' + of + ': ' + percent(share.value) + ' (' + percent(share.low) + ' to '
    + percent(share.high) + ')';
}
