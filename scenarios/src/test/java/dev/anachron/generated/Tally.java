package dev.anachron.generated;

import dev.anachron.generated.Findings.Count;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How many scenarios of each protocol the judges could compare, and in which ways. */
final class Tally {
    private final SortedMap<String, Map<Count, Integer>> byProtocol = new TreeMap<>();

    private final SortedMap<Exemption, Integer> exemptions = new TreeMap<>();

    /**
     * By protocol, type of object and kind of damage, the number of scenarios that had this damage.
     */
    private final SortedMap<String, Integer> proofs = new TreeMap<>();

    /** The protocols and types of objects for which a judge never had anything to prove. */
    synchronized List<String> unproven() {
        return proofs.entrySet().stream()
                .filter(one -> one.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    synchronized void add(Findings findings) {
        findings.exemptions().forEach(one -> exemptions.merge(one, 1, Integer::sum));
        findings.subjects().forEach((subject, found) -> {
            if (subject.type() != Recount.Type.MIXED) {
                proofs.merge(
                        findings.protocol() + " " + subject.type() + " " + subject.damage(),
                        found ? 1 : 0,
                        Integer::sum);
            }
        });
        Map<Count, Integer> counts =
                byProtocol.computeIfAbsent(findings.protocol(), _ -> new EnumMap<>(Count.class));
        findings.counts().forEach(count -> counts.merge(count, 1, Integer::sum));
    }

    synchronized int of(String protocol, Count count) {
        return byProtocol.getOrDefault(protocol, Map.of()).getOrDefault(count, 0);
    }

    synchronized int all(Count count) {
        return byProtocol.keySet().stream()
                .mapToInt(protocol -> of(protocol, count))
                .sum();
    }

    /** In Markdown. */
    synchronized String table() {
        StringBuilder table = new StringBuilder(
                row("protocol", count -> count.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
        table.append(row("---", count -> "---:"));
        byProtocol
                .keySet()
                .forEach(protocol -> table.append(row(protocol, count -> of(protocol, count))));
        return table + row("all", this::all) + "\nScenarios with exemptions: " + exemptions
                + "\nScenarios with damage: " + proofs + "\n";
    }

    private static String row(String name, Function<Count, Object> cell) {
        return Arrays.stream(Count.values())
                .map(cell)
                .map(String::valueOf)
                .collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
    }
}
