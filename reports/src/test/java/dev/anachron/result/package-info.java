/** Tests of the result folder. */
@NullMarked
package dev.anachron.result;

import org.jspecify.annotations.NullMarked;
