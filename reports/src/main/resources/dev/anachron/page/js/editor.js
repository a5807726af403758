// The scenario's text, with what the loader says of it, and what it changed.
(function () {
  'use strict';

  var REST = 400;
  var LINES_AT_MOST = 3000;

  /** Both texts line by line: {sign, text}, where the sign is a space, − or +. */
  function difference(before, after) {
    var old = before.split('\n');
    var now = after.split('\n');
    var first = 0;
    while (first < old.length && first < now.length && old[first] === now[first]) {
      first += 1;
    }
    var oldEnd = old.length;
    var nowEnd = now.length;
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
    var longest = Array.from({ length: old.length + 1 }, function () {
      return new Uint16Array(now.length + 1);
    });
    for (var i = old.length - 1; i >= 0; i--) {
      for (var j = now.length - 1; j >= 0; j--) {
        longest[i][j] = old[i] === now[j] ? longest[i + 1][j + 1] + 1
          : Math.max(longest[i + 1][j], longest[i][j + 1]);
      }
    }
    var lines = [];
    var a = 0;
    var b = 0;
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
    return lines.map(function (text) { return { sign: sign, text: text }; });
  }

  /** Puts the cursor there. */
  function goTo(area, line, column) {
    var lines = area.value.split('\n');
    var place = lines.slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0) + column - 1;
    area.focus();
    area.setSelectionRange(place, place + (/^[^\s,:{}[\]]*/.exec(area.value.slice(place))[0].length || 1));
    var height = parseFloat(getComputedStyle(area).lineHeight);
    area.scrollTop = Math.max(0, (line - 4) * height);
  }

  /** Lets the browser save a scenario as a file. */
  Anachron.save = function (yaml, file) {
    var link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([yaml], { type: 'text/yaml' }));
    link.download = file;
    link.click();
    URL.revokeObjectURL(link.href);
  };

  Anachron.editor = function (box, experiment) {
    var make = Anachron.make;
    var details = make(box, 'details', 'editor');
    details.open = Boolean(experiment.original.editing);
    box.classList.toggle('editing', details.open);
    make(details, 'summary', '', 'Edit the scenario');
    var lined = make(details, 'div', 'lined');
    var numbers = make(lined, 'pre', 'numbers');
    numbers.setAttribute('aria-hidden', 'true');
    var area = make(lined, 'textarea');
    area.spellcheck = false;
    area.wrap = 'off';
    area.setAttribute('aria-label', 'The scenario, as YAML');
    area.value = experiment.yaml;
    var problems = make(details, 'ul', 'problems');
    problems.setAttribute('role', 'status');
    var tools = make(details, 'div', 'tools');
    var run = Anachron.press(tools, 'Run', function () {
      if (!run.disabled) {
        experiment.edit(area.value);
      }
    });
    run.title = 'Run (Ctrl Enter)';
    Anachron.press(tools, 'Save', function () {
      Anachron.save(area.value, experiment.original.file);
    }).title = 'Save it as ' + experiment.original.file + ', for the command line';
    make(tools, 'span', 'note', 'Ctrl Enter runs it. Nothing leaves this page.');
    var changes = make(details, 'pre', 'changed scroll');
    changes.tabIndex = 0;
    var timer = null;
    var asked = 0;

    function number() {
      numbers.textContent = area.value.split('\n').map(function (unused, i) { return i + 1; }).join('\n');
      numbers.scrollTop = area.scrollTop;
    }

    function show(found) {
      problems.replaceChildren();
      found.forEach(function (problem) {
        var line = make(problems, 'li', problem.notice ? 'notice' : '');
        if (problem.line > 0) {
          Anachron.press(line, problem.line + ':' + problem.column, function () {
            goTo(area, problem.line, problem.column);
          });
        }
        make(line, 'span', '', problem.message);
      });
      run.disabled = found.some(function (problem) { return !problem.notice; });
    }

    function compare() {
      number();
      changes.replaceChildren();
      var lines = difference(experiment.original.yaml, area.value);
      changes.hidden = lines.length === 0;
      lines.forEach(function (line) {
        make(changes, 'span', line.sign === '+' ? 'added' : line.sign === '−' ? 'removed' : '',
          line.sign + ' ' + line.text + '\n');
      });
    }

    function check() {
      var mine = ++asked;
      compare();
      var request = Object.assign({}, experiment.original, { yaml: area.value, variants: [] });
      Anachron.simulator.problems(request).then(function (found) {
        if (mine === asked) {
          show(found);
        }
      }, function () { /* a newer text took its place */ });
    }

    area.addEventListener('scroll', function () { numbers.scrollTop = area.scrollTop; });
    area.addEventListener('input', function () {
      number();
      clearTimeout(timer);
      timer = setTimeout(check, REST);
    });
    area.addEventListener('keydown', function (event) {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        run.click();
      }
    });
    var last = experiment.yaml;
    compare();
    experiment.on(function () {
      if (experiment.yaml !== last) {
        last = experiment.yaml;
        if (area.value !== last) {
          area.value = last;
          check();
        }
        compare();
      }
    });
    return details;
  };
}());
