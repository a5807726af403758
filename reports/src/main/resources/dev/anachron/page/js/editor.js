// The scenario's text, with what the loader says of it, and what it changed.
import { make, press } from './elements.js';
import { saveFile } from './save.js';
import { simulator } from './simulator.js';

const REST = 400;
const LINES_AT_MOST = 3000;

/** Both texts line by line: {sign, text}, where the sign is a space, − or +. */
function difference(before, after) {
  const old = before.split('\n');
  const now = after.split('\n');
  let first = 0;
  while (first < old.length && first < now.length && old[first] === now[first]) {
    first += 1;
  }
  let oldEnd = old.length;
  let nowEnd = now.length;
  while (oldEnd > first && nowEnd > first && old[oldEnd - 1] === now[nowEnd - 1]) {
    oldEnd -= 1;
    nowEnd -= 1;
  }
  return common(old.slice(first, oldEnd), now.slice(first, nowEnd));
}

/** The longest common lines stay; all others are taken away or added. */
function common(old, now) {
  if (old.length * now.length > LINES_AT_MOST * LINES_AT_MOST / 4) {
    return marked(old, '−').concat(marked(now, '+'));
  }
  const longest = Array.from({ length: old.length + 1 }, () => new Uint16Array(now.length + 1));
  for (let i = old.length - 1; i >= 0; i--) {
    for (let j = now.length - 1; j >= 0; j--) {
      longest[i][j] = old[i] === now[j] ? longest[i + 1][j + 1] + 1
        : Math.max(longest[i + 1][j], longest[i][j + 1]);
    }
  }
  const lines = [];
  let a = 0;
  let b = 0;
  while (a < old.length || b < now.length) {
    if (a < old.length && b < now.length && old[a] === now[b]) {
      lines.push({ sign: ' ', text: old[a] });
      a += 1;
      b += 1;
    } else if (b === now.length || (a < old.length && longest[a + 1][b] >= longest[a][b + 1])) {
      lines.push({ sign: '−', text: old[a] });
      a += 1;
    } else {
      lines.push({ sign: '+', text: now[b] });
      b += 1;
    }
  }
  return lines;
}

function marked(lines, sign) {
  return lines.map(text => ({ sign, text }));
}

/** Puts the cursor there. */
function goTo(area, line, column) {
  const lines = area.value.split('\n');
  const place = lines.slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0) + column - 1;
  area.focus();
  area.setSelectionRange(place, place + (/^[^\s,:{}[\]]*/.exec(area.value.slice(place))[0].length || 1));
  const height = parseFloat(getComputedStyle(area).lineHeight);
  area.scrollTop = Math.max(0, (line - 4) * height);
}

/** Lets the browser save a scenario as a file. */
export function saveScenario(yaml, file) {
  saveFile(new Blob([yaml], { type: 'text/yaml' }), file);
}

export function addEditor(box, experiment) {
  const details = make(box, 'details', 'editor');
  details.open = Boolean(experiment.original.editing);
  box.classList.toggle('editing', details.open);
  make(details, 'summary', '', 'Edit the scenario');
  const lined = make(details, 'div', 'lined');
  const numbers = make(lined, 'pre', 'numbers');
  numbers.setAttribute('aria-hidden', 'true');
  const area = make(lined, 'textarea');
  area.spellcheck = false;
  area.wrap = 'off';
  area.setAttribute('aria-label', 'The scenario, as YAML');
  area.value = experiment.text();
  const problems = make(make(details, 'div'), 'ul', 'problems');
  problems.parentElement.setAttribute('role', 'status');
  const tools = make(details, 'div', 'tools');
  const run = press(tools, 'Run', () => {
    if (!run.disabled) {
      check();
      started = true;
      experiment.edit(area.value);
    }
  });
  run.title = 'Run (Ctrl Enter)';
  press(tools, 'Save', () => {
    saveScenario(area.value, experiment.original.file);
  }).title = 'Save it as ' + experiment.original.file + ', for the command line';
  const sign = make(tools, 'span', 'note');
  sign.setAttribute('role', 'status');
  const answer = make(details, 'p', 'ran');
  const changes = make(details, 'pre', 'changed scroll');
  changes.tabIndex = 0;
  let timer = null;
  let asked = 0;
  /** Whether the reader has pressed Run since the text last changed. */
  let started = false;
  let wasRunning = false;

  function number() {
    numbers.textContent = area.value.split('\n').map((unused, i) => i + 1).join('\n');
    numbers.scrollTop = area.scrollTop;
  }

  function show(found) {
    problems.replaceChildren();
    found.forEach(problem => {
      const line = make(problems, 'li', problem.notice ? 'notice' : '');
      if (problem.line > 0) {
        press(line, problem.line + ':' + problem.column, () => {
          goTo(area, problem.line, problem.column);
        });
      }
      make(line, 'span', '', problem.message);
    });
    run.disabled = found.some(problem => !problem.notice);
  }

  function compare() {
    number();
    changes.replaceChildren();
    const lines = difference(experiment.original.written, area.value);
    changes.hidden = lines.length === 0;
    lines.forEach(line => {
      make(changes, 'span', line.sign === '+' ? 'added' : line.sign === '−' ? 'removed' : '',
        line.sign + ' ' + line.text + '\n');
    });
  }

  function check() {
    const mine = ++asked;
    clearTimeout(timer);
    compare();
    const request = Object.assign({}, experiment.original, { name: experiment.original.file, yaml: area.value, sets: [], seed: null, variants: [] });
    simulator.problems(request).then(found => {
      if (mine === asked) {
        show(found);
      }
    }, () => { /* a newer text took its place */ });
  }

  /** The report may be out of sight, so its answer is repeated below the button. */
  function tell() {
    const done = started && !experiment.running;
    const ran = done && experiment.problem === '';
    sign.textContent = experiment.text() !== experiment.written ? 'This text has not run yet. Ctrl Enter runs it, and knobs and seed then follow it.'
      : !started ? 'Ctrl Enter runs it. Nothing leaves this page.'
        : !done ? 'Running …' : ran ? '✓ Done. The page shows this run.' : '✕ It did not run.';
    answer.hidden = !done || Boolean(experiment.original.exercises) && ran;
    answer.textContent = ran ? document.querySelector('header.answer .lead')?.textContent ?? '' : experiment.problem;
    if (done && wasRunning && details.contains(document.activeElement)) {
      (answer.hidden ? tools : answer).scrollIntoView({ block: 'nearest', behavior: 'instant' });
    }
    wasRunning = experiment.running;
  }

  area.addEventListener('scroll', () => { numbers.scrollTop = area.scrollTop; });
  area.addEventListener('input', () => {
    number();
    // The problems were those of the text before.
    asked += 1;
    run.disabled = false;
    started = false;
    experiment.type(area.value);
    clearTimeout(timer);
    timer = setTimeout(check, REST);
  });
  area.addEventListener('keydown', event => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      run.click();
    } else if (event.key === 'z' && (event.ctrlKey || event.metaKey) && experiment.canUndo()) {
      event.preventDefault();
      experiment.undo();
    }
  });
  let last = area.value;
  compare();
  experiment.on(() => {
    const text = experiment.text();
    // A text area has its own line ends, so its value may differ from the text that it was given.
    if (text !== last && text !== area.value) {
      area.value = text;
      details.open = details.open || text !== experiment.written;
      started = false;
      check();
    }
    last = text;
    tell();
  });
  return details;
}
