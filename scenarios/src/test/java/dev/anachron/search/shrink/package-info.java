/** Known causes are found, and what is shrunk still breaks the same promise. */
@NullMarked
package dev.anachron.search.shrink;

import org.jspecify.annotations.NullMarked;
