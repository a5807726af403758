/** Virtual time and the queue of events. Start with {@code EventLoop}. */
@NullMarked
package dev.anachron.engine.loop;

import org.jspecify.annotations.NullMarked;
