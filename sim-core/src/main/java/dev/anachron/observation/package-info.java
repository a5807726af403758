/**
 * What a simulation tells its caller: the events while it runs, the effects of its faults, and why
 * it failed.
 */
@NullMarked
package dev.anachron.observation;

import org.jspecify.annotations.NullMarked;
