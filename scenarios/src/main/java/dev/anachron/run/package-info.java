/** One run of a scenario: simulate it, judge it, and write its result. */
@NullMarked
package dev.anachron.run;

import org.jspecify.annotations.NullMarked;
