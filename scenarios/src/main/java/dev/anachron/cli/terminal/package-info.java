/** What the output of all commands shares: colours, tables, progress and exit codes. */
@NullMarked
package dev.anachron.cli.terminal;

import org.jspecify.annotations.NullMarked;
