// The simulator in the page. It computes in workers, so that the page never waits for it.

/**
 * How long a call that is no longer wanted may go on; to start a worker again takes about as long.
 */
const GRACE_MILLIS = 1000;
/** A call that takes longer is stopped. */
const LONGEST_MILLIS = 120000;
const CANNOT_START = 'The simulator could not start in this browser. Reload the page, or open it in a current Chrome,'
  + ' Firefox or Safari. You can also run the scenario with the command "anachron run".';

/** This runs in the worker. An engine in JavaScript follows it there, and sets `self.answer`. */
function work() {
  let answer = null;

  /**
   * The functions that the compiled module needs from JavaScript.
   *
   * @suppress {checkTypes} the type checker does not know exceptions of WebAssembly
   */
  function bridge(context) {
    const JAVA = Symbol('java');
    const wrappers = new WeakMap();
    const asJs = failure => {
      const tag = context.exports['teavm.javaException'];
      if (!(failure instanceof WebAssembly.Exception) || !failure.is(tag)) {
        return failure;
      }
      const thrown = failure.getArg(tag, 0);
      const message = context.exports['teavm.exceptionMessage'](thrown);
      return new Error(message === null ? 'no message' : context.exports['teavm.stringToJs'](message));
    };
    const calling = code => (...values) => {
      try {
        return code(...values);
      } catch (failure) {
        throw asJs(failure);
      }
    };
    const identity = value => value;
    const global = name => self[name];
    return {
      teavmMath: Math,
      teavmDate: { currentTimeMillis () { return Date.now(); } },
      'wasm:js-string': {
        fromCharCode (code) { return String.fromCharCode(code); },
        fromCharCodeArray () { throw new Error('not supported'); },
        intoCharCodeArray () { throw new Error('not supported'); },
        concat (first, second) { return first + second; },
        charCodeAt (text, index) { return text.charCodeAt(index); },
        length (text) { return text.length; },
        substring (text, start, end) { return text.substring(start, end); },
      },
      teavm: {
        createWeakRef (value) { return new WeakRef(value); },
        deref (reference) {
          const value = reference.deref();
          return value === undefined ? null : value;
        },
        takeStackTrace () { return { getStack () { return []; } }; },
        decorateException () {},
      },
      teavmJso: {
        stringBuiltinsSupported () { return context.builtins; },
        isUndefined (value) { return value === undefined; },
        isPrimitive (value, type) { return typeof value === type || value === null; },
        instanceOf (value, type) { return value instanceof type; },
        instanceOfOrNull (value, type) { return value === null || value instanceof type; },
        wrapInt: identity,
        unwrapInt: identity,
        unwrapDouble: identity,
        // Only the launcher's quick engine imports these three.
        unwrapBoolean: Number,
        sameRef (one, other) { return one === other; },
        hashCode () { return 0; },
        global,
        getProperty (object, name) { return object === null ? self[name] : object[name]; },
        callMethod0 (object, name) { return (object === null ? self : object)[name](); },
        callFunction1 (code, value) { return code(value); },
        // The page's policy forbids to make code of text, so it has the few such functions ready.
        createFunction1 (parameter, body) {
          const known = {
            [`return ${parameter};`]: identity,
            [`return ${parameter}.toString();`]: String,
            [`return typeof ${parameter}=='undefined';`]: value => value === undefined,
          }[body];
          if (!known) {
            throw new Error('the engine needs a function that this page does not have: ' + body);
          }
          return known;
        },
        createClass () { return () => {}; },
        defineStaticMethod (type, name, code) { type[name] = calling(code); },
        defineFunction (code) { return calling(code); },
        unwrapJavaObject (object) { return object[JAVA]; },
        wrapObject: identity,
        javaObjectToJS (object) {
          const wrapper = wrappers.get(object) || {};
          wrapper[JAVA] = object;
          wrappers.set(object, wrapper);
          return wrapper;
        },
      },
    };
  }

  /**
   * Unpacks LZMA with a known length, by the LZMA specification of Igor Pavlov. A third smaller
   * than what browsers can unpack themselves.
   *
   * @param {Uint8Array} packed with the header of a .lzma file
   * @returns {Uint8Array}
   */
  function unpacked(packed) {
    const contextBits = packed[0] % 9;
    const placeBits = (packed[0] / 9 | 0) % 5;
    const stateMask = (1 << (packed[0] / 45 | 0)) - 1;
    const size = new DataView(packed.buffer, packed.byteOffset).getUint32(5, true);
    const out = new Uint8Array(size);
    // Chances, of 2048, that the next bit is 0; each kind of decision has its own stretch.
    const MATCH = 0, REPEAT = 192, FIRST = 204, SECOND = 216, THIRD = 228, LONG = 240, SLOT = 432,
      SPECIAL = 688, ALIGN = 803, LENGTH = 819, AGAIN = 1333, LITERAL = 1847;
    const chances = new Uint16Array(LITERAL + (0x300 << contextBits + placeBits)).fill(1024);
    let at = 18;
    let range = 0xffffffff;
    let code = new DataView(packed.buffer, packed.byteOffset).getUint32(14);

    function bit(index) {
      const chance = chances[index];
      const bound = (range >>> 11) * chance;
      const one = code >= bound;
      if (one) {
        range -= bound;
        code -= bound;
        chances[index] = chance - (chance >> 5);
      } else {
        range = bound;
        chances[index] = chance + (2048 - chance >> 5);
      }
      if (range < 0x1000000) {
        range = range * 256;
        code = code * 256 + packed[at++];
      }
      return one ? 1 : 0;
    }

    function tree(base, bits) {
      let node = 1;
      for (let i = 0; i < bits; i++) {
        node = node << 1 | bit(base + node);
      }
      return node - (1 << bits);
    }

    function reversed(base, bits) {
      let node = 1;
      let number = 0;
      for (let i = 0; i < bits; i++) {
        const next = bit(base + node);
        node = node << 1 | next;
        number |= next << i;
      }
      return number;
    }

    function direct(bits) {
      let number = 0;
      for (let i = 0; i < bits; i++) {
        range = Math.floor(range / 2);
        const one = code >= range;
        if (one) {
          code -= range;
        }
        number = number * 2 + (one ? 1 : 0);
        if (range < 0x1000000) {
          range = range * 256;
          code = code * 256 + packed[at++];
        }
      }
      return number;
    }

    function length(base, state) {
      if (bit(base) === 0) {
        return tree(base + 2 + (state << 3), 3);
      }
      return bit(base + 1) === 0 ? 8 + tree(base + 130 + (state << 3), 3) : 16 + tree(base + 258, 8);
    }

    function distance(longness) {
      const slot = tree(SLOT + (Math.min(longness, 3) << 6), 6);
      if (slot < 4) {
        return slot;
      }
      const bits = (slot >> 1) - 1;
      const begin = (2 | slot & 1) * Math.pow(2, bits);
      return slot < 14 ? begin + reversed(SPECIAL + begin - slot, bits)
        : begin + direct(bits - 4) * 16 + reversed(ALIGN, 4);
    }

    let state = 0;
    let recent = [0, 0, 0, 0];
    let end = 0;
    while (end < size) {
      const place = end & stateMask;
      if (bit(MATCH + (state << 4) + place) === 0) {
        const before = end === 0 ? 0 : out[end - 1];
        const base = LITERAL
          + 0x300 * (((end & (1 << placeBits) - 1) << contextBits) + (before >> 8 - contextBits));
        let letter = 1;
        if (state >= 7) {
          let same = out[end - recent[0] - 1];
          do {
            const expected = same >> 7 & 1;
            same <<= 1;
            const found = bit(base + (1 + expected << 8) + letter);
            letter = letter << 1 | found;
            if (found !== expected) {
              break;
            }
          } while (letter < 0x100);
        }
        while (letter < 0x100) {
          letter = letter << 1 | bit(base + letter);
        }
        out[end++] = letter;
        state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
        continue;
      }
      let count;
      if (bit(REPEAT + state) === 0) {
        count = length(LENGTH, place);
        recent = [distance(count), recent[0], recent[1], recent[2]];
        state = state < 7 ? 7 : 10;
      } else {
        if (bit(FIRST + state) === 0) {
          if (bit(LONG + (state << 4) + place) === 0) {
            out[end] = out[end - recent[0] - 1];
            end++;
            state = state < 7 ? 9 : 11;
            continue;
          }
        } else {
          const which = bit(SECOND + state) === 0 ? 1 : 2 + bit(THIRD + state);
          recent.unshift(recent.splice(which, 1)[0]);
        }
        count = length(AGAIN, place);
        state = state < 7 ? 8 : 11;
      }
      for (let copied = 0; copied < count + 2; copied++) {
        out[end] = out[end - recent[0] - 1];
        end++;
      }
    }
    return out;
  }

  /**
   * The engine for other workers: a compiled module, or `{ script }`.
   *
   * @suppress {checkTypes} the type checker does not know the option for built-in functions
   */
  function prepared(letters, javascript) {
    const text = atob(letters);
    const packed = new Uint8Array(text.length);
    for (let i = 0; i < packed.length; i++) {
      packed[i] = text.charCodeAt(i);
    }
    const bytes = unpacked(packed);
    return javascript ? { script: new TextDecoder().decode(bytes) }
      : WebAssembly.compile(bytes, { builtins: ['js-string'] });
  }

  /**
   * A browser with these functions rejects a module that imports one with a wrong type (MDN,
   * "WebAssembly JavaScript builtins"). Listing the engine's imports would be simpler, but throws
   * in WebKit.
   *
   * @suppress {checkTypes} the type checker does not know the option for built-in functions
   */
  function hasStringBuiltins() {
    // (module (import "wasm:js-string" "cast" (func)))
    const module = '\x00asm\x01\x00\x00\x00\x01\x04\x01\x60\x00\x00\x02\x17\x01\x0ewasm:js-string\x04cast\x00\x00';
    return !WebAssembly.validate(new TextEncoder().encode(module), { builtins: ['js-string'] });
  }

  /** @suppress {checkTypes} the type checker does not know globals of WebAssembly */
  function started(module) {
    const context = { exports: null, builtins: hasStringBuiltins() };
    const imports = bridge(context);
    const memory = new WebAssembly.Memory({ initial: 64, maximum: 32768 });
    const needs = JSON.parse(new TextDecoder().decode(
      WebAssembly.Module.customSections(module, 'teavm.memoryRequirements')[0]));
    const whole = value => new WebAssembly.Global({ value: 'i32', mutable: false }, value);
    imports.env = { memory };
    imports.teavmMemory = {
      notifyHeapResized () {},
      heapOffset: whole((needs.dataSize + 7) & ~7),
      maxSize: whole(2147483647),
    };
    return WebAssembly.instantiate(module, imports).then(instance => {
      context.exports = instance.exports;
      answer = instance.exports.answer.value;
    });
  }

  let ready = Promise.resolve();
  self.onmessage = event => {
    if (event.data.packed) {
      Promise.resolve().then(() => prepared(event.data.packed, event.data.javascript)).then(engine => {
        self.postMessage(['ok', engine]);
      }).catch(failure => {
        self.postMessage(['wrong', String(failure)]);
      });
      return;
    }
    if (event.data.module) {
      ready = Promise.resolve(event.data.module).then(started);
      return;
    }
    ready.then(() => {
      const ask = answer || self.answer;
      const parts = ask(event.data.question).split('\0');
      return parts[0] !== 'ok' ? parts : ['ok'].concat(Array.from({ length: Number(parts[1]) }, () => ask('next')));
    }).then(parts => {
      self.postMessage(parts);
    }, failure => {
      self.postMessage(['wrong', String(failure && failure.message || failure)]);
    });
  };
}

