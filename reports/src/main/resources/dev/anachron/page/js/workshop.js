// The panel with the knobs: what is turned there, the whole page follows.
import { addEditor } from './editor.js';
import { make, press } from './elements.js';
import { spanText } from './film.js';
import { isSeed } from './link.js';
import { HowOften } from './often.js';
import { survey, whenIdle } from './outcomes.js';
import { shareLink } from './page.js';
import { session } from './session.js';
import { simulator } from './simulator.js';

/** Half of a slider's handle: where its first and its last position are. */
const HANDLE = 9;
const UNKNOWN = 'The outcomes of other values are not known yet.';

/** {@code 1500ms} is 1.5 s. */
function shown(value, unit) {
  const time = /^(-?[\d.]+)(ns|us|ms|s|m|h)$/.exec(value);
  const factors = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
  if (value.indexOf('..') > 0) {
    return value.split('..').map(end => shown(end, unit)).join(' to ');
  }
  return time ? spanText(Number(time[1]) * factors[time[2]]) : value + (unit ? ' ' + (value === '1' ? unit.replace(/s$/, '') : unit) : '');
}

function stripOf(box, knob) {
  const strip = make(box, 'div', 'outcomes');
  strip.setAttribute('role', 'img');
  strip.setAttribute('aria-label', UNKNOWN);
  const last = knob.values.length - 1;
  return { box: strip, found: new Map(), bars: knob.values.map((value, i) => {
    const bar = make(strip, 'i');
    bar.style.left = 'calc(' + HANDLE + 'px + (100% - ' + 2 * HANDLE + 'px) * ' + i / last + ')';
    bar.style.width = 'min(' + 2 * HANDLE + 'px, (100% - ' + 2 * HANDLE + 'px) / ' + last + ' - 1px)';
    return bar;
  }) };
}

function slider(box, knob, turn) {
  const id = 'knob-' + knob.path.replace(/[^\w-]/g, '-');
  const head = make(box, 'div', 'knob-head');
  make(head, 'label', '', knob.label).htmlFor = id;
  const output = make(head, 'output');
  output.setAttribute('for', id);
  const strip = stripOf(box, knob);
  const input = make(box, 'input');
  input.type = 'range';
  input.id = id;
  input.min = 0;
  input.max = knob.values.length - 1;
  input.step = 1;
  input.addEventListener('input', () => { turn(knob.values[input.value]); });
  const ends = make(box, 'div', 'ends');
  make(ends, 'span', '', shown(knob.values[0], knob.unit));
  make(ends, 'span', '', shown(knob.values[knob.values.length - 1], knob.unit));
  return { strip, show (value) {
    input.value = knob.values.indexOf(value);
    input.setAttribute('aria-valuetext', shown(value, knob.unit));
    output.textContent = shown(value, knob.unit);
    output.classList.toggle('turned', value !== knob.value);
  } };
}

function choices(box, knob, turn) {
  const group = make(box, 'fieldset');
  make(group, 'legend', '', knob.label);
  const radios = knob.values.map(value => {
    const label = make(group, 'label');
    const radio = make(label, 'input');
    radio.type = 'radio';
    radio.name = 'knob-' + knob.path;
    radio.addEventListener('change', () => { turn(value); });
    make(label, 'span', '', shown(value, knob.unit));
    return { radio, told: make(label, 'small') };
  });
  return { strip: { box: group, found: new Map(), told: radios.map(one => one.told) },
    show (value) {
      radios.forEach((one, i) => { one.radio.checked = knob.values[i] === value; });
    } };
}

function wipe(strip) {
  (strip.bars || strip.told).forEach(mark => {
    mark.className = '';
    mark.title = '';
    mark.textContent = '';
  });
  if (strip.bars) {
    strip.box.setAttribute('aria-label', UNKNOWN);
  }
}

