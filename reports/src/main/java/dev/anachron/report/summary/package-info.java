/**
 * Chooses the subject, story, picture and leading sentence of each variant. {@link RunSummary}
 * holds the choice, and {@link TopicTable} has the rules.
 */
@NullMarked
package dev.anachron.report.summary;

import org.jspecify.annotations.NullMarked;
