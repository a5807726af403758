/**
 * The manual as web pages. Only the command line may use it, since commonmark-java is an optional
 * dependency.
 *
 * <p>With a separate site generator, {@code anachron site} would need more than Java. The search
 * index is a script, since pages that are opened from disk cannot fetch data.
 */
@NullMarked
package dev.anachron.teach.manual;

import org.jspecify.annotations.NullMarked;