/** @param {string=} script an engine in JavaScript */
function hired(script) {
  const parts = ['(' + work + ')();\n', script || ''];
  const address = URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }));
  const worker = new Worker(address);
  URL.revokeObjectURL(address);
  return worker;
}

/**
 * Sends a worker one message and gives its answer. A worker that fails is ended.
 *
 * @param {!Worker} worker
 * @param {!Object} message
 * @return {!Promise<?>}
 */
function exchange(worker, message) {
  return new Promise((resolve, reject) => {
    const fail = why => {
      worker.terminate();
      reject(new Error(why));
    };
    worker.onmessage = event => {
      (event.data[0] === 'ok' ? resolve : fail)(event.data[1]);
    };
    worker.onerror = event => {
      event.preventDefault();
      fail(event.message || 'a worker was refused');
    };
    worker.addEventListener('messageerror', () => { fail('a worker could not pass the engine on'); });
    worker.postMessage(message);
  });
}

/** A new worker with the engine in it. */
function workerWith(module) {
  const worker = hired(module.script);
  if (!module.script) {
    worker.postMessage({ module });
  }
  return worker;
}

/** Workers that have the engine and no calls yet. */
const spare = [];

/** Unpacks and compiles an engine. It counts as started only when it has answered a question. */
async function tested(holder) {
  const compiler = hired();
  const module = await exchange(compiler, {
    packed: holder.textContent.trim(),
    javascript: holder.dataset.engine === 'javascript',
  });
  compiler.terminate();
  const worker = workerWith(module);
  await exchange(worker, { question: question('validate', 'name: start', {}) });
  spare.push(worker);
  return module;
}

