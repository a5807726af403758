// The fields of the node or message that a reader has clicked.
import { sketch } from './elements.js';
import { Film } from './film.js';
import { interiorOf } from './interior.js';
import { Stage } from './stage.js';

const UNLISTED = ['process', 'role kind', 'leads'];

/**
 * @param {!Film} film
 * @param {number} party
 * @param {number} at
 * @return {!Array<string>}
 */
function fieldsOf(film, party, at) {
  const inside = interiorOf(film);
  const objects = Array.from(inside.objects, ([key, object]) => {
    const held = inside.held(object.held.get(party), at);
    return held && `${key} = ${held.value}` + (held.versions.times ? ` (timestamp ${held.versions.times})`
      : held.versions.text === '' ? '' : ` (version ${held.versions.text})`);
  });
  const fields = inside.fields[party].filter(field => !UNLISTED.includes(field.name))
    .map(field => inside.textOf(field, at) && `${field.name}: ${inside.textOf(field, at)}`);
  const { client, returned } = film.operations;
  const last = Array.from(client.keys()).filter(row => client[row] === party && returned[row] <= at).slice(-1);
  return [...objects, ...fields, ...last.map(row => film.operationText(row))].filter(Boolean);
}

/**
 * @param {!Stage} stage
 * @return {?Sketch} nothing in it depends on later events
 */
export function inspect({ selection, film, at }) {
  const lines = selection?.kind === 'party' ? fieldsOf(film, selection.id, at)
    : selection?.kind === 'message' ? [film.word(film.messages.text[selection.id])] : [];
  return lines.length === 0 ? null : sketch('ul', { class: 'fields', 'aria-label': 'Its fields' }, lines.map((line, key) => sketch('li', { key }, line)));
}
