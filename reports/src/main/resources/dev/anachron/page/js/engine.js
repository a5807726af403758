// The simulator in the page. It computes in workers, so that the page never waits for it.
(function () {
  'use strict';

  /** How long a call that is no longer wanted may go on; to start a worker again takes about as long. */
  var GRACE_MILLIS = 1000;
  /** A call that takes longer is stopped. */
  var LONGEST_MILLIS = 120000;
  var CANNOT_START = 'The simulator could not start in this browser. Reload the page, or open it in a current Chrome,'
    + ' Firefox or Safari. You can also run the scenario with the command "anachron run".';

  /** This runs in the worker. An engine in JavaScript follows it there, and sets `self.answer`. */
  function work() {
    var answer = null;

    /**
     * The functions that the compiled module needs from JavaScript.
     *
     * @suppress {checkTypes} the type checker does not know exceptions of WebAssembly
     */
    function bridge(context) {
      var JAVA = Symbol('java');
      var wrappers = new WeakMap();
      var asJs = function (failure) {
        var tag = context.exports['teavm.javaException'];
        if (!(failure instanceof WebAssembly.Exception) || !failure.is(tag)) {
          return failure;
        }
        var thrown = failure.getArg(tag, 0);
        var message = context.exports['teavm.exceptionMessage'](thrown);
        return new Error(message === null ? 'no message' : context.exports['teavm.stringToJs'](message));
      };
      var calling = function (code) {
        return function () {
          try {
            return code.apply(null, arguments);
          } catch (failure) {
            throw asJs(failure);
          }
        };
      };
      var identity = function (value) { return value; };
      var global = function (name) { return self[name]; };
      return {
        teavmMath: Math,
        teavmDate: { currentTimeMillis: function () { return Date.now(); } },
        'wasm:js-string': {
          fromCharCode: function (code) { return String.fromCharCode(code); },
          fromCharCodeArray: function () { throw new Error('not supported'); },
          intoCharCodeArray: function () { throw new Error('not supported'); },
          concat: function (first, second) { return first + second; },
          charCodeAt: function (text, index) { return text.charCodeAt(index); },
          length: function (text) { return text.length; },
          substring: function (text, start, end) { return text.substring(start, end); },
        },
        teavm: {
          createWeakRef: function (value) { return new WeakRef(value); },
          deref: function (reference) {
            var value = reference.deref();
            return value === undefined ? null : value;
          },
          takeStackTrace: function () { return { getStack: function () { return []; } }; },
          decorateException: function () {},
        },
        teavmJso: {
          stringBuiltinsSupported: function () { return context.builtins; },
          isUndefined: function (value) { return value === undefined; },
          isPrimitive: function (value, type) { return typeof value === type || value === null; },
          instanceOf: function (value, type) { return value instanceof type; },
          instanceOfOrNull: function (value, type) { return value === null || value instanceof type; },
          wrapInt: identity,
          unwrapInt: identity,
          unwrapDouble: identity,
          global: global,
          getProperty: function (object, name) { return object === null ? self[name] : object[name]; },
          callMethod0: function (object, name) { return (object === null ? self : object)[name](); },
          callFunction1: function (code, value) { return code(value); },
          // The page's policy forbids to make code of text; the only such function returns its argument.
          createFunction1: function (parameter, body) {
            if (body !== 'return ' + parameter + ';') {
              throw new Error('the engine needs a function that this page does not have: ' + body);
            }
            return identity;
          },
          createClass: function () { return function () {}; },
          defineStaticMethod: function (type, name, code) { type[name] = calling(code); },
          defineFunction: function (code) { return calling(code); },
          unwrapJavaObject: function (object) { return object[JAVA]; },
          wrapObject: identity,
          javaObjectToJS: function (object) {
            var wrapper = wrappers.get(object) || {};
            wrapper[JAVA] = object;
            wrappers.set(object, wrapper);
            return wrapper;
          },
        },
      };
    }

    /**
     * Unpacks LZMA with a known length, by the LZMA specification of Igor Pavlov. A third smaller than what browsers
     * can unpack themselves.
     *
     * @param {Uint8Array} packed with the header of a .lzma file
     * @returns {Uint8Array}
     */
    function unpacked(packed) {
      var contextBits = packed[0] % 9;
      var placeBits = (packed[0] / 9 | 0) % 5;
      var stateMask = (1 << (packed[0] / 45 | 0)) - 1;
      var size = new DataView(packed.buffer, packed.byteOffset).getUint32(5, true);
      var out = new Uint8Array(size);
      // Chances, of 2048, that the next bit is 0; each kind of decision has its own stretch.
      var MATCH = 0, REPEAT = 192, FIRST = 204, SECOND = 216, THIRD = 228, LONG = 240, SLOT = 432,
        SPECIAL = 688, ALIGN = 803, LENGTH = 819, AGAIN = 1333, LITERAL = 1847;
      var chances = new Uint16Array(LITERAL + (0x300 << contextBits + placeBits)).fill(1024);
      var at = 18;
      var range = 0xffffffff;
      var code = new DataView(packed.buffer, packed.byteOffset).getUint32(14);

      function bit(index) {
        var chance = chances[index];
        var bound = (range >>> 11) * chance;
        var one = code >= bound;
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
        var node = 1;
        for (var i = 0; i < bits; i++) {
          node = node << 1 | bit(base + node);
        }
        return node - (1 << bits);
      }

      function reversed(base, bits) {
        var node = 1;
        var number = 0;
        for (var i = 0; i < bits; i++) {
          var next = bit(base + node);
          node = node << 1 | next;
          number |= next << i;
        }
        return number;
      }

      function direct(bits) {
        var number = 0;
        for (var i = 0; i < bits; i++) {
          range = Math.floor(range / 2);
          var one = code >= range;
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
        var slot = tree(SLOT + (Math.min(longness, 3) << 6), 6);
        if (slot < 4) {
          return slot;
        }
        var bits = (slot >> 1) - 1;
        var begin = (2 | slot & 1) * Math.pow(2, bits);
        return slot < 14 ? begin + reversed(SPECIAL + begin - slot, bits)
          : begin + direct(bits - 4) * 16 + reversed(ALIGN, 4);
      }

      var state = 0;
      var recent = [0, 0, 0, 0];
      var end = 0;
      while (end < size) {
        var place = end & stateMask;
        if (bit(MATCH + (state << 4) + place) === 0) {
          var before = end === 0 ? 0 : out[end - 1];
          var base = LITERAL
            + 0x300 * (((end & (1 << placeBits) - 1) << contextBits) + (before >> 8 - contextBits));
          var letter = 1;
          if (state >= 7) {
            var same = out[end - recent[0] - 1];
            do {
              var expected = same >> 7 & 1;
              same <<= 1;
              var found = bit(base + (1 + expected << 8) + letter);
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
        var count;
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
            var which = bit(SECOND + state) === 0 ? 1 : 2 + bit(THIRD + state);
            recent.unshift(recent.splice(which, 1)[0]);
          }
          count = length(AGAIN, place);
          state = state < 7 ? 8 : 11;
        }
        for (var copied = 0; copied < count + 2; copied++) {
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
      var text = atob(letters);
      var packed = new Uint8Array(text.length);
      for (var i = 0; i < packed.length; i++) {
        packed[i] = text.charCodeAt(i);
      }
      var bytes = unpacked(packed);
      return javascript ? { script: new TextDecoder().decode(bytes) }
        : WebAssembly.compile(bytes, { builtins: ['js-string'] });
    }

    /**
     * A browser with these functions rejects a module that imports one with a wrong type (MDN, "WebAssembly JavaScript
     * builtins"). Listing the engine's imports would be simpler, but throws in WebKit.
     *
     * @suppress {checkTypes} the type checker does not know the option for built-in functions
     */
    function hasStringBuiltins() {
      // (module (import "wasm:js-string" "cast" (func)))
      var module = '\x00asm\x01\x00\x00\x00\x01\x04\x01\x60\x00\x00\x02\x17\x01\x0ewasm:js-string\x04cast\x00\x00';
      return !WebAssembly.validate(new TextEncoder().encode(module), { builtins: ['js-string'] });
    }

    /** @suppress {checkTypes} the type checker does not know globals of WebAssembly */
    function started(module) {
      var context = { exports: null, builtins: hasStringBuiltins() };
      var imports = bridge(context);
      var memory = new WebAssembly.Memory({ initial: 64, maximum: 32768 });
      var needs = JSON.parse(new TextDecoder().decode(
        WebAssembly.Module.customSections(module, 'teavm.memoryRequirements')[0]));
      var whole = function (value) { return new WebAssembly.Global({ value: 'i32', mutable: false }, value); };
      imports.env = { memory: memory };
      imports.teavmMemory = {
        notifyHeapResized: function () {},
        heapOffset: whole((needs.dataSize + 7) & ~7),
        maxSize: whole(2147483647),
      };
      return WebAssembly.instantiate(module, imports).then(function (instance) {
        context.exports = instance.exports;
        answer = instance.exports.answer.value;
      });
    }

    var ready = Promise.resolve();
    self.onmessage = function (event) {
      if (event.data.packed) {
        Promise.resolve().then(function () {
          return prepared(event.data.packed, event.data.javascript);
        }).then(function (engine) {
          self.postMessage(['ok', engine]);
        }).catch(function (failure) {
          self.postMessage(['wrong', String(failure)]);
        });
        return;
      }
      if (event.data.module) {
        ready = Promise.resolve(event.data.module).then(started);
        return;
      }
      ready.then(function () {
        var ask = answer || self.answer;
        var parts = ask(event.data.question).split('\0');
        return parts[0] !== 'ok' ? parts : ['ok'].concat(Array.from({ length: Number(parts[1]) }, function () {
          return ask('next');
        }));
      }).then(function (parts) {
        self.postMessage(parts);
      }, function (failure) {
        self.postMessage(['wrong', String(failure && failure.message || failure)]);
      });
    };
  }

  /** @param {string=} script an engine in JavaScript */
  function hired(script) {
    var parts = ['(' + work + ')();\n', script || ''];
    var address = URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }));
    var worker = new Worker(address);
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
    return new Promise(function (resolve, reject) {
      var fail = function (why) {
        worker.terminate();
        reject(new Error(why));
      };
      worker.onmessage = function (event) {
        (event.data[0] === 'ok' ? resolve : fail)(event.data[1]);
      };
      worker.onerror = function (event) {
        event.preventDefault();
        fail(event.message || 'a worker was refused');
      };
      worker.addEventListener('messageerror', function () { fail('a worker could not pass the engine on'); });
      worker.postMessage(message);
    });
  }

  /** A new worker with the engine in it. */
  function workerWith(module) {
    var worker = hired(module.script);
    if (!module.script) {
      worker.postMessage({ module: module });
    }
    return worker;
  }

  /** Workers that have the engine and no calls yet. */
  var spare = [];

  /** Unpacks and compiles an engine. It counts as started only when it has answered a question. */
  async function tested(holder) {
    var compiler = hired();
    var module = await exchange(compiler, {
      packed: holder.textContent.trim(),
      javascript: holder.dataset.engine === 'javascript',
    });
    compiler.terminate();
    var worker = workerWith(module);
    await exchange(worker, { question: question('validate', 'name: start', {}) });
    spare.push(worker);
    return module;
  }

  /** The first engine that starts. */
  function prepared(holder) {
    return tested(holder).catch(function (failure) {
      if (!holder.dataset.instead) {
        throw failure;
      }
      return loaded(holder.dataset.instead).then(tested);
    }).catch(function (/** ? */ failure) {
      throw new Error(CANNOT_START + ' (The cause: ' + failure.message + ')');
    });
  }

  /** Loads the engine in JavaScript, which a site has for browsers in which the other one does not start. */
  function loaded(file) {
    return new Promise(function (resolve, reject) {
      var script = document.createElement('script');
      script.src = file;
      script.onload = function () {
        resolve(document.querySelector('script[data-engine=javascript]'));
      };
      script.onerror = function () { reject(new Error(file + ' is missing beside this page')); };
      document.body.appendChild(script);
    });
  }

  /**
   * One worker and the calls that wait for it.
   *
   * @constructor
   */
  function Line(engine) {
    this.engine = engine;
    this.waiting = [];
    this.current = null;
    this.worker = null;
  }

  Line.prototype = {
    /**
     * @param {string} question
     * @param {!AbortSignal=} signal
     */
    call: function (question, signal) {
      var line = this;
      return new Promise(function (resolve, reject) {
        var call = { question: question, resolve: resolve, reject: reject, begun: 0, timer: 0 };
        if (signal) {
          signal.addEventListener('abort', function () { line.drop(call); }, { once: true });
        }
        if (signal && signal.aborted) {
          line.drop(call);
          return;
        }
        line.waiting.push(call);
        line.next();
      });
    },

    next: function () {
      var line = this;
      if (this.current !== null || this.waiting.length === 0) {
        return;
      }
      var call = this.waiting.shift();
      this.current = call;
      this.engine().then(function (module) {
        line.worker = line.worker || line.started(module);
        call.begun = performance.now();
        call.timer = setTimeout(function () {
          line.dismiss(new Error('this takes more than two minutes, too long for a page; run it with the'
            + ' command line'));
        }, LONGEST_MILLIS);
        line.worker.postMessage({ question: call.question });
      }).catch(function (failure) { line.dismiss(failure); });
    },

    started: function (module) {
      var line = this;
      var worker = spare.pop() || workerWith(module);
      worker.onmessage = function (event) {
        var parts = event.data;
        var call = line.current;
        line.current = null;
        clearTimeout(call.timer);
        if (parts[0] === 'ok') {
          call.resolve(parts.slice(1));
        } else {
          call.reject(new Error(parts[1]));
        }
        line.next();
      };
      worker.onerror = function (event) {
        line.dismiss(new Error(event.message || CANNOT_START));
      };
      return worker;
    },

    /** Ends the worker in the midst of a call. */
    dismiss: function (failure) {
      var call = this.current;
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
    },

    /** Gives a call up. If it is under way, it may go on for a moment: often it is nearly done. */
    drop: function (call) {
      var line = this;
      call.reject(new DOMException('a newer call took its place', 'AbortError'));
      this.waiting = this.waiting.filter(function (other) { return other !== call; });
      if (this.current === call && call.begun > 0) {
        clearTimeout(call.timer);
        call.timer = setTimeout(function () {
          line.dismiss(new Error('ended'));
        }, Math.max(0, call.begun + GRACE_MILLIS - performance.now()));
      }
    },
  };

  function question(kind, yaml, changes) {
    var made = document.querySelector('meta[name=generator]');
    var version = changes.version || (made ? made.content.replace('Anachron ', '') : '');
    var variants = changes.variants || (changes.variant ? [changes.variant] : []);
    var set = changes.set || [];
    var sets = Array.isArray(set) ? set
      : Object.keys(set).map(function (path) { return path + '=' + set[path]; });
    var seed = changes.seed === undefined || changes.seed === null ? '' : changes.seed;
    return [kind, version, changes.name || '', seed, variants.length].concat(variants, yaml, sets)
      .map(function (part) { return String(part).replace(/\0/g, '\ufffd'); })
      .join('\0');
  }

  var holder = document.querySelector('script[data-engine]');
  var preparation = null;
  var engine = function () {
    preparation = preparation || prepared(holder);
    return preparation;
  };
  var shown = new Line(engine);
  var behind = new Line(engine);
  var newest = {};

  /** A call that takes the place of an older one of its kind. */
  function latest(kind, yaml, changes) {
    var line = changes.beside ? behind : shown;
    var place = kind + (changes.beside ? ' beside' : '');
    if (newest[place]) {
      newest[place].abort();
    }
    var controller = new AbortController();
    newest[place] = controller;
    if (changes.signal) {
      changes.signal.addEventListener('abort', function () { controller.abort(); }, { once: true });
    }
    return line.call(question(kind, yaml, changes), controller.signal);
  }

  /** What a run found, as JSON. */
  function found(what, yaml, given) {
    engine().then(function (module) {
      shown.worker = shown.worker || shown.started(module); // the reader's next change finds it ready
    }, function () {});
    return behind.call(question(what, yaml, given), given.signal)
      .then(function (parts) { return JSON.parse(parts[0]); });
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
    run: function (yaml, changes) {
      return found('run', yaml, changes || {});
    },

    /**
     * Runs a scenario and says how the page marks each variant.
     *
     * @param {string} yaml the scenario
     * @param {!Changes=} changes
     * @returns {!Promise<!Object>} what `result.json` holds, and the `mark` of each variant
     */
    marked: function (yaml, changes) {
      return found('marked', yaml, changes || {});
    },

    /**
     * Runs a scenario for the page; a newer call ends this one with an `AbortError`.
     *
     * @param {string} yaml the scenario
     * @param {!Changes=} changes
     * @returns {!Promise<{html: string, knobs: string, films: !Array<string>}>} the body of the report, what can be turned in
     *   the scenario, and each film; the latter as JSON
     */
    page: function (yaml, changes) {
      return latest('page', yaml, changes || {})
        .then(function (parts) { return { html: parts[0], knobs: parts[1], films: parts.slice(2) }; });
    },

    /**
     * Runs a scenario where `page` runs the next one, which then need not wait for compilers.
     *
     * @param {string} yaml the scenario
     * @param {!Changes=} changes
     */
    rehearse: function (yaml, changes) {
      var given = changes || {};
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
    attempt: function (yaml, changes, exercise, start) {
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
    takeOver: function (yaml, changes, asked) {
      return (changes.beside ? behind : shown).call(question('take-over', yaml, Object.assign({}, changes, { variants: asked })))
        .then(function (parts) { return JSON.parse(parts[0]); });
    },

    /**
     * Checks a scenario; a newer call ends this one with an `AbortError`.
     *
     * @param {string} yaml the scenario
     * @param {!Changes=} changes
     * @returns {!Promise<!Array<!Problem>>} all that is wrong with it
     */
    validate: function (yaml, changes) {
      return latest('validate', yaml, changes || {})
        .then(function (parts) { return JSON.parse(parts[0]); });
    },
  };
}());
