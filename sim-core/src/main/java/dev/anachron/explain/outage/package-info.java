/** Stories of outages, slow answers and repeated elections. */
@NullMarked
package dev.anachron.explain.outage;

import org.jspecify.annotations.NullMarked;
