/** Judges recorded queues that return their items in any order, each as one bag of items. */
@NullMarked
package dev.anachron.run.queue;

import org.jspecify.annotations.NullMarked;
