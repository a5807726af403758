/** Pictures of the claims of a story. */
@NullMarked
package dev.anachron.picture.view.story;

import org.jspecify.annotations.NullMarked;
