package dev.anachron.search.hunt;

import dev.anachron.fault.Cue;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Message;
import dev.anachron.spi.Protocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the kinds of events (cues) and message types that a hunt's runs have shown. Drawn faults
 * wait only for these, since others may never come.
 */
final class Vocabulary {

    /** The types that a scenario may name; empty for all. */
    private final List<String> declared;

    private final Set<Cue> seenCues = EnumSet.noneOf(Cue.class);
    private final Set<String> seenTypes = new HashSet<>();
    private final List<Cue> cues = new ArrayList<>();
    private final List<String> types = new ArrayList<>();

    /** Saves a lookup, since most messages have the type of the one before. */
    private String lastType = "";

    Vocabulary(Protocol protocol) {
        List<String> ofNodes = MessageTypes.ofNodes(protocol);
        this.declared = ofNodes.isEmpty()
                ? ofNodes
                : Stream.concat(ofNodes.stream(), MessageTypes.OF_CLIENTS.stream())
                        .toList();
    }

    /** A copy, which grows by itself. */
    Vocabulary(Vocabulary other) {
        this.declared = other.declared;
        seenCues.addAll(other.seenCues);
        seenTypes.addAll(other.seenTypes);
        cues.addAll(other.cues);
        types.addAll(other.types);
    }

    void add(@Nullable Cue cue) {
        if (cue != null && seenCues.add(cue)) {
            cues.add(cue);
        }
    }

    void add(Message message) {
        String type = message.type();
        if (type.equals(lastType)) {
            return;
        }
        lastType = type;
        if (seenTypes.add(type)
                && !(message instanceof Administer)
                && (declared.isEmpty() || declared.contains(type))) {
            types.add(type);
        }
    }

    /** In the order of their first appearance. */
    List<Cue> cues() {
        return cues;
    }

    /** In the order of their first appearance. */
    List<String> types() {
        return types;
    }
}
