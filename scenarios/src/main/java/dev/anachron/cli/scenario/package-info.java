/** The commands that list, show, validate and create scenarios. */
@NullMarked
package dev.anachron.cli.scenario;

import org.jspecify.annotations.NullMarked;
