/** Chooses the findings that get a story, and adds the results of reruns to it. */
@NullMarked
package dev.anachron.report.story;

import org.jspecify.annotations.NullMarked;
