/**
 * What a run is asked about: the promises with their words, the traits that promises and measures
 * share, and the settings for measuring. Checkers and measures are in {@code check}.
 */
@NullMarked
package dev.anachron.subject;

import org.jspecify.annotations.NullMarked;
