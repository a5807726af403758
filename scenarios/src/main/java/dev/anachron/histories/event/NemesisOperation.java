package dev.anachron.histories.event;

import dev.anachron.histories.edn.Edn;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operation of Jepsen's fault injector, from its call to its completion. The words of its name
 * show the type of fault, and whether it begins or ends one.
 *
 * @param words the parts of the operation's {@code :f}
 */
record NemesisOperation(List<String> words, NemesisValue value, long fromNanos, long toNanos) {
    private static final Set<String> BEGINS = Set.of("start", "begin", "began");
    private static final Set<String> ENDS = Set.of(
            "stop", "end", "ended", "heal", "recover", "resume", "unpause", "restart", "reset");
    private static final Map<FaultType, Set<String>> TYPES = new TreeMap<>(Map.of(
            FaultType.PARTITION, Set.of("partition", "isolate", "split", "cut"),
            FaultType.CRASH, Set.of("kill", "killed", "crash", "restart"),
            FaultType.PAUSE, Set.of("pause", "paused", "resume", "unpause"),
            FaultType.CLOCK, Set.of("clock", "clocks", "bump", "strobe", "reset")));

    /** The names that begin a lasting fault although they do not say so. */
    private static final Set<String> LASTING =
            Set.of("kill", "crash", "pause", "bump clock", "strobe clock");

    private static final Set<String> REVIVES = Set.of("restart", "resume", "unpause");

    static NemesisOperation of(Event event, long nanos) {
        Edn function = event.function();
        String name = function == null ? "" : function.name().toLowerCase(Locale.ROOT);
        return new NemesisOperation(
                Stream.of(name.split("[^\\p{L}\\d]+"))
                        .filter(word -> !word.isEmpty())
                        .toList(),
                new NemesisValue(event.value()),
                nanos,
                nanos);
    }

    /**
     * Jepsen writes two events for an operation, other tools one. Two that list different targets
     * are two operations.
     */
    boolean isCompletedBy(NemesisOperation next) {
        return words.equals(next.words)
                && (value.name().equals(next.value.name())
                        || (!isSimulated()
                                && (value.targets().isEmpty()
                                        || next.value.targets().isEmpty())));
    }

    NemesisOperation completed(NemesisOperation next) {
        boolean saysMore = value.name().isEmpty()
                || next.value.isRefusal()
                || !next.value.nodes().isEmpty()
                || !next.value.grudge().isEmpty();
        return new NemesisOperation(
                words, saysMore ? next.value : value, fromNanos, Math.max(fromNanos, next.toNanos));
    }

    /** Whether Anachron wrote the operation, whose value then describes the whole fault. */
    boolean isSimulated() {
        return words.equals(List.of("fault", "began")) || words.equals(List.of("fault", "ended"));
    }

    /**
     * Whether the name has a fault and its end, as {@code :isolate-then-rejoin} and
     * {@code :kill-restart} do.
     */
    boolean saysWhole() {
        String first = words.getFirst();
        if (ENDS.contains(first)) {
            return first.equals("stop") && words.contains("start");
        }
        return words.contains("then")
                || (words.contains("and") && words.stream().anyMatch(ENDS::contains))
                || (LASTING.contains(first) && words.stream().anyMatch(REVIVES::contains));
    }

    boolean saysBegin() {
        return !saysWhole() && words.stream().anyMatch(BEGINS::contains);
    }

    boolean saysEnd() {
        return !saysWhole() && !saysBegin() && words.stream().anyMatch(ENDS::contains);
    }

    /** Whether the name shows that the fault outlasts its operation, even if nothing ends it. */
    boolean saysLasting() {
        return saysBegin() || LASTING.contains(String.join(" ", words));
    }

    /** The words that the beginning and the end of a fault share. */
    String subject() {
        return isSimulated()
                ? value.name()
                : words.stream()
                        .filter(word -> !BEGINS.contains(word) && !ENDS.contains(word))
                        .collect(Collectors.joining(" "));
    }

    FaultType type() {
        return Stream.concat(words.stream(), value.results().stream())
                .flatMap(word -> TYPES.entrySet().stream()
                        .filter(type -> type.getValue().contains(word))
                        .map(Map.Entry::getKey))
                .findFirst()
                .orElse(value.grudge().isEmpty() ? FaultType.OTHER : FaultType.PARTITION);
    }

    String text() {
        if (isSimulated()) {
            return value.name();
        }
        String name = saysBegin() ? subject() : String.join(" ", words);
        return ((name.isEmpty() ? type().noun() : name) + " " + value.text()).strip();
    }
}
