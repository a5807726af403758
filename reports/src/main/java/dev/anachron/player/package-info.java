/**
 * A run in the form that the page's player needs: columns of numbers, a table of words, and
 * windows.
 */
@NullMarked
package dev.anachron.player;

import org.jspecify.annotations.NullMarked;
