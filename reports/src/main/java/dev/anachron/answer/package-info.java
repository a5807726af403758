/**
 * The table, the answer and the story of a run in words, which terminal and page share. It only
 * reads the {@code RunSummary}.
 */
@NullMarked
package dev.anachron.answer;

import org.jspecify.annotations.NullMarked;
