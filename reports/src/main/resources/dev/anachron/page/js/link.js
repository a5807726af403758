// The address holds the experiment: its changes, the variant and the moment. What a stranger's address says is data.
(function () {
  'use strict';

  var LONGEST = 100000;
  var MOMENT = /^[\w-]+(?:@|%40)\d+(?:\.\d+)?s$/;

  function base64(bytes) {
    var text = '';
    bytes.forEach(function (one) { text += String.fromCharCode(one); });
    return btoa(text).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
  }

  function packed(text) {
    var stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    return new Response(stream).arrayBuffer().then(function (bytes) {
      return base64(new Uint8Array(bytes));
    });
  }

  /**
   * Stops at a limit: a small text may unpack into a large one.
   *
   * @suppress {checkTypes} the type checker takes streams of text for none
   */
  function unpacked(text) {
    var bytes = Anachron.bytes(text.replace(/-/g, '+').replace(/_/g, '/'));
    var reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
      .pipeThrough(new TextDecoderStream()).getReader();
    var read = function (so) {
      return reader.read().then(function (part) {
        if (part.done) {
          return so;
        }
        if (so.length + part.value.length > LONGEST) {
          reader.cancel();
          throw new RangeError('it is longer than ' + LONGEST + ' characters');
        }
        return read(so + part.value);
      });
    };
    return read('');
  }

  Anachron.packed = packed;
  Anachron.unpacked = unpacked;

  /** What is behind the moment in the address: {@code &seed=9&set=faults.1.for%3D2s}; a promise. */
  Anachron.fragment = function (experiment) {
    var parts = [];
    if (experiment.seed !== experiment.original.seed) {
      parts.push('seed=' + experiment.seed);
    }
    if (experiment.complete && experiment.original.sets.length > 0) {
      parts.push('complete=yes');
    }
    experiment.turned.forEach(function (value, path) {
      parts.push('set=' + encodeURIComponent(path + '=' + value));
    });
    var yaml = experiment.isEdited() ? packed(experiment.yaml) : Promise.resolve('');
    return yaml.then(function (text) {
      return (text === '' ? parts : ['yaml=' + text].concat(parts))
        .map(function (part) { return '&' + part; }).join('');
    });
  };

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
  Anachron.readLink = function (hash) {
    var found = { yaml: null, seed: null, complete: false, sets: [], refused: [] };
    var parts = hash.slice(1).split('&');
    if (!MOMENT.test(parts[0]) && (parts[0] !== '' || parts.length < 2)) {
      return Promise.resolve(null);
    }
    var yaml = Promise.resolve(null);
    parts.slice(1).forEach(function (part) {
      var sign = part.indexOf('=');
      var key = part.slice(0, sign);
      var value = part.slice(sign + 1);
      if (key === 'seed' && /^\d{1,18}$/.test(value)) {
        found.seed = value;
      } else if (key === 'seed') {
        found.refused.push('the seed ' + quoted(decoded(value)) + ' is no whole number');
      } else if (key === 'complete') {
        found.complete = true;
      } else if (key === 'set') {
        found.sets.push(decoded(value));
      } else if (key === 'yaml') {
        yaml = Promise.resolve(value).then(unpacked).catch(function (failure) {
          found.refused.push('the scenario in it cannot be read'
            + (failure instanceof RangeError ? ': ' + failure.message : ''));
          return null;
        });
      } else {
        found.refused.push(quoted(decoded(part)) + ' is unknown');
      }
    });
    return yaml.then(function (text) {
      found.yaml = text;
      return found;
    });
  };

  /** The knobs that an address turns, by path; what is not offered goes to the refused. */
  Anachron.offered = function (sets, knobs, refused) {
    var turned = new Map();
    sets.forEach(function (set) {
      var sign = set.indexOf('=');
      var path = sign < 0 ? set : set.slice(0, sign);
      var value = set.slice(sign + 1);
      var knob = knobs.find(function (one) { return one.path === path; });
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
  };
}());
