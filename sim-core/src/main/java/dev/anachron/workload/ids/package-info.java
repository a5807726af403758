/** Requests for unique ids. */
@NullMarked
package dev.anachron.workload.ids;

import org.jspecify.annotations.NullMarked;
