/** Shows that labels are only words: no verdict or picture depends on them. */
@NullMarked
package dev.anachron.rewording;

import org.jspecify.annotations.NullMarked;
