// One run in someone else's page: only the cluster and its player. The address is #embed, or
// #embed=VARIANT@2.5s.
import { address } from './address.js';
import { clusterView } from './cluster.js';
import { make, patch } from './elements.js';
import { Film } from './film.js';
import { inspect } from './inspector.js';
import { Stage } from './stage.js';
import { TakeOverPlayer } from './takeover-player.js';

/** @param {!Array<!Film>} films */
export function embed(films) {
  const linked = /^#embed(?:=([^@]*))?(?:@(\d+(?:\.\d+)?)s)?$/.exec(address.fragment().replace('%40', '@'));
  const film = linked && films.find(one => !linked[1] || encodeURIComponent(one.variant) === linked[1]);
  const root = make(/** @type {!Element} */ (document.body), 'div', 'walkthrough embedded');
  root.setAttribute('role', 'main');
  if (!film) {
    make(root, 'p', '', `Expected an address such as #embed=${films[0].variant}@1.5s. The variants are: ${films.map(one => one.variant).join(', ')}.`);
    return;
  }
  const stage = new Stage([film]);
  const box = make(root, 'div', 'fitted');
  const bar = make(root, 'div', 'controls');
  const view = clusterView(box, film, stage);
  const go = (/** number */ nanos) => {
    stage.playing = false;
    stage.go(nanos);
  };
  const player = new TakeOverPlayer({ stage, go, pause: () => go(stage.at) });
  stage.on(() => {
    patch(bar, [inspect(stage), ...player.controls()].filter(Boolean));
    view.draw();
  });
  new ResizeObserver(() => stage.changed()).observe(box);
  stage.speed = 0.03;
  go(Number(linked[2] ?? 0) * 1e9);
}
