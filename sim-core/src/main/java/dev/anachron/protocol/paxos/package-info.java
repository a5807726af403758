/**
 * Paxos, after "Paxos Made Simple" by Leslie Lamport (2001).
 *
 * <table>
 * <caption>Sections of the paper, and their classes</caption>
 * <tr><td>Section 2.2, proposals and their numbers, here called ballots as in "The Part-Time
 *     Parliament" (1998)</td>
 *     <td>{@link dev.anachron.protocol.paxos.Proposal},
 *     {@link dev.anachron.protocol.paxos.Ballots}</td></tr>
 * <tr><td>Section 2.2, phase 1(a), prepare</td><td>{@code Proposer.prepare}</td></tr>
 * <tr><td>Section 2.2, phase 1(b), promise</td><td>{@code Acceptor.onPrepare}</td></tr>
 * <tr><td>Section 2.2, P2c: the value that may be proposed, with an example</td>
 *     <td>{@code Rules.valueFor}</td></tr>
 * <tr><td>Section 2.2, phase 2(a), accept</td><td>{@code Proposer.propose}</td></tr>
 * <tr><td>Section 2.2, phase 2(b), accepted</td><td>{@code Acceptor.onAccept}</td></tr>
 * <tr><td>Section 2.3, learning a chosen value; the proposer is the distinguished learner</td>
 *     <td>{@code Proposer.onAccepted}, {@link dev.anachron.protocol.paxos.Learner}</td></tr>
 * <tr><td>Section 2.4, progress</td>
 *     <td>{@link dev.anachron.protocol.paxos.EachForItsOwn},
 *     {@code Rules.longestBackOffNanos}</td></tr>
 * <tr><td>Section 2.5, roles of a node and stable storage</td>
 *     <td>{@link dev.anachron.protocol.paxos.PaxosNode},
 *     {@link dev.anachron.protocol.paxos.PaxosDurable}</td></tr>
 * <tr><td>Section 3, a state machine with a leader that needs phase 1 only once</td>
 *     <td>{@link dev.anachron.protocol.paxos.OneForAll}, {@code Learner.learn}</td></tr>
 * <tr><td>Rules that a scenario can break</td><td>{@link dev.anachron.protocol.paxos.Rules}, {@link
 *     dev.anachron.protocol.paxos.Bug}</td></tr>
 * </table>
 *
 * <p>Left out: shortening the log, changes of membership, strong reads without the log, and a limit
 * to the number of open instances of a leader.
 */
@NullMarked
package dev.anachron.protocol.paxos;

import org.jspecify.annotations.NullMarked;
