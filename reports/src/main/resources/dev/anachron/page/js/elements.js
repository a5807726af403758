// Makes elements, and brings them up to date instead of replacing them, so that they keep the focus
// and can be clicked while they move.

const SVG_TAGS = ['svg', 'path', 'rect'];
const PROPERTIES = ['onclick', 'onchange', 'oninput', 'checked', 'selected', 'disabled', 'value'];
/** @type {!WeakMap<!Element, !Sketch>} */
const drawn = new WeakMap();

/**
 * @param {!Element} element
 * @param {!Sketch} sketch
 */
function update(element, sketch) {
  const before = drawn.get(element) || { attributes: {}, content: null };
  drawn.set(element, sketch);
  for (const [name, value] of Object.entries(sketch.attributes)) {
    if (before.attributes[name] === value || name === 'key') {
      continue;
    }
    if (name === 'style') {
      element.style.cssText = value; // the page's policy forbids the attribute
    } else if (PROPERTIES.includes(name)) {
      element[name] = value;
    } else {
      element.setAttribute(name, value);
    }
  }
  if (typeof sketch.content !== 'string') {
    patch(element, sketch.content);
  } else if (sketch.content !== before.content) {
    element.textContent = sketch.content;
  }
}

/**
 * Gives an element these children. Each is recognised by its {@code key}, or else by its class or
 * tag.
 *
 * @param {!Element} parent
 * @param {!Array<!Sketch>} sketches
 */
export function patch(parent, sketches) {
  const wanted = new Set(sketches.map(sketch => sketch.key));
  const old = new Map(Array.from(parent.children).map(child => [drawn.get(child).key, child]));
  old.forEach((child, key) => wanted.has(key) || child.remove());
  let next = parent.firstElementChild;
  sketches.forEach(sketch => {
    const element = old.get(sketch.key) || (SVG_TAGS.includes(sketch.tag)
      ? document.createElementNS('http://www.w3.org/2000/svg', sketch.tag) : document.createElement(sketch.tag));
    update(element, sketch);
    if (element === next) {
      next = element.nextElementSibling;
    } else {
      parent.insertBefore(element, next);
    }
  });
}

/**
 * @param {string} tag
 * @param {!Object<string, ?>} attributes
 * @param {(string|!Array<?Sketch>)=} content a text, or children of which null is left out
 * @return {!Sketch}
 */
export function sketch(tag, attributes, content = '') {
  return { tag, attributes, key: String(attributes['key'] ?? attributes['class'] ?? tag),
    content: typeof content === 'string' ? content : content.flatMap(child => (child ? [child] : [])) };
}

/**
 * @param {string} text
 * @param {function(?)} onclick
 * @param {!Object<string, ?>=} more attributes
 * @return {!Sketch}
 */
export function button(text, onclick, more = {}) {
  return sketch('button', { key: text, type: 'button', onclick, ...more }, text);
}

/**
 * @param {!Element} parent
 * @param {string} tag
 * @param {string=} name its class
 * @param {string=} text
 */
export function make(parent, tag, name, text) {
  const one = document.createElement(tag);
  if (name) {
    one.className = name;
  }
  if (text !== undefined) {
    one.textContent = text;
  }
  parent.appendChild(one);
  return one;
}

export function press(parent, text, act) {
  const button = make(parent, 'button', '', text);
  button.type = 'button';
  button.addEventListener('click', act);
  return button;
}
