package dev.anachron.explain;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story about the Byzantine generals: which {@link OralMessage orders} they passed
 * on and what they decided, in one instance.
 */
public sealed interface GeneralsClaim extends Claim {
    /**
     * A general gave an order, or passed one on.
     *
     * @param heard the order that he passed on; null for the commander
     * @param omitted the generals who should have got it, and to whom he sent nothing
     */
    record Passed(
            long atNanos,
            NodeId general,
            long instance,
            @Nullable Delivered heard,
            List<Sent> orders,
            List<NodeId> omitted)
            implements GeneralsClaim {
        /**
         * Whether the general sent everyone the same order, and that order is the one that he had
         * heard.
         */
        public boolean isLoyal() {
            Stream<Message> all = Stream.concat(
                    orders.stream().map(Sent::message),
                    Stream.ofNullable(heard).map(Delivered::message));
            return omitted.isEmpty() && all.map(GeneralsClaim::plan).distinct().count() == 1;
        }
    }

    /**
     * A lieutenant decided.
     *
     * @param reports the commander's order, as the commander and each lieutenant had told it to him
     * @param silent the generals from whom he had none
     * @param late the number of reports that came afterwards
     * @param deeper whether reports of reports counted, too
     */
    record Decided(
            long atNanos,
            Noted decision,
            List<Delivered> reports,
            List<NodeId> silent,
            long late,
            boolean deeper)
            implements GeneralsClaim {
        /** The number of votes that the lieutenant counted, including those of silent generals. */
        public int voices() {
            return reports.size() + silent.size();
        }

        public Optional<Described> majority() {
            List<Described> plans =
                    reports.stream().map(report -> plan(report.message())).toList();
            return plans.stream()
                    .filter(described ->
                            2 * plans.stream().filter(described::equals).count() > voices())
                    .findFirst();
        }

        public Fact.Chosen chosen() {
            return (Fact.Chosen) decision.fact();
        }

        /** Whether he decided on what the commander had told him. */
        public boolean obeyed() {
            return reports.stream()
                    .map(report -> (OralMessage) report.message())
                    .anyMatch(order ->
                            order.path().size() == 1 && order.plan().equals(chosen().value()));
        }
    }

    /** A third or more of the generals altered or withheld orders: {@code count} of them. */
    record Traitors(long atNanos, long count, int generals) implements GeneralsClaim {}

    static Described plan(Message order) {
        return ((OralMessage) order).plan();
    }
}
