/**
 * The command line. Each command is thin, and leaves the work to other packages.
 *
 * <p>The launcher takes Java's options from {@code src/launcher/lib/java-options.txt}. Long
 * commands inline less, to save compile time. {@code check} keeps the optimising compiler even for
 * small histories, since hard searches take twice as long without it.
 *
 * <p>Commands start from an archive of loaded classes. Long commands ignore the archive's method
 * profiles, which would keep Java 25 from optimising.
 *
 * <p>{@code run} keeps two cores busy with or without its report, so reordering its work would gain
 * little.
 *
 * <p>A project that embeds Anachron may use an older version of the JSON library Jackson.
 * Anachron's newer Jackson may then fail to convert JSON into Java objects. So only the command
 * line, which runs outside such projects, uses that feature.
 *
 * <p>Short commands switch off Java's optimising compiler, since it would cost more time than it
 * saves. Long commands, such as {@code hunt}, keep it. A scenario in a file may be long or short,
 * so the compiler starts late for it.
 */
@NullMarked
package dev.anachron.cli;

import org.jspecify.annotations.NullMarked;
