/**
 * What further runs showed about a violation: the faults that it needs, the messages that would
 * have prevented it, and its probability.
 */
@NullMarked
package dev.anachron.report.blame;

import org.jspecify.annotations.NullMarked;