/** The first engine that starts. */
function prepared(holder) {
  return tested(holder).catch(failure => {
    if (!holder.dataset.instead) {
      throw failure;
    }
    return loaded(holder.dataset.instead).then(tested);
  }).catch((/** ? */ failure) => {
    throw new Error(CANNOT_START + ' (The cause: ' + failure.message + ')');
  });
}

/**
 * Loads the engine in JavaScript, which a site has for browsers in which the other one does not
 * start.
 */
function loaded(file) {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = file;
    script.onload = () => {
      resolve(document.querySelector('script[data-engine=javascript]'));
    };
    script.onerror = () => { reject(new Error(file + ' is missing beside this page')); };
    document.body.appendChild(script);
  });
}

class Line {
  /**
   * One worker and the calls that wait for it.
   */
  constructor(engine) {
    this.engine = engine;
    this.waiting = [];
    this.current = null;
    this.worker = null;
  }

  /**
   * @param {string} question
   * @param {!AbortSignal=} signal
   */
  call(question, signal) {
    return new Promise((resolve, reject) => {
      const call = { question, resolve, reject, begun: 0, timer: 0 };
      if (signal) {
        signal.addEventListener('abort', () => { this.drop(call); }, { once: true });
      }
      if (signal && signal.aborted) {
        this.drop(call);
        return;
      }
      this.waiting.push(call);
      this.next();
    });
  }

