package dev.anachron.spi.internal;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Outbox;

/**
 * An outbox that can record by which rule a node acted, for the explanation of a run. Such notes
 * change no hash.
 */
public interface RuleLog {
    void addRule(NodeId party, String rule);

    /**
     * Says by which rule or setting a node served a client, or chose a leader.
     *
     * @param rule follows the node's name, in the past tense: {@code checked no tokens}
     */
    static void note(Outbox out, NodeId party, String rule) {
        if (out.keepsLog() && out instanceof RuleLog log) {
            log.addRule(party, rule);
        }
    }
}
