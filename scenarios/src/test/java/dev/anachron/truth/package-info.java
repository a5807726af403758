/**
 * Compares verdicts with the truth: the data in the nodes' memories and on their disks. The
 * checkers never see these data, and the tests here read no fact that a node has noted.
 */
@NullMarked
package dev.anachron.truth;

import org.jspecify.annotations.NullMarked;
