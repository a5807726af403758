// The address holds the experiment: its changes, the variant and the moment. What a stranger's
// address says is data.
import { decodeBase64 } from './film.js';

const LONGEST = 100000;
/** The format of the scenario in a link, as in dev.anachron.result.ScenarioHeader. */
export const FORMAT = 5;
/**
 * The variant, its moment and its step, as in {@code variant-1@2.196114s/9}. Changes follow, each
 * after an &.
 */
const PLACE = /^(?:(variant-\d+)|([^@&]+)@(\d+(?:\.\d+)?)s(?:\/(\d+))?)?$/;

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

/**
 * Today's text of the scenario in a link. A link that names no format has format 1.
 *
 * @param {string} yaml
 * @param {number} format the format that the link names
 * @return {!Promise<string>}
 */
export function todaysText(yaml, format) {
  const header = format > 1 ? '# Written by Anachron link in format ' + format + '.\n' : '';
  return format >= FORMAT ? Promise.resolve(yaml) : window.anachron.migrated(header + yaml);
}

/** Whether a text is a whole number of 64 bits. */
export function isSeed(text) {
  return /^-?\d{1,19}$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/** What is behind the moment in the address: {@code &seed=9&set=faults.1.for%3D2s}; a promise. */
export function experimentFragment(experiment) {
  const parts = [];
  // A link without a seed has that of its text.
  if (experiment.seed !== (experiment.isEdited() ? null : experiment.original.seed)) {
    parts.push('seed=' + experiment.seed);
  }
  if (experiment.complete && (experiment.original.sets.length > 0 || experiment.original.written !== experiment.original.yaml)) {
    parts.push('complete=yes');
  }
  experiment.turned.forEach((value, path) => {
    parts.push('set=' + encodeURIComponent(path + '=' + value));
  });
  const yaml = experiment.isEdited() ? packed(experiment.yaml) : Promise.resolve('');
  return yaml.then(text => (text === '' ? parts : ['format=' + FORMAT, 'yaml=' + text].concat(parts))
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
 * @return {{head: ?Array<string>, parts: !Array<string>}} the head is null if the fragment is not
 *     about a run
 */
function split(/** string */ fragment) {
  const [first, ...parts] = fragment.slice(1).split('&');
  const head = PLACE.exec(decoded(first));
  return { head, parts: head ? parts : [] };
}

/**
 * Reads where an address leads. A bare name is that of a part of the page.
 *
 * @param {string} fragment
 * @return {!LinkedPlace}
 */
export function readPlace(fragment) {
  const { head, parts } = split(fragment);
  const part = head ? parts.find(one => one.startsWith('part='))?.slice('part='.length) ?? '' : fragment.slice(1);
  return { anchor: head?.[1] ?? head?.[2] ?? '', nanos: head?.[3] ? Math.round(Number(head[3]) * 1e9) : null, step: Number(head?.[4] ?? 0) - 1,
    part: document.getElementById(decoded(part))?.id ?? '', isEdited: parts.some(one => one.startsWith('yaml=')) };
}

/**
 * Reads the changes in an address: a promise of {yaml, seed, sets, refused}, where refused tells in
 * words what it says and this page does not do.
 */
export function readLink(fragment) {
  const found = { yaml: null, seed: null, complete: false, sets: [], refused: [] };
  let yaml = Promise.resolve(null);
  const { parts } = split(fragment);
  const format = Number(parts.find(part => part.startsWith('format='))?.slice('format='.length) ?? 1);
  parts.forEach(part => {
    const sign = part.indexOf('=');
    const key = part.slice(0, sign);
    const value = part.slice(sign + 1);
    if (key === 'seed' && isSeed(value)) {
      found.seed = value;
    } else if (key === 'seed') {
      found.refused.push('the seed ' + quoted(decoded(value)) + ' is no whole number');
    } else if (key === 'complete') {
      found.complete = true;
    } else if (key === 'set') {
      found.sets.push(decoded(value));
    } else if (key === 'yaml') {
      yaml = Promise.resolve(value).then(unpacked).then(text => todaysText(text, format)).catch(failure => {
        found.refused.push('the scenario in it cannot be read'
          + (failure instanceof RangeError ? ': ' + failure.message : ''));
        return null;
      });
    } else if (key !== 'part' && !(key === 'format' && Number(value) <= FORMAT)) {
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
