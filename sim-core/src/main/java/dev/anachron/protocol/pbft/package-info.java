/**
 * PBFT, after "Practical Byzantine Fault Tolerance" by Miguel Castro and Barbara Liskov (1999).
 *
 * <table>
 * <caption>From the sections of the paper to the classes</caption>
 * <tr><td>The rules that a scenario can break, with their known mistakes; section 3, the number of
 *     replicas</td><td>{@link dev.anachron.protocol.pbft.Rules}</td></tr>
 * <tr><td>Section 4.1, the client</td><td>{@code PbftNode.onRequest},
 *     {@code Rules.repliesNeeded}</td></tr>
 * <tr><td>Section 4.2, pre-prepare, prepare, commit</td><td>{@link
 *     dev.anachron.protocol.pbft.Ordering}</td></tr>
 * <tr><td>Section 4.3, checkpoints and water marks</td>
 *     <td>{@link dev.anachron.protocol.pbft.Checkpoints}</td></tr>
 * <tr><td>Section 4.4, view changes</td>
 *     <td>{@link dev.anachron.protocol.pbft.ViewChanges}</td></tr>
 * <tr><td>Section 4.5.2, liveness</td><td>{@link dev.anachron.protocol.pbft.ViewTimer},
 * {@code ViewChanges.proceed}, {@code ViewChanges.join}</td></tr>
 * </table>
 *
 * <p>Messages are signed in the paper. Here no signature is needed: a replica cannot send in the
 * name of another one, and cannot change a message that it passes on.
 *
 * <p>Left out: batches, tentative execution, read-only requests without an order, and the state
 * transfer of section 4.3. A replica that lags asks the others for the decided requests, and
 * believes f+1 equal answers.
 */
@NullMarked
package dev.anachron.protocol.pbft;

import org.jspecify.annotations.NullMarked;
