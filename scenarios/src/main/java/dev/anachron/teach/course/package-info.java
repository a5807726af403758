/** Sites, lessons and exercises. */
@NullMarked
package dev.anachron.teach.course;

import org.jspecify.annotations.NullMarked;
