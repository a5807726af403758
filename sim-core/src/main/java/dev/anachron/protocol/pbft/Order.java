package dev.anachron.protocol.pbft;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;

import org.jspecify.annotations.Nullable;

/**
 * What PBFT agrees on for one sequence number: a client's request, or the null request that fills a
 * gap.
 */
sealed interface Order extends Described {
    /** Stands for the order in prepares and commits. No two orders have the same digest. */
    long digest();

    /** The command of a client; null for the null request. */
    default @Nullable Command command() {
        return null;
    }

    /**
     * The null request: it fills gaps in a new view and does not change the state (section 4.4).
     */
    record Nothing() implements Order {
        static final Nothing ONLY = new Nothing();

        @Override
        public long digest() {
            return 0;
        }

        @Override
        public void describe(Description to) {
            to.word("null request");
        }
    }

    /** A client's request. All attempts to send it are equal. */
    final class Asked implements Order {
        private final Request request;
        private final long digest;

        Asked(Request request) {
            this.request = request;
            this.digest = Fingerprint.of(this);
        }

        Request request() {
            return request;
        }

        NodeId client() {
            return request.client();
        }

        long serial() {
            return request.serial();
        }

        @Override
        public long digest() {
            return digest;
        }

        @Override
        public Command command() {
            return request.command();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Asked asked
                    && client().equals(asked.client())
                    && serial() == asked.serial()
                    && command().equals(asked.command());
        }

        @Override
        public int hashCode() {
            return Long.hashCode(digest);
        }

        @Override
        public void mixInto(Fingerprint to) {
            to.mix(digest);
        }

        @Override
        public void describe(Description to) {
            to.operation(request.client(), request.serial()).value(request.command());
        }
    }
}