  next() {
    if (this.current !== null || this.waiting.length === 0) {
      return;
    }
    const call = this.waiting.shift();
    this.current = call;
    this.engine().then(module => {
      this.worker = this.worker || this.started(module);
      call.begun = performance.now();
      call.timer = setTimeout(() => {
        this.dismiss(new Error('this takes more than two minutes, too long for a page; run it with the'
          + ' command line'));
      }, LONGEST_MILLIS);
      this.worker.postMessage({ question: call.question });
    }).catch(failure => { this.dismiss(failure); });
  }

  started(module) {
    const worker = spare.pop() || workerWith(module);
    worker.onmessage = event => {
      const parts = event.data;
      const call = this.current;
      this.current = null;
      clearTimeout(call.timer);
      if (parts[0] === 'ok') {
        call.resolve(parts.slice(1));
      } else {
        call.reject(new Error(parts[1]));
      }
      this.next();
    };
    worker.onerror = event => {
      this.dismiss(new Error(event.message || CANNOT_START));
    };
    return worker;
  }

  /** Ends the worker in the midst of a call. */
  dismiss(failure) {
    const call = this.current;
    this.current = null;
    if (this.worker) {
      this.worker.terminate();
      this.worker = null;
    }
    if (call) {
      clearTimeout(call.timer);
      call.reject(failure);
    }
    this.next();
  }

  /** Gives a call up. If it is under way, it may go on for a moment: often it is nearly done. */
  drop(call) {
    call.reject(new DOMException('a newer call took its place', 'AbortError'));
    this.waiting = this.waiting.filter(other => other !== call);
    if (this.current === call && call.begun > 0) {
      clearTimeout(call.timer);
      call.timer = setTimeout(() => {
        this.dismiss(new Error('ended'));
      }, Math.max(0, call.begun + GRACE_MILLIS - performance.now()));
    }
  }
}

function question(kind, yaml, changes) {
  const made = document.querySelector('meta[name=generator]');
  const version = changes.version || (made ? made.content.replace('Anachron ', '') : '');
  const variants = changes.variants || (changes.variant ? [changes.variant] : []);
  const set = changes.set || [];
  const sets = Array.isArray(set) ? set
    : Object.keys(set).map(path => path + '=' + set[path]);
  const seed = changes.seed === undefined || changes.seed === null ? '' : changes.seed;
  return [kind, version, changes.name || '', seed, variants.length].concat(variants, yaml, sets)
    .map(part => String(part).replace(/\0/g, '\ufffd'))
    .join('\0');
}

