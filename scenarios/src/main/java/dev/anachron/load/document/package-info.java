/**
 * A scenario as a whole: its top-level keys, the set-up that its sections make, and its schema.
 *
 * <p>The schema is generated from the keys that the loader declares, and is written beside the
 * scenario. Unlike a hand-written schema or one on a web server, it always fits the installed
 * version and works offline.
 *
 * <p>Editors check scenarios against a JSON Schema. It is generated from Anachron's scenario
 * loader, so both accept the same keys.
 */
@NullMarked
package dev.anachron.load.document;

import org.jspecify.annotations.NullMarked;
