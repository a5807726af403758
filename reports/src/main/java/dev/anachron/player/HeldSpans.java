package dev.anachron.player;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.engine.Run;
import dev.anachron.player.Film.Window;
import dev.anachron.player.NodeStates.Holding;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The values of one object at one node over a stretch of time.
 *
 * @param hint whether the node keeps them for another one
 * @param values by the moment from which each was held; empty for none
 */
public record HeldSpans(NodeId node, String key, boolean hint, NavigableMap<Long, String> values) {
    /**
     * The spans of all nodes that hold one of these objects in that time. The first step may lie
     * before that time.
     */
    public static List<HeldSpans> of(Dossier dossier, Run run, List<String> keys, Interval time) {
        WordTable words = new WordTable();
        Window window = new Window(time.fromNanos(), time.toNanos(), 0, 0);
        Tracks tracks = new Tracks(new RecordingWindows(List.of(window)), words);
        // A value that was reported before a gap may be long gone; the facts have no gaps.
        HoldingRows rows = new HoldingRows(
                tracks, run.states().covers(time) ? run.states().values() : List.of());
        for (Dossier part : dossier.parts()) {
            part.timeline()
                    .replay(
                            Math.min(time.toNanos(), run.trace().events().endNanos()),
                            rows.observer(WriteOrder.of(part)));
        }
        rows.keepOnly(keys);
        List<NodeId> nodes = new ArrayList<>();
        List<Holding> holdings = rows.rows(node -> {
            nodes.add(node);
            return nodes.size() - 1;
        });
        List<String> texts = words.words();
        List<HeldSpans> all = new ArrayList<>();
        for (Holding holding : holdings) {
            NavigableMap<Long, String> values = new TreeMap<>();
            long atNanos = 0;
            for (int row = 0; row < holding.at().size(); row++) {
                atNanos += holding.at().get(row);
                long word = holding.value().get(row);
                values.put(atNanos, word < 0 ? "" : texts.get((int) word));
            }
            all.add(new HeldSpans(
                    nodes.get(holding.party()), holding.object(), holding.hint(), values));
        }
        return all;
    }
}
