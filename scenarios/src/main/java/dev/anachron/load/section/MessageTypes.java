package dev.anachron.load.section;

import dev.anachron.base.Latency;
import dev.anachron.client.ClientTimer;
import dev.anachron.client.ConnectionRefused;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Timer;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lists the types of messages and timers that a protocol declares, and reports a scenario's names
 * that are none of them.
 */
public final class MessageTypes {
    public static final List<String> OF_CLIENTS =
            sortedNames(List.of(Request.class, Response.class, SessionMessage.class));

    /** A user who takes over a run can intercept these, too. */
    private static final List<String> OF_TCP =
            sortedNames(List.of(ConnectionClosed.class, ConnectionRefused.class));

    private final Problems problems;
    /** The known types; empty if the protocol is unknown or declares none. */
    private final List<String> known;

    /** The known timers; empty if the protocol is unknown or declares none. */
    private final List<String> timers;

    private MessageTypes(Problems problems, List<String> known, List<String> timers) {
        this.problems = problems;
        this.known = known;
        this.timers = timers;
    }

    public static MessageTypes of(Protocol protocol, Problems problems) {
        return new MessageTypes(
                problems,
                both(ofNodes(protocol), OF_CLIENTS),
                both(names(protocol.timers()), names(ClientTimer.ALL)));
    }

    private static List<String> both(List<String> ofNodes, List<String> ofClients) {
        return ofNodes.isEmpty()
                ? List.of()
                : Stream.concat(ofNodes.stream(), ofClients.stream()).toList();
    }

    /**
     * The names of timers, in the order of their declaration; those of a sealed interface are
     * sorted.
     */
    public static List<String> names(List<Class<? extends Timer>> timers) {
        return timers.stream().flatMap(type -> records(type).sorted()).toList();
    }

    /**
     * The records of the protocol's sealed interfaces, in alphabetical order, since their order in
     * the class file depends on the compiler.
     */
    public static List<String> ofNodes(Protocol protocol) {
        return sortedNames(protocol.messages());
    }

    private static List<String> sortedNames(List<? extends Class<?>> types) {
        return types.stream().flatMap(MessageTypes::records).sorted().toList();
    }

    /** The types of messages between the nodes of all these variants. */
    public static List<String> ofNodes(List<Scenario.Variant> variants) {
        return variants.stream()
                .flatMap(variant -> ofNodes(variant.setup().cluster().protocol()).stream())
                .distinct()
                .toList();
    }

    /** The labels under the key {@code messages} of a lesson's step or a slide. */
    public static SortedMap<String, String> labels(Fields fields) {
        SortedMap<String, String> labels = new TreeMap<>();
        fields.entries("messages", "labels such as { Replicate: copy }")
                .forEach(entry -> labels.put(entry.key(), entry.text()));
        return labels;
    }

    /**
     * The type of message in a label's key, which may add the message's answer, as in
     * {@code VoteReply: yes}.
     */
    public static String of(Tree.Entry label) {
        return label.key().split(":", -1)[0];
    }

    private static Stream<String> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(MessageTypes::records)
                : Stream.of(type.getSimpleName());
    }

    public static MessageTypes unknown(Problems problems) {
        return new MessageTypes(problems, List.of(), List.of());
    }

    /** Reads a latency for each type of message. */
    SortedMap<String, Latency> latencies(List<Tree.Entry> byType, Latency stopgap) {
        SortedMap<String, Latency> latencies = new TreeMap<>();
        for (Tree.Entry entry : byType) {
            check(entry.place(), entry.key());
            latencies.put(entry.key(), LatencyReader.read(entry.value(), stopgap, problems));
        }
        return latencies;
    }

    /** Reports a type that no message has. */
    void check(SourcePosition place, String type) {
        if (!known.isEmpty() && !known.contains(type) && !OF_TCP.contains(type)) {
            problems.unknown(place, "type of message", type, known);
        }
    }

    /** Reports a type that no timer of the protocol has. */
    void checkTimer(SourcePosition place, String type) {
        if (!timers.isEmpty() && !timers.contains(type)) {
            problems.add(
                    place,
                    "unknown timer " + Text.quoted(type) + Nearest.expectation(type, timers));
        }
    }
}
