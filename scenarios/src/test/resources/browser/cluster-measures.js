// Draws films as clusters and measures the elements, without the geometry of the page's own
// scripts.
() => {
  const box = document.createElement('div');
  Anachron.stopPage();
  document.body.replaceChildren(box);
  const all = selector => Array.from(box.querySelectorAll(selector));
  const rect = element => element.getBoundingClientRect();
  const name = element => element.className + ' ' + (element.title || element.textContent);
  const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
  const within = (a, b) => a.left > b.left - 1 && a.right < b.right + 1 && a.top > b.top - 1 && a.bottom < b.bottom + 1;
  const holds = (a, [x, y]) => a.left < x && x < a.right && a.top < y && y < a.bottom;

  function* labels() {
    const boxes = all('.party, .label, .card-tag, .frame-title, .cut-mark, .wall').map(one => [one, rect(one)]);
    const field = rect(all('.field')[0]);
    for (const [i, [one, own]] of boxes.entries()) {
      yield* boxes.slice(0, i).filter(other => overlap(own, other[1])).map(other => `${name(one)} covers ${name(other[0])}`);
      if (!within(own, field)) yield `${name(one)} leaves the picture`;
    }
    yield* all('.party :is(span, i, small)').filter(one => !within(rect(one), rect(one.closest('.party'))))
      .map(one => `${name(one)} leaves its card`);
    yield* all('button').filter(one => Math.min(rect(one).width, rect(one).height) < 31.9).map(one => `${name(one)} is too small`);
  }

  /** Points of a link on the screen, a few pixels apart. */
  function pointsOf(path) {
    const field = rect(path.parentElement);
    const zoom = Number(all('.cluster')[0].style.zoom);
    const corners = path.getAttribute('d').slice(1).split('L').map(pair => pair.split(' ').map(Number))
      .map(([x, y]) => [field.left + x * zoom, field.top + y * zoom]);
    return corners.slice(1).flatMap(([x, y], i) => {
      const [dx, dy] = [corners[i][0] - x, corners[i][1] - y];
      const length = Math.ceil(Math.hypot(dx, dy) / 3);
      return Array.from({ length }, (unused, step) => [x + dx * step / length, y + dy * step / length]);
    });
  }

  function* cuts(film, at) {
    const cut = new Set(Anachron.interiorOf(film).gripsAt(at)
      .flatMap(grip => grip.from.map((from, i) => `${from} ${grip.to[i]}`).filter((unused, i) => grip.cut[i] === 1)));
    const back = link => link.split(' ').reverse().join(' ');
    const links = new Map(all('[data-link]').map(path => [path.dataset.link, pointsOf(path)]));
    for (const mark of all('.cut-mark, .wall')) {
      const own = rect(mark);
      const under = Array.from(links.keys()).filter(link => links.get(link).some(point => holds(own, point)));
      yield* under.filter(link => !cut.has(link) && !cut.has(back(link))).map(link => `${name(mark)} lies on healthy ${link}`);
      if (mark.dataset.cut && !(cut.has(mark.dataset.cut) && under.includes(mark.dataset.cut))) yield `${name(mark)} is astray`;
    }
    const walls = all('.wall').map(rect);
    const cards = all('.field:not(.tiny) .party').map(one => [film.parties.findIndex(party => party.name === one.dataset.party), rect(one)]);
    for (const [a, one] of cards) {
      for (const [b, other] of cards.filter(([party]) => !film.parties[a].client || !film.parties[party].client)) {
        const link = `${a} ${b}`;
        const parted = walls.some(wall => Math.max(one.top, other.top) < wall.bottom && one.left < wall.left !== other.left < wall.left);
        if (parted && !cut.has(link)) yield `a line parts healthy ${link}`;
        if (!parted && cut.has(link) && !links.has(link) && !links.has(back(link))) yield `the cut ${link} is not shown`;
      }
    }
  }

  /** Functions that each go to a step of the story. */
  function steps(film, stage) {
    const section = document.createElement('section');
    section.innerHTML = `<div class="tale"><ol class="why">${'<li></li>'.repeat(film.story.length)}</ol></div>`;
    Anachron.addStory(section, film, stage, new AbortController().signal);
    return film.story.map((unused, step) => () => film.tell(step, false));
  }

  /** Functions that each go to a message soon after a fault has begun. */
  function faults(film, stage) {
    return film.faults.slice(0, 12).map(fault => () => {
      stage.leave();
      stage.go((film.messages.sent.find(sent => sent > fault.atNanos + 20e6) ?? fault.atNanos) + 1e5);
    });
  }

  async function load(text) {
    const [film] = await Anachron.readFilms([text]);
    const stage = new Anachron.Stage([film]);
    box.replaceChildren();
    return { film, stage, view: Anachron.clusterView(box, film, stage) };
  }

  /** On a laptop, on a projector with large type, and on a phone. */
  window.flawsOf = async text => {
    const { film, stage, view } = await load(text);
    const moves = [...steps(film, stage), ...faults(film, stage), () => stage.go(film.endNanos / 2)];
    return [[828, false], [828, true], [354, false]].flatMap(([width, large]) => {
      box.style.width = width + 'px';
      document.documentElement.classList.toggle('presenter', large);
      return moves.flatMap(move => {
        move();
        view.draw();
        return [...labels(), ...cuts(film, stage.at)]
          .map(flaw => `${film.variant} at ${Anachron.momentText(stage.at)}, ${width} wide${large ? ', large' : ''}: ${flaw}`);
      });
    }).slice(0, 3);
  };

  window.pictureOf = async ([text, millis]) => {
    const { stage, view } = await load(text);
    stage.go(millis * 1e6);
    view.draw();
    return box.innerHTML;
  };
}
