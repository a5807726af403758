// Comfort only: the page says everything without it.
var Anachron = { views: {}, emptyViews: {} };

(function () {
  'use strict';

  /** Into the clipboard. A page opened as a file may lack the newer interface. */
  Anachron.copy = function (source, button) {
    var range = document.createRange();
    range.selectNodeContents(source);
    var selection = getSelection();
    selection.removeAllRanges();
    selection.addRange(range);
    var done = function () { button.textContent = 'Copied'; };
    var plainly = function () {
      if (document.execCommand('copy')) {
        done();
      }
    };
    if (navigator.clipboard && isSecureContext) {
      navigator.clipboard.writeText(source.textContent).then(done, plainly);
    } else {
      plainly();
    }
  };

  function copies(signal) {
    document.querySelectorAll('[data-copy]').forEach(function (button) {
      button.hidden = false;
      button.addEventListener('click', function () {
        Anachron.copy(document.getElementById(button.dataset.copy), button);
      }, { signal: signal });
      Anachron.atEnd(signal, function () { button.hidden = true; });
    });
  }

  /** The command at the top, as the command prompt of Windows takes it. */
  function translates(signal) {
    var code = document.getElementById('command');
    var copy = code && document.querySelector('[data-copy=command]');
    var plain = code ? code.textContent : '';
    var other = code ? Anachron.forWindows(plain) : '';
    if (other === '' || other === plain) {
      return;
    }
    var button = document.createElement('button');
    button.type = 'button';
    button.className = 'copy';
    button.textContent = 'Windows';
    button.setAttribute('aria-pressed', 'false');
    button.addEventListener('click', function () {
      var isOther = code.textContent === plain;
      code.textContent = isOther ? other : plain;
      button.setAttribute('aria-pressed', String(isOther));
      copy.textContent = 'Copy';
    });
    copy.after(button);
    Anachron.atEnd(signal, function () {
      button.remove();
      code.textContent = plain;
    });
  }

  /** A sentence and the bar it speaks of light up together. */
  function lights(section, signal) {
    var light = function (event) {
      var target = event.target.closest('[data-op]');
      section.querySelectorAll('.lit').forEach(function (one) { one.classList.remove('lit'); });
      if (target && event.type !== 'mouseout' && event.type !== 'focusout') {
        section.querySelectorAll('[data-op="' + target.dataset.op + '"]').forEach(function (one) {
          one.classList.add('lit');
        });
      }
    };
    ['mouseover', 'mouseout', 'focusin', 'focusout'].forEach(function (type) {
      section.addEventListener(type, light, { signal: signal });
    });
  }

  /** Timelines can be drawn larger; their box then scrolls. */
  function enlarges(figure, signal) {
    var drawing = figure.querySelector('svg.timeline');
    var bar = document.createElement('div');
    bar.className = 'zoom';
    [1, 2, 4].forEach(function (factor) {
      var button = document.createElement('button');
      button.type = 'button';
      button.textContent = factor + '×';
      button.setAttribute('aria-label', 'Draw ' + factor + '× as large');
      button.setAttribute('aria-pressed', String(factor === 1));
      button.addEventListener('click', function () {
        drawing.style.width = factor * 100 + '%';
        bar.querySelectorAll('button').forEach(function (other) {
          other.setAttribute('aria-pressed', String(other === button));
        });
      });
      bar.appendChild(button);
    });
    figure.insertBefore(bar, figure.firstChild);
    Anachron.atEnd(signal, function () {
      bar.remove();
      drawing.removeAttribute('style');
    });
  }

  /** The variant that is shown; empty if all are. */
  var chosen = '';

  /** Takes back what {@link Anachron.choose} did. */
  function chooseNone() {
    chosen = '';
    document.querySelectorAll('.variant.chosen').forEach(function (one) { one.classList.remove('chosen'); });
    document.querySelectorAll(':is(nav, .remedies) a').forEach(function (link) {
      link.removeAttribute('aria-current');
    });
    document.querySelectorAll('.answer .glance.copied').forEach(function (copy) { copy.remove(); });
  }

  /**
   * Shows one variant in place of the others, with its picture on top.
   *
   * @param {string} anchor
   */
  Anachron.choose = function (anchor) {
    var section = document.getElementById(anchor);
    if (anchor === chosen || !section) {
      return;
    }
    chooseNone();
    chosen = anchor;
    section.classList.add('chosen');
    document.querySelectorAll(':is(nav, .remedies) a[href="#' + anchor + '"]').forEach(function (link) {
      link.setAttribute('aria-current', 'true');
    });
    document.querySelectorAll('.answer .watch').forEach(function (link) { link.setAttribute('href', '#' + anchor); });
    var first = document.querySelector('.answer .glance');
    var own = section.querySelector('.pictured .glance');
    if (first && own) {
      var copy = own.cloneNode(true);
      copy.classList.add('copied');
      first.before(copy);
    }
  };

  /**
   * The variant that the address names, or else the one whose picture answers the question.
   *
   * @return {?Element}
   */
  Anachron.firstVariant = function () {
    var variants = Array.from(document.querySelectorAll('.variant'));
    return variants.find(function (one) { return '#' + one.id === location.hash; })
      || document.querySelector('.variant.shown');
  };

  function oneAtATime(signal) {
    var first = Anachron.firstVariant();
    if (first) {
      Anachron.choose(first.id);
      Anachron.atEnd(signal, chooseNone);
    }
  }

  /** Undoes something when the page is stopped. */
  Anachron.atEnd = function (signal, undo) {
    signal.addEventListener('abort', undo, { once: true });
  };

  /**
   * Scrolls to an element and keeps it in its place while drawings above it get their height, until the reader moves
   * the page by hand.
   */
  Anachron.land = function (element) {
    var held = new AbortController();
    landed.abort();
    landed = held;
    element.scrollIntoView({ block: 'start', behavior: 'instant' });
    var top = element.getBoundingClientRect().top;
    var watch = new ResizeObserver(function () {
      var moved = element.getBoundingClientRect().top - top;
      if (Math.abs(moved) > 1) {
        scrollBy({ top: moved, behavior: 'instant' });
      }
    });
    watch.observe(document.querySelector('main') || document.body);
    held.signal.addEventListener('abort', function () { watch.disconnect(); }, { once: true });
    ['wheel', 'touchmove', 'pointerdown', 'keydown'].forEach(function (type) {
      addEventListener(type, function () { held.abort(); }, { passive: true, signal: held.signal });
    });
  };

  var landed = new AbortController();

  /** Chooses a variant, and lets its story begin. */
  function turnTo(anchor) {
    var stage = Anachron.stage;
    var film = stage && stage.films.find(function (one) { return one.anchor === anchor; });
    Anachron.choose(anchor);
    if (film && film.story.length > 0) {
      Anachron.openAtStory(stage, film);
    } else if (film) {
      stage.go(stage.at, { film: film, selection: null });
    }
  }

  /** A link within the page leads to its section. A card only changes the picture above it, so the page stays. */
  function lands(signal) {
    var go = function (target, stays) {
      if (target.matches('.variant')) {
        turnTo(target.id);
      }
      if (!stays) {
        Anachron.land(target);
      }
    };
    document.addEventListener('click', function (event) {
      var link = event.target.closest('a[href^="#"]');
      var target = link && document.getElementById(link.hash.slice(1));
      if (target && !event.defaultPrevented) {
        event.preventDefault();
        history.pushState(null, '', link.hash);
        go(target, link.closest('.remedies') !== null);
      }
    }, { signal: signal });
    addEventListener('hashchange', function () {
      var target = document.getElementById(location.hash.slice(1));
      if (target && target.matches('.variant')) {
        go(target, false);
      }
    }, { signal: signal });
  }

  /** What works without a player. */
  Anachron.furnish = function (signal) {
    copies(signal);
    translates(signal);
    document.querySelectorAll('.variant').forEach(function (section) { lights(section, signal); });
    document.querySelectorAll('figure.wide').forEach(function (figure) { enlarges(figure, signal); });
    oneAtATime(signal);
    lands(signal);
  };
}());
