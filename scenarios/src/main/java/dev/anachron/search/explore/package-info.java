/**
 * Examines all possible runs of a small cluster: messages overtake each other or are lost, timers
 * fire at any time, nodes crash and start again, in every order.
 *
 * <p>The behaviour of a process depends only on its inputs. So its states are stored once,
 * separately from those of the cluster, with the result of each input (Guerraoui and Yabandeh,
 * "Model checking a networked system without the network", NSDI 2011). A state of the cluster is
 * only a few references. Different orders of independent steps lead to the same state, which is
 * examined once.
 *
 * <p>Losses and downtime need no steps of their own, since a message that is never delivered has
 * the same effect. Clocks stay at zero, so promises about time need ordinary runs.
 *
 * <p>States are compared by reading the nodes' fields through reflection. Two states that differ
 * only by swapping nodes count as different, since protocols keep nodes in ordered lists.
 *
 * <p>Rejected: letting a protocol's author list the fields to compare, since states that differ
 * only in a forgotten field would be skipped.
 */
@NullMarked
package dev.anachron.search.explore;

import org.jspecify.annotations.NullMarked;
