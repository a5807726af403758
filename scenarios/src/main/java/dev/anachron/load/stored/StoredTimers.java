package dev.anachron.load.stored;

import dev.anachron.client.ClientTimer;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.spi.Protocol;

import java.util.ArrayList;
import java.util.List;

/** Drops the faults that fire a timer that no node or client has, since they had no effect. */
final class StoredTimers {
    private static final String FAULTS = "faults";

    private StoredTimers() {}

    static Mapping withoutUnknown(Mapping variant, Protocol protocol, Problems notices) {
        // A protocol that declares no timers may set any.
        if (protocol.timers().isEmpty() || !(variant.value(FAULTS) instanceof Items faults)) {
            return variant;
        }
        List<String> known = new ArrayList<>(MessageTypes.names(protocol.timers()));
        known.addAll(MessageTypes.names(ClientTimer.ALL));
        List<Tree> kept = new ArrayList<>();
        for (Tree fault : faults.items()) {
            if (fault instanceof Mapping keys
                    && keys.section("timeout").value("timer") instanceof Scalar timer
                    && !known.contains(Tree.textOf(timer))) {
                notices.notice(fault.place(), "this fault names an unknown timer, and is left out");
            } else {
                kept.add(fault);
            }
        }
        return variant.with(FAULTS, new Items(faults.place(), kept));
    }
}
