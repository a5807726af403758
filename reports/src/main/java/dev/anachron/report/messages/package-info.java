/**
 * The messages that belong to some requests or to an election, as values for a space-time diagram.
 */
@NullMarked
package dev.anachron.report.messages;

import org.jspecify.annotations.NullMarked;
