/** The manual as web pages. Only the command line may use it, since commonmark-java is an optional dependency. */
@NullMarked
package dev.anachron.teach.manual;

import org.jspecify.annotations.NullMarked;
