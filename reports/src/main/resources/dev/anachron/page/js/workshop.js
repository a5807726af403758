// The panel with the knobs: what is turned there, the whole page follows.
(function () {
  'use strict';

  var SEEDS = 100;
  /** Half of a slider's handle: where its first and its last position are. */
  var HANDLE = 9;

  /**
   * @param {!Element} parent
   * @param {string} tag
   * @param {string=} name its class
   * @param {string=} text
   */
  function make(parent, tag, name, text) {
    var one = document.createElement(tag);
    if (name) {
      one.className = name;
    }
    if (text !== undefined) {
      one.textContent = text;
    }
    parent.appendChild(one);
    return one;
  }

  function press(parent, text, act) {
    var button = make(parent, 'button', '', text);
    button.type = 'button';
    button.addEventListener('click', act);
    return button;
  }

  /** {@code 1500ms} is 1.5 s. */
  function shown(value, unit) {
    var time = /^(-?[\d.]+)(ns|us|ms|s|m|h)$/.exec(value);
    var factors = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
    if (value.indexOf('..') > 0) {
      return value.split('..').map(function (end) { return shown(end, unit); }).join(' to ');
    }
    return time ? Anachron.span(Number(time[1]) * factors[time[2]]) : value + (unit ? ' ' + (value === '1' ? unit.replace(/s$/, '') : unit) : '');
  }

  function stripOf(box, knob) {
    var strip = make(box, 'div', 'outcomes');
    strip.setAttribute('role', 'img');
    strip.setAttribute('aria-label', 'The outcomes of other values are not known yet.');
    var last = knob.values.length - 1;
    return { box: strip, found: new Map(), bars: knob.values.map(function (value, i) {
      var bar = make(strip, 'i');
      bar.style.left = 'calc(' + HANDLE + 'px + (100% - ' + 2 * HANDLE + 'px) * ' + i / last + ')';
      bar.style.width = 'min(' + 2 * HANDLE + 'px, (100% - ' + 2 * HANDLE + 'px) / ' + last + ' - 1px)';
      return bar;
    }) };
  }

  function slider(box, knob, turn) {
    var id = 'knob-' + knob.path.replace(/[^\w-]/g, '-');
    var head = make(box, 'div', 'knob-head');
    make(head, 'label', '', knob.label).htmlFor = id;
    var output = make(head, 'output');
    output.setAttribute('for', id);
    var strip = stripOf(box, knob);
    var input = make(box, 'input');
    input.type = 'range';
    input.id = id;
    input.min = 0;
    input.max = knob.values.length - 1;
    input.step = 1;
    input.addEventListener('input', function () { turn(knob.values[input.value]); });
    var ends = make(box, 'div', 'ends');
    make(ends, 'span', '', shown(knob.values[0], knob.unit));
    make(ends, 'span', '', shown(knob.values[knob.values.length - 1], knob.unit));
    return { strip: strip, show: function (value) {
      input.value = knob.values.indexOf(value);
      input.setAttribute('aria-valuetext', shown(value, knob.unit));
      output.textContent = shown(value, knob.unit);
      output.classList.toggle('turned', value !== knob.value);
    } };
  }

  function choices(box, knob, turn) {
    var group = make(box, 'fieldset');
    make(group, 'legend', '', knob.label);
    var radios = knob.values.map(function (value) {
      var label = make(group, 'label');
      var radio = make(label, 'input');
      radio.type = 'radio';
      radio.name = 'knob-' + knob.path;
      radio.addEventListener('change', function () { turn(value); });
      make(label, 'span', '', shown(value, knob.unit));
      return { radio: radio, told: make(label, 'small') };
    });
    return { strip: { box: group, found: new Map(), told: radios.map(function (one) { return one.told; }) },
      show: function (value) {
        radios.forEach(function (one, i) { one.radio.checked = knob.values[i] === value; });
      } };
  }

  /** What a mark means is in its shape and its title, too. */
  function paint(strip, knob, about) {
    var most = 0;
    strip.found.forEach(function (one) { most = Math.max(most, Math.abs(one.size)); });
    strip.found.forEach(function (one, i) {
      var state = one.undecided ? 'undecided' : one.broken ? 'broken' : 'kept';
      if (strip.bars) {
        strip.bars[i].className = state;
        strip.bars[i].title = shown(knob.values[i], knob.unit) + ': ' + one.full;
        strip.bars[i].style.height = (most === 0 ? one.broken ? 100 : 12
          : 12 + 88 * Math.abs(one.size) / most) + '%';
      } else {
        strip.told[i].className = state;
        strip.told[i].textContent = one.text;
        strip.told[i].title = one.full;
      }
    });
    if (strip.bars) {
      strip.box.setAttribute('aria-label', summary(strip, knob, about));
    }
  }

  /** The strip in words: where it goes wrong, or else the ends. */
  function summary(strip, knob, about) {
    var tried = knob.values.filter(function (unused, i) { return strip.found.has(i); });
    var broken = tried.filter(function (value) { return strip.found.get(knob.values.indexOf(value)).broken; });
    if (broken.length === 0) {
      return about + ': nothing wrong for any of the ' + tried.length + ' values tried';
    }
    return about + ': wrong for ' + broken.length + ' of ' + tried.length + ' values tried, from '
      + shown(broken[0], knob.unit) + ' to ' + shown(broken[broken.length - 1], knob.unit);
  }

  /** Once an element has been on the screen, or nearly. */
  function seen(box) {
    return new Promise(function (go) {
      var sight = new IntersectionObserver(function (entries) {
        if (entries.some(function (entry) { return entry.isIntersecting; })) {
          sight.disconnect();
          go();
        }
      }, { rootMargin: '50%' });
      sight.observe(box);
    });
  }

  /** @constructor */
  function Workshop(experiment) {
    this.experiment = experiment;
    this.box = document.createElement('section');
    this.box.className = 'workshop';
    this.box.setAttribute('aria-label', 'Change it');
    document.querySelector('header.answer').after(this.box);
    this.knobs = make(this.box, 'div', 'knobs');
    this.status = make(this.box, 'p', 'status');
    this.status.setAttribute('role', 'status');
    this.legend = make(this.box, 'p', 'outcome-key');
    this.tools = make(this.box, 'div', 'tools');
    this.odds = make(this.box, 'p', 'odds');
    this.odds.setAttribute('role', 'status');
    this.compared = make(this.box, 'div', 'compared scroll');
    this.seedTools();
    Anachron.editor(this.box, experiment);
    // The first runs are slow, since the browser still compiles the simulator. So they happen while the reader reads.
    var rehearse = function () {
      return experiment.wanted > 0 ? null
        : Anachron.simulator.rehearse(experiment.request([Anachron.stage.film.variant]), experiment.cancel.signal);
    };
    this.seen = seen(this.knobs).then(Anachron.idle).then(rehearse).then(Anachron.idle).then(rehearse)
      .catch(function () { /* the next call reports it, or is the reason */ });
  }

  Workshop.prototype = {
    seedTools: function () {
      var workshop = this;
      var experiment = workshop.experiment;
      var label = make(workshop.tools, 'label', 'seed', 'Seed ');
      workshop.seed = make(label, 'input');
      workshop.seed.inputMode = 'numeric';
      workshop.seed.pattern = '[0-9]{1,18}';
      workshop.seed.addEventListener('change', function () {
        if (/^\d{1,18}$/.test(workshop.seed.value)) {
          experiment.reseed(workshop.seed.value);
        } else {
          workshop.seed.value = experiment.seed;
        }
      });
      press(workshop.tools, 'Another seed', function () {
        experiment.reseed(String(BigInt(experiment.seed) + BigInt(1)));
      });
      press(workshop.tools, 'How often?', function () { workshop.count(); })
        .title = 'Run it with ' + SEEDS + ' seeds';
      var copy = press(workshop.tools, 'Copy link', function () {
        var address = document.createElement('span');
        address.textContent = location.href;
        workshop.tools.appendChild(address);
        Anachron.copy(address, copy);
        address.remove();
      });
      copy.title = 'The address holds the changes, the variant and the moment';
      workshop.reset = press(workshop.tools, 'As it was', function () { experiment.reset(); });
    },

    /** Knobs are made once for a scenario, so that the one that is held stays in the hand. */
    build: function () {
      var workshop = this;
      var experiment = workshop.experiment;
      if (workshop.built === experiment.knobs) {
        return;
      }
      workshop.built = experiment.knobs;
      workshop.knobs.replaceChildren();
      workshop.controls = experiment.knobs.map(function (knob) {
        var box = make(workshop.knobs, 'div', 'knob');
        var turn = function (value) { experiment.turn(knob, value); };
        var control = (knob.scale ? slider : choices)(box, knob, turn);
        control.knob = knob;
        return control;
      });
    },

    update: function () {
      var experiment = this.experiment;
      this.build();
      this.controls.forEach(function (control) {
        control.show(experiment.valueOf(control.knob));
      });
      this.seed.value = experiment.seed;
      this.reset.hidden = experiment.isOriginal();
      this.status.textContent = this.told();
      this.status.classList.toggle('problem', experiment.problem !== '' || experiment.refused.length > 0);
      document.documentElement.classList.toggle('stale', experiment.running);
      if (!experiment.running && experiment.problem === '') {
        this.look();
      }
    },

    told: function () {
      var experiment = this.experiment;
      if (experiment.problem !== '') {
        return experiment.problem;
      }
      if (experiment.running) {
        return 'Running …';
      }
      if (experiment.refused.length > 0) {
        return 'Not everything in this link was done: ' + experiment.refused.join('; ') + '.';
      }
      return experiment.isOriginal() ? 'Change anything: the whole page follows.'
        : experiment.isEdited() ? 'The page shows the scenario as you edited it. Save it to run the command above.'
          : 'The page shows what you changed.';
    },

    /** What the changes did to each variant. */
    compare: function () {
      var workshop = this;
      var box = workshop.compared;
      box.replaceChildren();
      if (workshop.experiment.isOriginal()) {
        return Promise.resolve();
      }
      return Anachron.beforeAndNow(workshop.experiment).then(function (rows) {
        var differing = rows.filter(function (row) {
          return row.before.full !== row.now.full;
        });
        box.replaceChildren();
        if (differing.length === 0) {
          make(box, 'p', 'note', 'Every variant comes out as in the original.');
          return;
        }
        var table = make(box, 'table');
        var head = make(make(table, 'thead'), 'tr');
        ['Variant', 'Original', 'Now'].forEach(function (title) {
          make(head, 'th', '', title).scope = 'col';
        });
        var body = make(table, 'tbody');
        differing.forEach(function (row) {
          var line = make(body, 'tr');
          make(line, 'th', '', row.variant).scope = 'row';
          make(line, 'td', '', row.before.full);
          make(line, 'td', '', row.now.full);
        });
      }, function () { /* the strips say what is wrong, or something else was wanted meanwhile */ });
    },

    /** Fills the strips for the variant on the screen. */
    look: function () {
      var workshop = this;
      var experiment = workshop.experiment;
      var variant = Anachron.stage.film.variant;
      var key = JSON.stringify(experiment.request([variant]));
      if (workshop.surveyed === key && workshop.signal === experiment.cancel.signal) {
        return;
      }
      workshop.signal = experiment.cancel.signal;
      workshop.surveyed = key;
      workshop.odds.textContent = '';
      workshop.controls.forEach(function (control) { control.strip.found = new Map(); });
      var tell = function (knob, place, found, about) {
        var control = workshop.controls.find(function (one) { return one.knob === knob; });
        if (control && workshop.surveyed === key) {
          control.strip.found.set(place, found);
          paint(control.strip, knob, about);
          workshop.legend.textContent = 'Each bar is a run of ‘' + variant + '’ with that value. Its height shows: '
            + about + '. Solid: something went wrong.';
        }
      };
      Promise.all([workshop.compare(), workshop.seen]).then(function () {
        return workshop.surveyed === key ? Anachron.survey(experiment, variant, tell) : null;
      });
    },

    /** How often it comes out like this. */
    count: function () {
      var odds = this.odds;
      var variant = Anachron.stage.film.variant;
      odds.textContent = 'Running ‘' + variant + '’ with ' + SEEDS + ' seeds …';
      Anachron.often(this.experiment, variant, SEEDS, function (counted) {
        var count = counted.broken.get(counted.asked) || 0;
        odds.textContent = 'Seeds 1 to ' + counted.runs + ': ‘' + variant + '’ violates ' + counted.asked
          + ' in ' + Anachron.shareText(count, counted.runs) + (counted.runs < SEEDS ? ' …' : '.');
      }).catch(function (failure) {
        odds.textContent = failure.name === 'AbortError' ? '' : failure.message;
      });
    }
  };

  Anachron.workshop = function (experiment) {
    var workshop = new Workshop(experiment);
    experiment.on(function () { workshop.update(); });
    experiment.follow(location.hash);
  };

  Anachron.make = make;
  Anachron.press = press;
}());
