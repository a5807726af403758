/** Numbers, lists and the descriptions of messages as text, for all parts of a report. */
@NullMarked
package dev.anachron.report.text;

import org.jspecify.annotations.NullMarked;
