package dev.anachron.protocol.gossip;

import dev.anachron.spi.Node;
import dev.anachron.truth.Contents;
import dev.anachron.truth.Contents.Copy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the objects of a replica that gossips. */
public final class GossipContents {
    private GossipContents() {}

    public static Contents of(Node node) {
        SavedState state = Contents.field(node, "current", SavedState.class);
        Map<String, List<Copy>> copies = new TreeMap<>();
        state.newest()
                .forEach((key, version) -> copies.put(
                        key, List.of(new Copy(state.objects().value(key), version, false))));
        return new Contents.Copies(copies);
    }
}
