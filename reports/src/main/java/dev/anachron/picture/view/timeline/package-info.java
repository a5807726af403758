/** The operations of all clients over time. */
@NullMarked
package dev.anachron.picture.view.timeline;

import org.jspecify.annotations.NullMarked;
