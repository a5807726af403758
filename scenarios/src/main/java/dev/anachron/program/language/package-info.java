/**
 * What single languages need: building Go, finding and forking Python, seeding Node.js, and values
 * for Java.
 */
@NullMarked
package dev.anachron.program.language;

import org.jspecify.annotations.NullMarked;
