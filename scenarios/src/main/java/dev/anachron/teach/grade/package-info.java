/** Points for the protocols of students. */
@NullMarked
package dev.anachron.teach.grade;

import org.jspecify.annotations.NullMarked;
