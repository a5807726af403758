package dev.anachron.picture.view.chart;

import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.comparison.Pooling;
import dev.anachron.picture.model.Role;
import dev.anachron.report.Judged;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The client groups that a chart tells apart, with their colours and labels. They are the rows of
 * the table ({@link Pooling}) if those fit.
 *
 * @param names the names of the rows; the empty name means all clients
 * @param parts the scenario's own client groups if they are few, to name the sender within a merged
 *     row
 * @param merged whether the chart has no room for the rows of the table
 */
public record ClientGroups(List<String> names, List<String> parts, boolean merged) {
    /** One group without a name. */
    public static final ClientGroups ALL = new ClientGroups(List.of(""), List.of(), false);

    /** The requests of one kind that a group sent. */
    public record Row(String group, RequestAccount requests) {}

    /** The groups of the table, or all clients together if a chart has no room for those. */
    public static ClientGroups of(List<Judged> variants, Predicate<ClientGroups> fits) {
        List<String> names =
                names(Pooling.of(variants.stream().map(Judged::setup).toList()), variants);
        List<String> entries = names(Pooling.GROUPS, variants);
        List<String> parts = entries.size() > 1 && haveColours(entries) ? entries : List.of();
        ClientGroups table = new ClientGroups(names.size() > 1 ? names : ALL.names, parts, false);
        ClientGroups all = new ClientGroups(ALL.names, parts, true);
        return fits.test(table) || all.rowCount(variants) == table.rowCount(variants) ? table : all;
    }

    /**
     * The groups of a chart that gives each a colour. Readers come first, and get the colour of
     * reads.
     */
    public static ClientGroups coloured(List<Judged> variants) {
        ClientGroups groups = of(variants, some -> haveColours(some.names));
        List<String> readersFirst = groups.names.stream()
                .sorted(Comparator.comparing(
                        name -> RequestAccount.of(variants.getFirst().dossier(), true, name)
                                        .offered()
                                == 0))
                .toList();
        return new ClientGroups(readersFirst, groups.parts, groups.merged);
    }

    private static boolean haveColours(List<String> names) {
        return names.size() <= Role.OF_GROUPS.size();
    }

    /** The rows whose clients sent a request. */
    private static List<String> names(Pooling pooling, List<Judged> variants) {
        return variants.stream()
                .flatMap(variant -> pooling.rows(variant.setup()).stream()
                        .filter(name -> variant.dossier().byClient().keySet().stream()
                                .anyMatch(variant.setup().measuring().clients(name))))
                .distinct()
                .toList();
    }

    public List<Row> rows(Judged judged) {
        return names.stream()
                .flatMap(name -> RequestAccount.of(judged.dossier(), name).stream()
                        .filter(account -> account.sent().count() > 0)
                        .map(account -> new Row(name, account)))
                .toList();
    }

    /** The rows of all variants together. */
    private int rowCount(List<Judged> variants) {
        return variants.stream().mapToInt(variant -> rows(variant).size()).sum();
    }

    /** The rows of reads. */
    public List<Row> reads(Judged judged) {
        return rows(judged).stream()
                .filter(row -> row.requests.kind() == OperationKind.READ)
                .toList();
    }

    /**
     * A group's colour; {@code usual} if the chart has only one group, and black for a group that
     * it does not tell apart.
     */
    public Role colour(String group, Role usual) {
        if (names.size() == 1) {
            return usual;
        }
        return names.contains(group)
                ? Role.OF_GROUPS.get(names.indexOf(group) % Role.OF_GROUPS.size())
                : Role.MARK;
    }

    /**
     * Gives the numbers of each harmed group, since those of the others would dilute them.
     *
     * @param letters the room; if it does not suffice, the numbers are those of all groups together
     */
    public String caption(
            List<String> shown,
            Predicate<String> harmed,
            Function<List<String>, String> numbers,
            int letters) {
        String apart = shown.stream()
                .filter(harmed)
                .map(name -> name + ": " + numbers.apply(List.of(name)))
                .collect(Collectors.joining("; "));
        return shown.size() == 1 || apart.isEmpty() || apart.length() > letters
                ? numbers.apply(shown)
                : apart;
    }

    /**
     * A prefix such as {@code tokyo: }. If all clients share a row, it names the only part that
     * sends this kind of request, or is empty.
     */
    public String prefix(Judged judged, String group, OperationKind kind) {
        if (names.size() > 1) {
            return group + ": ";
        }
        List<String> senders = parts.stream()
                .filter(part -> RequestAccount.of(judged.dossier(), part).stream()
                        .anyMatch(account -> account.kind() == kind))
                .toList();
        return senders.size() == 1 ? senders.getFirst() + ": " : "";
    }

    /** A sentence for a chart; mostly empty. */
    public String note() {
        return merged ? "Client groups are merged." : "";
    }
}
