/** What a run leaves behind: hash, trace, history and counters. Start with {@code Recorder}. */
@NullMarked
package dev.anachron.engine.recording;

import org.jspecify.annotations.NullMarked;
