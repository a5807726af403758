package dev.anachron.protocol.multiprimary;

import dev.anachron.base.Description;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.Message;

import java.util.List;

/** The messages between primaries. */
sealed interface MultiPrimaryMessage extends Message {
    /** Changes of any primary, those of each primary in order. */
    record Changes(List<Change> changes) implements MultiPrimaryMessage {
        @Override
        public void describe(Description to) {
            to.word("Changes").list(changes);
        }

        @Override
        public void label(Description to) {
            to.word(changes.size() > 1 ? "Changes …," : "Changes");
            if (!changes.isEmpty()) {
                changes.getLast().describeEffect(to);
            }
        }
    }

    /**
     * A primary says which changes it knows, and so asks for the others (Bayou's anti-entropy,
     * 1997).
     */
    record Known(VersionVector versions) implements MultiPrimaryMessage {
        @Override
        public void describe(Description to) {
            to.word("Known").value(versions);
        }
    }
}
