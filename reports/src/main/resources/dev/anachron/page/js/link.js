// The address holds the experiment: its changes, the variant and the moment. What a stranger's address says is data.
import { decodeBase64 } from './film.js';

const LONGEST = 100000;
const MOMENT = /^[\w-]+(?:@|%40)\d+(?:\.\d+)?s$/;

function base64(bytes) {
  let text = '';
  bytes.forEach(one => { text += String.fromCharCode(one); });
  return btoa(text).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

export function packed(text) {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return new Response(stream).arrayBuffer().then(bytes => base64(new Uint8Array(bytes)));
}

/**
 * Stops at a limit: a small text may unpack into a large one.
 *
 * @suppress {checkTypes} the type checker takes streams of text for none
 */
export function unpacked(text) {
  const bytes = decodeBase64(text.replace(/-/g, '+').replace(/_/g, '/'));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
    .pipeThrough(new TextDecoderStream()).getReader();
  const read = so => reader.read().then(part => {
      if (part.done) {
        return so;
      }
      if (so.length + part.value.length > LONGEST) {
        reader.cancel();
        throw new RangeError('it is longer than ' + LONGEST + ' characters');
      }
      return read(so + part.value);
    });
  return read('');
}

/** What is behind the moment in the address: {@code &seed=9&set=faults.1.for%3D2s}; a promise. */
export function experimentFragment(experiment) {
  const parts = [];
  if (experiment.seed !== experiment.original.seed) {
    parts.push('seed=' + experiment.seed);
  }
  if (experiment.complete && experiment.original.sets.length > 0) {
    parts.push('complete=yes');
  }
  experiment.turned.forEach((value, path) => {
    parts.push('set=' + encodeURIComponent(path + '=' + value));
  });
  const yaml = experiment.isEdited() ? packed(experiment.yaml) : Promise.resolve('');
  return yaml.then(text => (text === '' ? parts : ['yaml=' + text].concat(parts))
      .map(part => '&' + part).join(''));
}

function quoted(text) {
  return '‘' + (text.length > 60 ? text.slice(0, 60) + '…' : text) + '’';
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch (failure) {
    return text;
  }
}

/**
 * Reads an address: a promise of {yaml, seed, sets, refused}, where refused tells in words what it says and this page
 * does not do; of null when it names no moment, but a part of the page.
 */
export function readLink(hash) {
  const found = { yaml: null, seed: null, complete: false, sets: [], refused: [] };
  const parts = hash.slice(1).split('&');
  if (!MOMENT.test(parts[0]) && (parts[0] !== '' || parts.length < 2)) {
    return Promise.resolve(null);
  }
  let yaml = Promise.resolve(null);
  parts.slice(1).forEach(part => {
    const sign = part.indexOf('=');
    const key = part.slice(0, sign);
    const value = part.slice(sign + 1);
    if (key === 'seed' && /^\d{1,18}$/.test(value)) {
      found.seed = value;
    } else if (key === 'seed') {
      found.refused.push('the seed ' + quoted(decoded(value)) + ' is no whole number');
    } else if (key === 'complete') {
      found.complete = true;
    } else if (key === 'set') {
      found.sets.push(decoded(value));
    } else if (key === 'yaml') {
      yaml = Promise.resolve(value).then(unpacked).catch(failure => {
        found.refused.push('the scenario in it cannot be read'
          + (failure instanceof RangeError ? ': ' + failure.message : ''));
        return null;
      });
    } else {
      found.refused.push(quoted(decoded(part)) + ' is unknown');
    }
  });
  return yaml.then(text => {
    found.yaml = text;
    return found;
  });
}

/** The knobs that an address turns, by path; what is not offered goes to the refused. */
export function offeredKnobs(sets, knobs, refused) {
  const turned = new Map();
  sets.forEach(set => {
    const sign = set.indexOf('=');
    const path = sign < 0 ? set : set.slice(0, sign);
    const value = set.slice(sign + 1);
    const knob = knobs.find(one => one.path === path);
    if (!knob) {
      refused.push('this page has no knob for ' + quoted(path));
    } else if (sign < 0) {
      refused.push(quoted('set=' + set) + ' gives no value; expected one as in '
        + quoted('set=' + path + '%3D' + knob.value));
    } else if (knob.values.indexOf(value) < 0) {
      refused.push(quoted(value) + ' is none of the values for ' + quoted(knob.label) + ', which go from '
        + knob.values[0] + ' to ' + knob.values[knob.values.length - 1]);
    } else if (value !== knob.value) {
      turned.set(path, value);
    }
  });
  return turned;
}
