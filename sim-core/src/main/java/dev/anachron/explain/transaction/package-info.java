/** Stories of anomalies, aborts, waits and lost commits of transactions. */
@NullMarked
package dev.anachron.explain.transaction;

import org.jspecify.annotations.NullMarked;
