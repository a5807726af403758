package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.Described;
import dev.anachron.base.Description;

import java.util.List;

/** The steps of a transaction, for reports. */
sealed interface Progress extends Described {
    /** A statement was executed. */
    record Did(List<Action> actions) implements Progress {
        @Override
        public void describe(Description to) {
            boolean reads = false;
            for (Action action : actions) {
                if (!action.kind().writes() && !reads) {
                    to.word("read");
                    reads = true;
                }
                to.value(action);
            }
        }
    }

    /** A statement has to wait. */
    record Waits(String target, String holder) implements Progress {
        @Override
        public void describe(Description to) {
            to.word("waits for").value(target).word("behind").value(holder);
        }
    }

    /** The transaction's writes are visible to other transactions. */
    record Committed() implements Progress {
        @Override
        public void describe(Description to) {
            to.word("committed");
        }
    }

    /** The transaction had no effect. */
    record Aborted(Reason why) implements Progress {
        @Override
        public void describe(Description to) {
            to.word("aborted:").value(why);
        }
    }
}
