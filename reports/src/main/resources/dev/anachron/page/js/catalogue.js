// The index and the catalogue of a site: search, and which exercises this reader has solved.
(function () {
  'use strict';

  function ticks() {
    document.querySelectorAll('[data-score]').forEach(function (link) {
      var result = Anachron.resultOf(link.getAttribute('href').split('#')[0]);
      link.textContent = result ? 'Again (' + result.text + ')' : 'Begin';
    });
    document.querySelectorAll('[data-results]').forEach(function (button) {
      button.hidden = false;
      button.onclick = Anachron.copyResults;
    });
    document.querySelectorAll('[data-challenge]').forEach(function (link) {
      link.classList.toggle('solved', Anachron.solvedOf(link.dataset.challenge).length > 0);
      link.hash = Anachron.resultOf(link.dataset.challenge + ' 1')?.link.split('#')[1] ?? '';
    });
    document.querySelectorAll('[data-exercises]').forEach(function (link) {
      var solved = Anachron.solvedOf(link.dataset.exercises).length;
      if (solved > 0) {
        link.plain = link.plain || link.textContent;
        link.textContent = link.plain + ' (' + solved + ' solved)';
      }
    });
  }

  /** Only letters and digits count, so that "split brain" finds "split-brain". */
  function words(text) {
    return text.toLowerCase().split(/[^0-9a-z\u00c0-\u1fff\u3040-\uffff]+/).filter(Boolean);
  }

  /** Each wanted word must begin a word of the text: "lock" and "locks" find "locked", but not "clock". */
  function matches(text, wanted) {
    return wanted.every(function (word) { return text.includes(' ' + word.replace(/(..[^s])s$/, '$1')); });
  }

  function search(input) {
    var output = document.querySelector('.found');
    var buttons = document.querySelectorAll('.find button');
    var items = Array.from(document.querySelectorAll('.site [data-words]'));
    var texts = items.map(function (item) { return ' ' + words(item.dataset.words).join(' '); });
    var level = '';
    var show = function () {
      var wanted = words(input.value);
      var all = wanted.length === 0 && level === '';
      items.forEach(function (item, i) {
        item.hidden = !matches(texts[i], wanted) || (level !== '' && item.dataset.level !== level);
      });
      document.querySelectorAll('.site section').forEach(function (section) {
        var shown = section.querySelectorAll('[data-words]:not([hidden])').length;
        section.hidden = !all && shown === 0;
        section.querySelectorAll('.family > h2 .small').forEach(function (count) { count.textContent = shown; });
        document.querySelector('nav a[href="#' + section.id + '"]').hidden = section.hidden;
      });
      buttons.forEach(function (button) {
        button.setAttribute('aria-pressed', String(button.dataset.level === level));
      });
      var found = document.querySelectorAll('.family [data-words]:not([hidden])').length;
      output.textContent = all ? '' : found === 0 ? 'No scenario matches.'
        : found + (found === 1 ? ' scenario' : ' scenarios');
    };
    input.closest('.find').hidden = false;
    input.addEventListener('input', show);
    addEventListener('pageshow', show); // the browser may have restored the text
    buttons.forEach(function (button) {
      button.addEventListener('click', function () {
        level = level === button.dataset.level ? '' : button.dataset.level;
        show();
      });
    });
  }

  /** A link to a section that is now in the catalogue leads there. */
  function forward() {
    var link = document.getElementById(location.hash.slice(1));
    if (link && link.matches('.moved a')) {
      location.replace(link.getAttribute('href') || '');
    }
  }

  if (document.querySelector('main.site')) {
    forward();
    addEventListener('hashchange', forward);
    ticks();
    addEventListener('pageshow', ticks);
    document.querySelectorAll('#find').forEach(search);
  }
}());
