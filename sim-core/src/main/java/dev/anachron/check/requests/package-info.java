/**
 * The account of all requests of a run. Measures, sentences and charts take their latencies from
 * it.
 */
@NullMarked
package dev.anachron.check.requests;

import org.jspecify.annotations.NullMarked;
