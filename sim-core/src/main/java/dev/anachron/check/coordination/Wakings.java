package dev.anachron.check.coordination;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists the changes in a coordination service that fired watches, each with the clients that were
 * notified.
 */
public final class Wakings {
    /** In the order in which the first client was told. */
    public static final Dossier.Question<List<Waking>> OF = Wakings::of;

    private Wakings() {}

    /**
     * One change.
     *
     * @param atNanos when the first client was told
     * @param path the node that changed, without the first slash
     * @param children whether the names below it changed
     * @param clients the clients that were told
     */
    public record Waking(long atNanos, String path, boolean children, List<NodeId> clients) {}

    /** Whether the run has clients of a coordination service. */
    public static boolean possible(Dossier run) {
        return run.trace().events().hasNoted(Fact.Informed.class);
    }

    private record Change(String path, boolean children, Version at) {}

    private static List<Waking> of(Dossier run) {
        Map<Change, Waking> wakings = new LinkedHashMap<>();
        for (Noted noted : run.trace().events().noted(Fact.Informed.class)) {
            if (noted.fact() instanceof Fact.Informed informed && informed.isNews()) {
                Change change = new Change(informed.path(), informed.children(), informed.at());
                wakings.computeIfAbsent(
                                change,
                                first -> new Waking(
                                        noted.atNanos(),
                                        informed.path(),
                                        informed.children(),
                                        new ArrayList<>()))
                        .clients()
                        .add(noted.node());
            }
        }
        return List.copyOf(wakings.values());
    }
}
