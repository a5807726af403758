/** One run within limits, with its verdicts. Blame, all searches and grading share it. */
@NullMarked
package dev.anachron.run.bounded;

import org.jspecify.annotations.NullMarked;
