/**
 * Loads the protocols that a user names with {@code --with}: sources, classes, jars and programs.
 */
@NullMarked
package dev.anachron.plugin;

import org.jspecify.annotations.NullMarked;
