package dev.anachron.protocol.transactions;

import dev.anachron.base.Described;
import dev.anachron.base.Description;

/** Why a transaction was aborted or refused. */
sealed interface Reason extends Described {
    /** The transaction and others wait for each other. */
    record Deadlock(String with) implements Reason {
        @Override
        public void describe(Description to) {
            to.word("deadlock with").value(with);
        }
    }

    /** Another transaction committed a change of the same object first. */
    record Overtaken(String key, String by) implements Reason {
        @Override
        public void describe(Description to) {
            to.value(key).word("was changed by").value(by).word("since the snapshot");
        }
    }

    /** The transaction missed a write of another one, and one of its own writes was missed, too. */
    record Dangerous(String missed) implements Reason {
        @Override
        public void describe(Description to) {
            to.word("missed the writes of").value(missed).word("and would be missed itself");
        }
    }

    /** A lock or an answer did not come in time. */
    record Late() implements Reason {
        @Override
        public void describe(Description to) {
            to.word("waited too long");
        }
    }

    /**
     * A participant no longer has its part, since it restarted or gave up waiting for the
     * coordinator.
     */
    record Forgotten() implements Reason {
        @Override
        public void describe(Description to) {
            to.word("a participant lost its part");
        }
    }

    /** The client's previous attempt may still commit. */
    record Undecided() implements Reason {
        @Override
        public void describe(Description to) {
            to.word("the previous attempt is still being decided");
        }
    }

    /** The client's command is no transaction. */
    record NotATransaction() implements Reason {
        @Override
        public void describe(Description to) {
            to.word("takes transactions only");
        }
    }
}
