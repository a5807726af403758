/** The pictures of runs and pages. Each is made as a {@link dev.anachron.picture.model.Drawing}. */
@NullMarked
package dev.anachron.picture.view;

import org.jspecify.annotations.NullMarked;
