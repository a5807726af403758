// What happened, as the page holds it: dev.anachron.player.Film, unpacked.
(function () {
  'use strict';

  var NONE = -1;

  /** The last place of a sorted column that is not above a number; -1 when all are. */
  function lastNotAbove(column, number) {
    var low = 0;
    var high = column.length;
    while (low < high) {
      var middle = (low + high) >> 1;
      if (column[middle] <= number) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }

  function summed(differences) {
    var column = new Float64Array(differences.length);
    var sum = 0;
    for (var i = 0; i < differences.length; i++) {
      sum += differences[i];
      column[i] = sum;
    }
    return column;
  }

  /** When each ended: never is after the end of the run. */
  function ends(begins, lengths) {
    var column = new Float64Array(lengths.length);
    for (var row = 0; row < lengths.length; row++) {
      column[row] = lengths[row] < 0 ? Infinity : begins[row] + lengths[row];
    }
    return column;
  }

  /**
   * @constructor
   * @extends {FilmData}
   */
  Anachron.Film = function (data, number) {
    Object.assign(this, data);
    this.number = number;
    var sent = summed(data.messages.sent);
    var invoked = summed(data.operations.invoked);
    // The data stays as it is: the same film may be shown again.
    this.events = /** @type {!FilmEvents} */ (Object.assign({}, data.events, { at: summed(data.events.at) }));
    this.messages = /** @type {!FilmMessages} */ (Object.assign({}, data.messages, { sent: sent,
      ended: ends(sent, data.messages.ended), arrived: ends(sent, data.messages.arrived) }));
    this.operations = /** @type {!FilmOperations} */ (Object.assign({}, data.operations, { invoked: invoked,
      returned: ends(invoked, data.operations.returned) }));
    this.kind = /** @type {!EventKinds} */ ({});
    data.kinds.forEach(function (kind, i) { this.kind[kind] = i; }, this);
    this.rowOf = new Map();
    this.operations.id.forEach(function (id, row) { this.rowOf.set(id, row); }, this);
    this.latestEnd = runningMaximum(this.operations.returned);
    this.byEnd = ordered(this.messages.ended);
    this.begun = ordered(this.messages.sent);
    this.eventOf = this.firstAndLast();
    this.processes = this.processSpans();
  };

  function runningMaximum(column) {
    var most = new Float64Array(column.length);
    for (var i = 0; i < column.length; i++) {
      most[i] = i === 0 ? column[0] : Math.max(most[i - 1], column[i]);
    }
    return most;
  }

  /** The rows in the order of a column, with the sorted column itself. */
  function ordered(column) {
    var rows = new Uint32Array(column.length);
    var sorted = true;
    for (var row = 0; row < rows.length; row++) {
      rows[row] = row;
      sorted = sorted && (row === 0 || column[row - 1] <= column[row]);
    }
    if (sorted) {
      return { rows: rows, at: column };
    }
    rows.sort(function (a, b) { return column[a] - column[b] || a - b; });
    return { rows: rows, at: Float64Array.from(rows, function (at) { return column[at]; }) };
  }

  Anachron.Film.prototype = {
    word: function (number) {
      return number === NONE ? '' : this.words[number];
    },

    name: function (party) {
      return party === NONE ? '' : this.parties[party].name;
    },

    /** The last event that has happened; -1 before the first. */
    eventAt: function (nanos) {
      return lastNotAbove(this.events.at, nanos);
    },

    /** Where a window is in which nothing is left out; null between them. */
    windowAt: function (nanos) {
      return this.windows.find(function (one) {
        return nanos >= one.fromNanos && nanos <= one.toNanos;
      }) || null;
    },

    isMessage: function (event) {
      return this.events.kind[event] <= this.kind.dropped && this.events.link[event] !== NONE;
    },

    /** What happened, as the transcript says it, without the time. */
    text: function (event) {
      if (!this.isMessage(event)) {
        return this.word(this.events.text[event]);
      }
      var row = this.events.link[event];
      var text = this.word(this.messages.text[row]);
      var kind = this.events.kind[event];
      if (kind === this.kind.sent) {
        return '→ ' + this.name(this.messages.to[row]) + '  ' + text;
      }
      if (kind === this.kind.delivered) {
        var waited = this.messages.ended[row] - this.messages.arrived[row];
        return '← ' + this.name(this.messages.from[row]) + '  ' + text
          + (waited > 0 ? ' (waited ' + Anachron.span(waited) + ')' : '')
          + (this.messages.fate[row] === 3 ? ' (once more)' : '');
      }
      return '✕ from ' + this.name(this.messages.from[row]) + '  ' + text
        + ' (' + this.word(this.messages.why[row]) + ')';
    },

    place: function (event) {
      return this.events.party[event] === NONE ? 'fault' : this.name(this.events.party[event]);
    },

    /** Whether a node leads that another has outvoted. */
    isOutvoted: function (party, nanos) {
      return this.reigns.some(function (reign) {
        return reign.party === party && reign.outvotedNanos <= nanos && nanos < reign.toNanos;
      });
    },

    /** The row of the operation that a message of a client belongs to; -1 when it is between nodes. */
    operationOf: function (message) {
      var messages = this.messages;
      var from = messages.from[message];
      var client = this.parties[from].client ? from : messages.to[message];
      if (!this.parties[client].client) {
        return NONE;
      }
      var sent = messages.sent[message];
      var operations = this.operations;
      for (var row = lastNotAbove(operations.invoked, sent); row >= 0 && this.latestEnd[row] >= sent; row--) {
        if (operations.client[row] === client && operations.returned[row] > sent) {
          return row;
        }
      }
      return NONE;
    },

    /** Whether it brings a client a value that is older than it should be. */
    isWrongAnswer: function (message) {
      var to = this.messages.to[message];
      var row = this.parties[to].client ? this.operationOf(message) : NONE;
      return row !== NONE && this.operations.mark[row] === 1 && this.operations.kind[row] === 0
        && this.operations.returned[row] === this.messages.ended[message];
    },

    /** What a client's message says in a word: {@code read}, {@code write 9202}, {@code 8102}, {@code done}. */
    shortText: function (message) {
      var row = this.operationOf(message);
      if (row === NONE) {
        return this.word(this.messages.type[message]);
      }
      if (this.parties[this.messages.from[message]].client) {
        return this.word(this.operations.brief[row]);
      }
      var ends = this.operations.returned[row] === this.messages.ended[message];
      var result = this.operations.result[row];
      var text = !ends ? this.word(this.messages.type[message])
        : this.operations.kind[row] === 0 && result !== NONE ? this.word(result) : 'done';
      return text.length > 28 ? text.slice(0, 26) + '…' : text; // a large set would cover the nodes
    },

    /** The first and the last event of each message, and of each operation by its row. */
    firstAndLast: function () {
      var film = this;
      var messages = { first: new Int32Array(film.messages.from.length).fill(NONE),
        last: new Int32Array(film.messages.from.length).fill(NONE) };
      var operations = { first: new Int32Array(film.operations.id.length).fill(NONE),
        last: new Int32Array(film.operations.id.length).fill(NONE) };
      for (var event = 0; event < film.events.at.length; event++) {
        var link = film.events.link[event];
        if (link === NONE) {
          continue;
        }
        var kind = film.events.kind[event];
        var into = null;
        var row = link;
        if (kind <= film.kind.dropped) {
          into = messages;
        } else if (kind === film.kind.invoked || kind === film.kind.completed) {
          into = operations;
          row = film.rowOf.has(link) ? film.rowOf.get(link) : NONE;
        }
        if (into !== null && row !== NONE) {
          if (into.first[row] === NONE) {
            into.first[row] = event;
          }
          into.last[row] = event;
        }
      }
      return { message: messages, operation: operations };
    },

    /** While each party was down or paused. */
    processSpans: function () {
      var film = this;
      var spans = film.parties.map(function () { return []; });
      var stops = new Set(film.events.stops);
      for (var event = 0; event < film.events.at.length; event++) {
        if (film.events.kind[event] !== film.kind.process || film.events.party[event] === NONE) {
          continue;
        }
        var own = spans[film.events.party[event]];
        var open = own.length > 0 && own[own.length - 1].to === Infinity ? own[own.length - 1] : null;
        if (open !== null) {
          open.to = film.events.at[event];
        }
        if (stops.has(event)) {
          own.push({ from: film.events.at[event], to: Infinity, what: film.word(film.events.text[event]) });
        }
      }
      return spans;
    },

    /** So many of these clients; those that the story is about and those with wrong answers come first. */
    foremost: function (clients, most) {
      var told = new Set(this.story.map(function (sentence) { return sentence.operation; }));
      var first = new Set();
      this.operations.client.forEach(function (client, row) {
        if (told.has(this.operations.id[row]) || this.operations.mark[row] > 0) {
          first.add(client);
        }
      }, this);
      return clients.slice().sort(function (a, b) {
        return Number(first.has(b)) - Number(first.has(a)) || a - b;
      }).slice(0, most).sort(function (a, b) { return a - b; });
    },

    /** In words: {@code c1 read x → 3 (ok)}. */
    operationText: function (row) {
      var operations = this.operations;
      var outcome = this.word(operations.outcome[row]);
      var asked = this.name(operations.client[row]) + ' ' + this.word(operations.call[row]);
      return asked
        + (operations.result[row] === NONE ? '' : ' → ' + this.word(operations.result[row]))
        + (outcome === 'ok' ? '' : ' (' + outcome + ')');
    },

    /** From when to when. */
    operationSpan: function (row) {
      var end = this.operations.returned[row];
      return Anachron.moment(this.operations.invoked[row]) + ' to '
        + (end === Infinity ? 'never' : Anachron.moment(end));
    },

    messageText: function (row) {
      var messages = this.messages;
      var fates = ['delivered', 'lost', 'under way', 'delivered once more'];
      var why = this.word(messages.why[row]);
      var sent = this.name(messages.from[row]) + ' → ' + this.name(messages.to[row]) + '  ' + this.word(messages.text[row]);
      return sent + ': ' + fates[messages.fate[row]]
        + (why === '' ? '' : ' (' + why + ')')
        + (messages.ended[row] === Infinity
          ? '' : ' after ' + Anachron.span(messages.ended[row] - messages.sent[row]));
    },

    /** What a picture of its messages has marks for. */
    told: function () {
      var film = this;
      var told = new Set(film.reigns.length > 0 ? ['leads'] : []);
      film.messages.fate.forEach(function (fate, row) {
        var ofClient = film.parties[film.messages.from[row]].client
          || film.parties[film.messages.to[row]].client;
        told.add(fate === 1 ? 'lost' : fate === 3 ? 'again' : ofClient ? 'client' : 'nodes');
      });
      return told;
    },

    /** Calls back with each message that is on its way somewhere in the span. */
    eachMessage: function (from, to, visit) {
      var begun = this.begun;
      var last = lastNotAbove(begun.at, to);
      // A message on its way is rarely older than a few seconds; those that are, are kept apart.
      for (var i = last; i >= 0; i--) {
        var row = begun.rows[i];
        if (this.messages.ended[row] >= from) {
          visit(row);
        } else if (begun.at[i] < from - this.longest()) {
          break;
        }
      }
    },

    /** How long the longest message was on its way. */
    longest: function () {
      if (this.longestWay === undefined) {
        this.longestWay = 0;
        for (var row = 0; row < this.messages.from.length; row++) {
          var end = Math.min(this.messages.ended[row], this.endNanos);
          this.longestWay = Math.max(this.longestWay, end - this.messages.sent[row]);
        }
      }
      return this.longestWay;
    },

    /** Calls back with each operation that is going on somewhere in the span. */
    eachOperation: function (from, to, visit) {
      var last = lastNotAbove(this.operations.invoked, to);
      for (var row = last; row >= 0 && this.latestEnd[row] >= from; row--) {
        if (this.operations.returned[row] >= from) {
          visit(row);
        }
      }
    }
  };

  /** {@code 3.204310s}: as transcripts write a moment. */
  Anachron.moment = function (nanos) {
    var micros = Math.round(nanos / 1000);
    var whole = Math.floor(micros / 1e6);
    return whole + '.' + String(micros % 1e6 + 1e6).slice(1) + 's';
  };

  /** {@code 3.204 s}: as sentences write a moment. */
  Anachron.seconds = function (nanos) {
    return (nanos / 1e9).toFixed(3) + ' s';
  };

  /** {@code 12.5 ms}: how long. */
  Anachron.span = function (nanos) {
    var units = [[1e9, 's'], [1e6, 'ms'], [1e3, 'µs'], [1, 'ns']];
    var unit = units.find(function (one) { return Math.abs(nanos) >= one[0]; }) || units[3];
    return Number((nanos / unit[0]).toPrecision(3)) + ' ' + unit[1];
  };

  Anachron.lastNotAbove = lastNotAbove;

  /**
   * Makes a kind of drawing known by its name.
   *
   * @param {string} name
   * @param {function(!HTMLElement, !Anachron.Film, !Anachron.Stage, ?number=): {draw: function()}} make
   */
  Anachron.view = function (name, make) {
    Anachron.views[name] = make;
  };

  /**
   * The bytes of a text in Base64. A loop takes a tenth of the time of {@code Uint8Array.from}.
   *
   * @param {string} text
   * @return {!Uint8Array}
   */
  Anachron.bytes = function (text) {
    var letters = atob(text);
    var bytes = new Uint8Array(letters.length);
    for (var i = 0; i < bytes.length; i++) {
      bytes[i] = letters.charCodeAt(i);
    }
    return bytes;
  };

  /** A film's data from its text: JSON, plain or packed. */
  function unpack(text) {
    if (text.trim()[0] === '{') {
      return Promise.resolve(JSON.parse(text));
    }
    var stream = new Blob([Anachron.bytes(text.trim())]).stream().pipeThrough(new DecompressionStream('deflate'));
    return new Response(stream).text().then(JSON.parse);
  }

  /** Films from their texts, in that order. */
  Anachron.films = function (texts) {
    return Promise.all(texts.map(function (text, number) {
      return unpack(text).then(function (data) { return new Anachron.Film(Anachron.upgraded(data), number); });
    }));
  };

  /** The texts of all films that the page came with. */
  Anachron.filmTexts = function () {
    return Array.from(document.querySelectorAll('script[data-film]'), function (script) {
      return script.textContent;
    });
  };
}());
