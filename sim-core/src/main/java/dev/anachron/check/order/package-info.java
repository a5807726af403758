/**
 * Checkers of the consistency models that are weaker than linearizability. They judge which read
 * saw which change, and in which order.
 *
 * <table>
 * <caption>Model, algorithm and paper, class</caption>
 * <tr><th>Model</th><th>How it is decided</th><th>Where</th></tr>
 * <tr><td>sequential</td><td>edges that every order must have are added until nothing new follows
 *     (saturation); then an order is searched for, since the problem is NP-complete (Gibbons and
 *     Korach 1997)</td><td>{@link dev.anachron.check.sequential.Sequential},
 *     {@link dev.anachron.check.order.inference.Saturation}</td></tr>
 * <tr><td>causal, pram</td><td>the bad patterns <i>CyclicHB</i> and <i>WriteHBInitRead</i> for each
 *     session (Bouajjani, Enea, Guerraoui and Hamza, POPL 2017)</td>
 *     <td>{@link dev.anachron.check.causal.Causal}, {@link dev.anachron.check.session.Pram},
 *     {@link dev.anachron.check.order.inference.Views}</td></tr>
 * <tr><td>causal-convergence</td><td>the bad pattern <i>CyclicCF</i> (the same paper)</td>
 *     <td>{@link dev.anachron.check.causal.CausalConvergence},
 *     {@link dev.anachron.check.order.inference.Saturation}</td></tr>
 * <tr><td>monotonic-writes, writes-follow-reads, consistent-prefix</td><td>a cycle in the order
 *     that the model asks for; for the first two, also a read that lacks a predecessor of what its
 *     client has seen (Terry and others 1994)</td>
 *     <td>{@link dev.anachron.check.order.predecessor.Propagation},
 *     {@link dev.anachron.check.session.MonotonicWrites},
 *     {@link dev.anachron.check.session.WritesFollowReads},
 *     {@link dev.anachron.check.prefix.ConsistentPrefix}</td></tr>
 * <tr><td>monotonic-reads, read-your-writes</td><td>one pass over each session (Terry and others
 *     1994)</td><td>{@link dev.anachron.check.session.MonotonicReads},
 *     {@link dev.anachron.check.session.ReadYourWrites}</td></tr>
 * </table>
 *
 * <p>The checkers extend {@link OrderChecker}. Each package below this one does a step of their
 * work, and uses only those before it:
 *
 * <ol>
 *   <li>{@code version} finds the order in which the store keeps the changes of an object. Only the
 *       promises of Terry and others (1994) are about it; models that ask for some order are judged
 *       by the answers alone.
 *   <li>{@code dependency} holds what is certain: the sessions, the order between the connections
 *       of an open client, and the change that each read saw (reads-from).
 *   <li>{@code graph} has the partial order of operations. Its vector clocks (Fidge 1988, Mattern
 *       1989) tell quickly whether one operation came before another.
 *   <li>{@code verdict} puts the shortest cycle into words, since a cycle is a breach. Without one
 *       the promise holds, and it says whether the history could have broken it.
 *   <li>{@code inference} adds the edges that follow from reads. Reads of lists and sets show
 *       several changes at once, and so more edges (Elle, VLDB 2020).
 *   <li>{@code ambiguous} searches for an order of operations that gives every answer, if answers
 *       do not tell which change was read.
 *   <li>{@code predecessor} finds a change that was seen without its predecessors.
 * </ol>
 *
 * <p>Models are defined by each session's view of all changes. With one abstract execution
 * (Burckhardt 2014), or with changes ordered by real time, causal memory would not imply monotonic
 * reads.
 */
@NullMarked
package dev.anachron.check.order;

import org.jspecify.annotations.NullMarked;