const holder = document.querySelector('script[data-engine]');
let preparation = null;
const engine = () => {
  preparation = preparation || prepared(holder);
  return preparation;
};
const shown = new Line(engine);
const behind = new Line(engine);
const newest = {};

/** A call that takes the place of an older one of its kind. */
function latest(kind, yaml, changes) {
  const line = changes.beside ? behind : shown;
  const place = kind + (changes.beside ? ' beside' : '');
  if (newest[place]) {
    newest[place].abort();
  }
  const controller = new AbortController();
  newest[place] = controller;
  if (changes.signal) {
    changes.signal.addEventListener('abort', () => { controller.abort(); }, { once: true });
  }
  return line.call(question(kind, yaml, changes), controller.signal);
}

/** What a run found, as JSON. */
function found(what, yaml, given) {
  engine().then(module => {
    shown.worker = shown.worker || shown.started(module); // the reader's next change finds it ready
  }, () => {});
  return behind.call(question(what, yaml, given), given.signal)
    .then(parts => JSON.parse(parts[0]));
}

window.anachron = {
  /** Whether this page has an engine. */
  ready: holder !== null,

  /**
   * Runs a scenario. Several calls wait for each other; `signal` gives one up.
   *
   * @param {string} yaml the scenario
   * @param {!Changes=} changes
   * @returns {!Promise<!Object>} what `result.json` holds
   */
  run (yaml, changes) {
    return found('run', yaml, changes || {});
  },

  /**
   * Runs a scenario and says how the page marks each variant.
   *
   * @param {string} yaml the scenario
   * @param {!Changes=} changes
   * @returns {!Promise<!Object>} what `result.json` holds, and the `mark` of each variant
   */
  marked (yaml, changes) {
    return found('marked', yaml, changes || {});
  },

  /**
   * Runs a scenario for the page; a newer call ends this one with an `AbortError`.
   *
   * @param {string} yaml the scenario
   * @param {!Changes=} changes
   * @returns {!Promise<{html: string, scenario: string, films: !Array<string>}>} the body of the
   *   report, the seed, text and knobs of the scenario, and each film; the latter as JSON
   */
  page (yaml, changes) {
    return latest('page', yaml, changes || {})
      .then(parts => ({ html: parts[0], scenario: parts[1], films: parts.slice(2) }));
  },

  /**
   * Runs a scenario where `page` runs the next one, which then need not wait for compilers.
   *
   * @param {string} yaml the scenario
   * @param {!Changes=} changes
   */
  rehearse (yaml, changes) {
    const given = changes || {};
    return shown.call(question('page', yaml, given), given.signal);
  },

  /**
   * Runs a scenario as the solution of an exercise.
   *
   * @param {string} yaml what a reader made
   * @param {!Changes} changes
   * @param {string} exercise its text, as a page with exercises holds it
   * @param {string} start the scenario that it began with
   * @return {!Promise<!Attempt>}
   */
  attempt (yaml, changes, exercise, start) {
    return found('attempt', yaml, Object.assign({}, changes, { variants: [exercise, start] }));
  },

  /**
   * Asks about a run that a reader has taken over.
   *
   * @param {string} yaml the scenario
   * @param {!Changes} changes
   * @param {!Array<string>} asked as dev.anachron.browser.Workbench takes it
   * @return {!Promise<?>}
   */
  takeOver (yaml, changes, asked) {
    return (changes.beside ? behind : shown).call(question('take-over', yaml, Object.assign({}, changes, { variants: asked })))
      .then(parts => JSON.parse(parts[0]));
  },

  /**
   * @param {string} yaml a scenario that was stored in an earlier format
   * @returns {!Promise<string>} today's text of it
   */
  migrated (yaml) {
    return behind.call(question('stored', yaml, {})).then(parts => parts[0]);
  },

  /**
   * Checks a scenario; a newer call ends this one with an `AbortError`.
   *
   * @param {string} yaml the scenario
   * @param {!Changes=} changes
   * @returns {!Promise<!Array<!Problem>>} all that is wrong with it
   */
  validate (yaml, changes) {
    return latest('validate', yaml, changes || {})
      .then(parts => JSON.parse(parts[0]));
  },
};
