/** Pictures as data. */
@NullMarked
package dev.anachron.picture.model;

import org.jspecify.annotations.NullMarked;
