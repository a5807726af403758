/** The bounded run that all searches share. */
@NullMarked
package dev.anachron.search;

import org.jspecify.annotations.NullMarked;
