/**
 * A database with transactions: one node, or several that share the objects.
 *
 * <table>
 * <caption>Where the literature is in the code</caption>
 * <tr><td>Isolation by locks: Berenson and others, "A critique of ANSI SQL isolation levels"
 *     (1995), table 2</td>
 *     <td>{@code Rules}, {@code Participant.lock}</td></tr>
 * <tr><td>Predicate locks: Eswaran, Gray, Lorie and Traiger, "The notions of consistency and
 *     predicate locks in a database system" (1976)</td><td>{@code Locks}</td></tr>
 * <tr><td>Snapshot isolation, and that the first to commit wins: Berenson and others, section
 *     4.2</td>
 *     <td>{@code Participant.seen}, {@code Participant.against}</td></tr>
 * <tr><td>Serializable snapshot isolation: Cahill, Röhm and Fekete (2008), as PostgreSQL's
 *     README-SSI describes it</td>
 *     <td>{@code Conflicts}</td></tr>
 * <tr><td>When deadlocks are found, and their victims: the manuals of PostgreSQL and MySQL</td>
 *     <td>{@code DeadlockDetector}</td></tr>
 * <tr><td>Two-phase commit with presumed abort: Mohan, Lindsay and Obermarck, "Transaction
 *     management in the R* distributed database management system" (1986)</td>
 *     <td>{@code Coordinator}, {@code Participant.prepare}</td></tr>
 * <tr><td>Decisions that a majority keeps: Gray and Lamport, "Consensus on transaction commit"
 *     (2006)</td>
 *     <td>{@code Register}</td></tr>
 * <tr><td>One clock for all snapshots: Peng and Dabek, "Large-scale incremental processing using
 *     distributed transactions and notifications" (2010), section 2.3</td>
 *     <td>{@code Oracle}</td></tr>
 * <tr><td>Shards that replicate votes and decisions: Corbett and others, "Spanner" (2012), section
 *     2.1</td>
 *     <td>{@code ReplicatedNode}</td></tr>
 * </table>
 *
 * <p>Left out: detection of deadlocks between nodes, which end by {@code lock-timeout}.
 */
@NullMarked
package dev.anachron.protocol.transactions;

import org.jspecify.annotations.NullMarked;
