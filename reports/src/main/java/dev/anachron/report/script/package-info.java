/** The steps of a scenario's script, with the result of each in words. */
@NullMarked
package dev.anachron.report.script;

import org.jspecify.annotations.NullMarked;
