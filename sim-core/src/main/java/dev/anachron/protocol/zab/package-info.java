/**
 * ZAB, after "Zab: High-performance broadcast for primary-backup systems" by Flavio Junqueira,
 * Benjamin Reed and Marco Serafini (DSN 2011), with what ZooKeeper does where the paper leaves it
 * open.
 *
 * <table>
 * <caption>From the sections of the paper to the classes</caption>
 * <tr><td>The leader oracle; ZooKeeper's fast leader election</td><td>{@link
 *     dev.anachron.protocol.zab.Election}, {@link dev.anachron.protocol.zab.Vote}</td></tr>
 * <tr><td>{@code f.p}, {@code f.a} and the history</td><td>{@link dev.anachron.protocol.zab.Peer},
 *     {@link dev.anachron.protocol.zab.History}, {@link dev.anachron.protocol.zab.Zxid}</td></tr>
 * <tr><td>Phase 1: CEPOCH, NEWEPOCH, ACK-E</td><td>{@link
 *     dev.anachron.protocol.zab.Discovery}</td></tr>
 * <tr><td>Phase 2: NEWLEADER, with ZooKeeper's DIFF and TRUNC</td><td>{@link
 *     dev.anachron.protocol.zab.Synchronization}</td></tr>
 * <tr><td>Phase 3: PROPOSE, ACK, COMMIT</td>
 *     <td>{@link dev.anachron.protocol.zab.Broadcast}</td></tr>
 * <tr><td>ZooKeeper: clients of any server, local reads, {@code sync}</td><td>{@link
 *     dev.anachron.protocol.zab.Requests}</td></tr>
 * <tr><td>ZooKeeper: sessions, ephemeral nodes and watches</td><td>{@link
 *     dev.anachron.protocol.zab.Sessions}, {@link dev.anachron.spi.Znodes}</td></tr>
 * </table>
 *
 * <p>A leader whose history is not the latest of its quorum does not fetch a later one, as in the
 * paper, but leaves the lead to the node that has it, as in ZooKeeper.
 *
 * <p>Left out: snapshots (SNAP), since the history is never shortened; observers; servers that join
 * and leave. Transactions hold the clients' commands, not the changes of state that a primary
 * computes from them.
 */
@NullMarked
package dev.anachron.protocol.zab;

import org.jspecify.annotations.NullMarked;
