// Saves files, and gives each picture that has a name in data-picture a button that saves it as
// PNG.

/** As wide as the pictures in the folder of a result. */
const WIDTH_PIXELS = 1920;
/** Some drawings reach a little beyond their box. */
const MARGIN_SHARE = 0.01;
/**
 * What the page's style may set in a drawing. They become attributes, since the page's policy
 * forbids inline styles.
 */
const ATTRIBUTES = ['color', 'opacity', 'fill', 'fill-opacity', 'stroke', 'stroke-opacity', 'stroke-width', 'stroke-dasharray',
  'stroke-linecap', 'stroke-linejoin', 'paint-order', 'font-family', 'font-size', 'font-style', 'font-weight', 'text-anchor'];
/** SVG has no attributes for these. */
const STYLES = ['font-variant-numeric', 'transform', 'transform-box', 'transform-origin'];

/**
 * Lets the browser save a file.
 *
 * @param {!Blob} content
 * @param {string} name
 */
export function saveFile(content, name) {
  const link = /** @type {!HTMLAnchorElement} */ (document.createElement('a'));
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/**
 * A copy that looks the same without the page.
 *
 * @param {!Element} svg
 * @return {!Element}
 */
function standalone(svg) {
  const copy = /** @type {!Element} */ (svg.cloneNode(true));
  copy.removeAttribute('style');
  const copies = [copy, ...copy.querySelectorAll('*')];
  [svg, ...svg.querySelectorAll('*')].forEach((part, index) => {
    const look = getComputedStyle(part);
    ATTRIBUTES.forEach(name => { copies[index].setAttribute(name, look.getPropertyValue(name)); });
    STYLES.forEach(name => { copies[index].style.setProperty(name, look.getPropertyValue(name)); });
  });
  copy.querySelectorAll('.playhead').forEach(line => { line.remove(); });
  return copy;
}

/**
 * Paints a drawing on the page's background, and saves it.
 *
 * @param {!Element} svg
 * @param {string} name
 */
function savePicture(svg, name) {
  const [x, y, width, height] = svg.getAttribute('viewBox').split(' ').map(Number);
  const box = [x - width * MARGIN_SHARE, y - height * MARGIN_SHARE, width * (1 + 2 * MARGIN_SHARE), height * (1 + 2 * MARGIN_SHARE)];
  const canvas = /** @type {!HTMLCanvasElement} */ (document.createElement('canvas'));
  canvas.width = WIDTH_PIXELS;
  canvas.height = Math.round(WIDTH_PIXELS * height / width);
  const copy = standalone(svg);
  copy.setAttribute('viewBox', box.join(' '));
  copy.setAttribute('width', canvas.width);
  copy.setAttribute('height', canvas.height);
  const image = new Image();
  image.addEventListener('load', () => {
    const context = /** @type {!CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.fillStyle = getComputedStyle(document.body).backgroundColor;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0);
    canvas.toBlob(png => { saveFile(/** @type {!Blob} */ (png), name); });
  });
  image.src = 'data:image/svg+xml,' + encodeURIComponent(new XMLSerializer().serializeToString(copy));
}

/**
 * Adds the buttons, until the page is stopped.
 *
 * @param {!AbortSignal} signal
 */
export function addSaveButtons(signal) {
  document.querySelectorAll('figure[data-picture]').forEach(figure => {
    const button = /** @type {!HTMLButtonElement} */ (document.createElement('button'));
    button.type = 'button';
    button.className = 'save';
    button.value = figure.getAttribute('data-picture') + '.png';
    button.title = 'Save as ' + button.value;
    button.setAttribute('aria-label', button.title);
    figure.insertBefore(button, figure.querySelector(':scope > :is(div, svg) ~ :is(figcaption, ol)'));
    signal.addEventListener('abort', () => { button.remove(); }, { once: true });
  });
  // One listener serves all, since the picture on top may be a copy of a variant's.
  document.addEventListener('click', event => {
    const button = event.target.closest('figure > .save');
    if (button) {
      // A phone shows a narrow form without a title, which would not suit a slide.
      savePicture(button.parentElement.querySelector('svg:not(.narrow, .on-narrow *)'), button.value);
    }
  }, { signal });
}
