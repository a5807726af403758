/**
 * Primary-backup replication: one node orders all changes, the others follow its log.
 *
 * <table>
 * <caption>From the literature to the classes</caption>
 * <tr><td>Alsberg and Day, "A principle for resilient sharing of distributed resources" (1976): the
 *     primary host orders, backups cooperate before the user is answered</td><td>{@link
 *     dev.anachron.protocol.primarybackup.Replication}</td></tr>
 * <tr><td>Budhiraja, Marzullo, Schneider and Toueg, "The primary-backup approach" (1993), section
 *     2: Pb1, at most one primary at any time; Pb2, each client knows one; Pb3, a request to
 *     another node is not queued</td><td>{@link dev.anachron.protocol.primarybackup.Failover},
 *     {@code Requests.onRequest}</td></tr>
 * <tr><td>Oki and Liskov, "Viewstamped replication" (1988), sections 3 and 4: views, viewstamps,
 *     and the most up-to-date log of a majority</td><td>{@code Failover.furthest},
 *     {@link dev.anachron.base.Version}</td></tr>
 * <tr><td>Liskov and Cowling, "Viewstamped replication revisited" (2012), section 4.1: the message
 *     COMMIT</td><td>{@code Replication.advanceAndTell}</td></tr>
 * <tr><td>MySQL, "Semisynchronous replication": a number of acknowledgements, changes applied after
 *     them (AFTER_SYNC), and the timeout after which it goes on without</td>
 *     <td>{@code Replication.advance}, {@code Replication.onDegrade}</td></tr>
 * <tr><td>PostgreSQL, "Timelines" and pg_rewind: where logs diverged</td><td>{@link
 *     dev.anachron.protocol.primarybackup.Entry.EpochBegins}, {@code Replica.truncate}</td></tr>
 * <tr><td>PostgreSQL and MySQL, planned switchover: the old primary stops first</td><td>{@link
 *     dev.anachron.protocol.primarybackup.Switchover}</td></tr>
 * <tr><td>Redis, "Replication": replication IDs, and a master that restarts without its data</td>
 *     <td>{@link dev.anachron.protocol.primarybackup.LostEntries}</td></tr>
 * <tr><td>Gray and Cheriton, "Leases" (1989), as a primary's own fence</td><td>{@code
 *     Replication.holdsLease}</td></tr>
 * <tr><td>Azure Cosmos DB, "Consistency levels": dynamic quorum, failover by priority, and
 *     throttling at the bound</td><td>{@link dev.anachron.protocol.primarybackup.Supervised},
 *     {@code Replication.lagging}</td></tr>
 * <tr><td>The same: strong reads in every region, and weak reads of any replica within one</td>
 *     <td>{@link dev.anachron.protocol.primarybackup.LocalReads},
 *     {@link dev.anachron.protocol.primarybackup.LaggingCopy}</td></tr>
 * </table>
 *
 * <p>Left out: chains of backups, backups that are added, compaction of the log.
 */
@NullMarked
package dev.anachron.protocol.primarybackup;

import org.jspecify.annotations.NullMarked;
