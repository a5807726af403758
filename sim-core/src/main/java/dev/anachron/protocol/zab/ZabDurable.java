package dev.anachron.protocol.zab;

import dev.anachron.base.Description;
import dev.anachron.spi.Durable;

/** The data that a node keeps on its disk. */
sealed interface ZabDurable extends Durable
        permits Transaction, ZabDurable.Epochs, ZabDurable.Truncated {
    /**
     * The latest epoch that the node has promised to follow, and the latest whose history it has
     * accepted ({@code f.p} and {@code f.a} in the ZAB paper).
     */
    record Epochs(long accepted, long current) implements ZabDurable {
        @Override
        public void describe(Description to) {
            to.put("accepted-epoch", accepted).put("current-epoch", current);
        }
    }

    /** The history was cut off after this number of transactions. */
    record Truncated(long length) implements ZabDurable {
        @Override
        public void describe(Description to) {
            to.word("history cut off after").value(length);
        }
    }
}
