/**
 * The picture on top of a page: the whole run in one strip, and the few moments that decide it,
 * enlarged.
 */
@NullMarked
package dev.anachron.picture.view.summary;

import org.jspecify.annotations.NullMarked;