/** What a mark means is in its shape and its title, too. */
function paint(strip, knob, about) {
  let most = 0;
  strip.found.forEach(one => { most = Math.max(most, Math.abs(one.size)); });
  strip.found.forEach((one, i) => {
    const state = one.undecided ? 'undecided' : one.broken ? 'broken' : 'kept';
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
  const tried = knob.values.filter((unused, i) => strip.found.has(i));
  const broken = tried.filter(value => strip.found.get(knob.values.indexOf(value)).broken);
  if (broken.length === 0) {
    return about + ': nothing wrong for any of the ' + tried.length + ' values tried';
  }
  return about + ': wrong for ' + broken.length + ' of ' + tried.length + ' values tried, from '
    + shown(broken[0], knob.unit) + ' to ' + shown(broken[broken.length - 1], knob.unit);
}

/** Once an element has been on the screen, or nearly. */
function seen(box) {
  return new Promise(go => {
    const sight = new IntersectionObserver((entries => {
      if (entries.some(entry => entry.isIntersecting)) {
        sight.disconnect();
        go();
      }
    }), { rootMargin: '50%' });
    sight.observe(box);
  });
}

function subjectOfPage() {
  return document.querySelector('header.answer').getAttribute('data-subject');
}

class Workshop {
  constructor(experiment) {
    /** @type {?Array<!Knob>} */
    this.built = null;
    /** @type {!Array<?>} */
    this.controls = [];
    /** @type {?string} */
    this.surveyed = null;
    /** @type {?AbortSignal} */
    this.signal = null;
    this.survey = new AbortController();
    /** The player whose variant the results follow; each run has a new one. */
    this.stage = null;
    this.variant = '';
    this.shownSeed = '';
    this.experiment = experiment;
    this.originalSubject = subjectOfPage();
    this.fold = document.createElement('details');
    this.fold.className = 'workshop fold';
    this.fold.toggleAttribute('open', Boolean(experiment.original.editing));
    make(this.fold, 'summary', '', 'Change it');
    document.querySelector('header.answer').after(this.fold);
    this.box = make(this.fold, 'div');
    this.knobs = make(this.box, 'div', 'knobs');
    this.status = make(this.box, 'p', 'status');
    this.status.setAttribute('role', 'status');
    this.legend = make(this.box, 'p', 'outcome-key');
    this.tools = make(this.box, 'div', 'tools');
    this.seed = this.seedTools();
    this.often = new HowOften(this.tools, experiment);
    const copy = press(this.tools, 'Copy link', () => { shareLink(copy); });
    copy.title = 'The address holds the changes, the variant and the moment';
    this.reset = press(this.tools, 'As it was', () => { experiment.reset(); });
    this.undo = press(this.tools, 'Undo', () => { experiment.undo(); });
    this.undo.title = 'Return to the scenario that you had before';
    this.reset.hidden = true;
    this.undo.hidden = true;
    addEditor(this.box, experiment);
    // The first runs are slow, since the browser still compiles the simulator. So they happen while
    // the reader reads.
    const rehearse = () => experiment.wanted > 0 ? null
        : simulator.rehearse(experiment.request([session.stage.film.variant]), experiment.cancel.signal);
    this.seen = seen(this.knobs).then(whenIdle).then(rehearse).then(whenIdle).then(rehearse)
      .catch(() => { /* the next call reports it, or is the reason */ });
  }

  /** @return {!Element} the field of the seed */
  seedTools() {
    const experiment = this.experiment;
    const seed = make(make(this.tools, 'label', 'seed', 'Seed '), 'input');
    seed.inputMode = 'numeric';
    seed.addEventListener('change', () => {
      const text = seed.value.trim();
      if (isSeed(text)) {
        experiment.reseed(String(BigInt(text)));
      } else {
        this.status.textContent = `‘${text.slice(0, 60)}’ is not a seed; expected a whole number such as 7. The seed is still ${experiment.currentSeed()}.`;
        this.status.classList.add('problem');
      }
      seed.value = experiment.currentSeed();
    });
    press(this.tools, 'Another seed', () => {
      experiment.reseed(String(BigInt(experiment.currentSeed()) + BigInt(1)));
    });
    return seed;
  }

  /** Knobs are made once for a scenario, so that the one that is held stays in the hand. */
  build() {
    const experiment = this.experiment;
    if (this.built === experiment.knobs) {
      return;
    }
    this.built = experiment.knobs;
    this.knobs.replaceChildren();
    this.controls = experiment.knobs.map(knob => {
      const box = make(this.knobs, 'div', 'knob');
      const turn = value => { experiment.turn(knob, value); };
      const control = (knob.scale ? slider : choices)(box, knob, turn);
      control.knob = knob;
      return control;
    });
    this.legend.hidden = !experiment.knobs.some(knob => knob.scale);
  }

  update() {
    const experiment = this.experiment;
    this.build();
    this.controls.forEach(control => {
      control.show(experiment.valueOfKnob(control.knob));
    });
    if (this.shownSeed !== experiment.currentSeed()) {
      this.shownSeed = experiment.currentSeed();
      this.seed.value = experiment.currentSeed();
    }
    const focused = document.activeElement;
    this.reset.hidden = experiment.isOriginal() && experiment.text() === experiment.written;
    this.undo.hidden = !experiment.canUndo();
    if ((focused === this.reset || focused === this.undo) && focused.hidden) {
      (focused === this.reset ? this.undo : this.reset).focus({ preventScroll: true });
    }
    this.status.textContent = this.told();
    const failed = experiment.problem !== '' || experiment.refused.length > 0;
    this.status.classList.toggle('problem', failed);
    if (failed || !this.reset.hidden || !this.undo.hidden) {
      this.fold.setAttribute('open', ''); // the reader of a link must see what it changed
    }
    document.documentElement.classList.toggle('stale', experiment.running);
    if (this.stage !== session.stage) {
      this.stage = session.stage;
      this.stage.on(() => this.variant !== session.stage.film.variant && this.showResults());
    }
    this.showResults();
  }

  /** The results belong to the variant on the screen. */
  showResults() {
    if (this.variant !== session.stage.film.variant) {
      this.variant = session.stage.film.variant;
      this.survey.abort();
      this.surveyed = null;
      this.legend.textContent = '';
      this.controls.forEach(control => { wipe(control.strip); });
    }
    this.often.update();
    if (!this.experiment.running && this.experiment.problem === '') {
      this.look();
    }
  }

  told() {
    const experiment = this.experiment;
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
  }

  /** Fills the strips for the variant on the screen. */
  look() {
    const experiment = this.experiment;
    const variant = session.stage.film.variant;
    const key = JSON.stringify(experiment.request([variant]));
    if (this.surveyed === key && this.signal === experiment.cancel.signal) {
      return;
    }
    this.signal = experiment.cancel.signal;
    this.surveyed = key;
    this.survey.abort();
    const stop = new AbortController();
    this.survey = stop;
    this.signal.addEventListener('abort', () => { stop.abort(); }, { signal: stop.signal });
    this.controls.forEach(control => { control.strip.found = new Map(); });
    const tell = (knob, place, found, about) => {
      const control = this.controls.find(one => one.knob === knob);
      if (control && !stop.signal.aborted) {
        control.strip.found.set(place, found);
        paint(control.strip, knob, about);
        this.legend.textContent = 'Each bar is a run of ‘' + variant + '’ with that value. Its height shows: '
          + about + '. Solid: something went wrong.';
      }
    };
    // Knobs compare the same number as the cards. Without cards they keep theirs, and so show that
    // harm is gone.
    const subject = session.stage.films.length > 1 || experiment.isEdited() ? subjectOfPage() : this.originalSubject;
    this.seen.then(() => this.signal.aborted ? null : survey(experiment, variant, subject, stop.signal, tell));
  }
}

export function addWorkshop(experiment) {
  const workshop = new Workshop(experiment);
  experiment.on(() => { workshop.update(); });
}
