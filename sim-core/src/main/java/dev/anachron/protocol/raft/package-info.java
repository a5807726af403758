/**
 * Raft, after "In Search of an Understandable Consensus Algorithm (Extended Version)" by Diego
 * Ongaro and John Ousterhout (2014), and Ongaro's dissertation "Consensus: Bridging Theory and
 * Practice" (2014).
 *
 * <p>Read in this order:
 *
 * <ol>
 * <li>{@code RaftMessage}: the RPCs of Figure 2.
 * <li>{@code RaftNode}: which part handles each message and timer.
 * <li>{@code Elections}, with the state in {@code Server} and {@code Role}.
 * <li>{@code Replication}, with the leader's side in {@code Broadcasts}.
 * <li>{@code Commands} and {@code Reads}: how clients get their answers.
 * </ol>
 *
 * <p>Keep {@code Rules} open beside them. A call of {@code rules} applies one rule of the paper,
 * which a scenario can break with a {@code Bug}; in correct Raft, every {@code has(bug)} is false.
 * Skip the calls of {@code Reasons} and {@code Shortcuts}, which only serve stories.
 *
 * <p>{@code transient} marks a field that the command {@code explore} leaves out when it compares
 * states. It does not mean the paper's "volatile": a crash loses every field, and
 * {@code RaftDurable} lists what is on the disk.
 *
 * <table>
 * <caption>From the sections of the paper to the classes</caption>
 * <tr><td>Figure 2, State</td><td>{@link dev.anachron.protocol.raft.Server}, {@link
 *     dev.anachron.protocol.raft.RaftLog}, {@link dev.anachron.protocol.raft.Role}</td></tr>
 * <tr><td>Figure 2, RequestVote RPC; sections 5.2 and 5.4.1</td><td>{@link
 *     dev.anachron.protocol.raft.Elections}</td></tr>
 * <tr><td>Figure 2, AppendEntries RPC; section 5.3</td>
 *     <td>{@link dev.anachron.protocol.raft.Replication},
 *     {@link dev.anachron.protocol.raft.Broadcasts}</td></tr>
 * <tr><td>The rules that a scenario can break, with their known mistakes</td><td>{@link
 *     dev.anachron.protocol.raft.Rules}, {@link dev.anachron.protocol.raft.Bug}</td></tr>
 * <tr><td>Figure 2, Rules for Servers; section 5.4.2</td><td>{@code Server.observeTerm}, {@code
 *     Replication.advanceCommit}, {@code Commands.applyCommitted}</td></tr>
 * <tr><td>Section 8: sessions, no-op, read-only requests</td><td>{@link
 *     dev.anachron.protocol.raft.Replica}, {@link dev.anachron.protocol.raft.Commands}, {@link
 *     dev.anachron.protocol.raft.Reads}</td></tr>
 * <tr><td>Dissertation 6.4 and 6.4.1: read index and leases</td><td>{@link
 *     dev.anachron.protocol.raft.Reads}, {@link dev.anachron.protocol.raft.LeaderReads}</td></tr>
 * <tr><td>Not in Raft: reads from copies, for sessions and with a bound (closed timestamps:
 *     CockroachDB, SIGMOD 2020), and from a majority</td><td>{@link
 *     dev.anachron.protocol.raft.CopyReads}, {@link dev.anachron.protocol.raft.Freshness}, {@link
 *     dev.anachron.protocol.raft.QuorumReads}</td></tr>
 * <tr><td>Section 7, Figure 13: log compaction</td><td>{@link
 *     dev.anachron.protocol.raft.Snapshots}, {@code Server.discard}</td></tr>
 * <tr><td>Dissertation 3.10: leadership transfer</td><td>{@link
 *     dev.anachron.protocol.raft.Transfer}</td></tr>
 * <tr><td>Dissertation 4.1 and 4.2: membership, one server at a time; section 6: joint
 *     consensus</td><td>{@link dev.anachron.protocol.raft.Membership}, {@code
 *     Server.members}</td></tr>
 * <tr><td>Dissertation 6.2, check-quorum; 9.6, pre-vote</td><td>{@code Elections.onCheckQuorum},
 *     {@code Elections.onPreVote}</td></tr>
 * </table>
 *
 * <p>Left out: chunks of snapshots, and sessions that expire.
 */
@NullMarked
package dev.anachron.protocol.raft;

import org.jspecify.annotations.NullMarked;
