package dev.anachron.load;

import dev.anachron.load.measured.Fits;
import dev.anachron.load.nemesis.NemesisReader;
import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.LatencyReader;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.load.section.NetworkReader;
import dev.anachron.load.section.ScriptReader;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Protocol;
import dev.anachron.text.SourcePosition;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The words that the loader knows, for the generator of scenarios. */
public final class Vocabulary {
    public static final List<String> SYSTEMS = SystemProfile.NAMES;
    public static final List<String> FITS = Fits.NAMES;
    public static final List<String> LATENCY_FORMS = LatencyReader.FORMS;
    public static final List<String> NEMESIS_KINDS = NemesisReader.KINDS;

    /** By part of a scenario, its keys. */
    public static final Map<String, List<String>> KEYS = Map.of(
            "cluster", ClusterReader.KEYS,
            "network", NetworkReader.KEYS,
            "clients", ClientsReader.KEYS,
            "script", ScriptReader.KEYS,
            "nemesis", NemesisReader.KEYS);

    private Vocabulary() {}

    /** The types of messages, those of clients included. */
    public static List<String> messages(Protocol protocol) {
        return Stream.concat(MessageTypes.ofNodes(protocol).stream(), Stream.of("Request", "Done"))
                .toList();
    }

    public static List<String> timers(Protocol protocol) {
        return MessageTypes.names(protocol.timers());
    }

    /** A system's names of levels for {@code reads} or {@code writes}. */
    public static List<String> levels(String system, String kind) {
        return profile(system).levels(kind);
    }

    /**
     * The settings that only a system has, and its names of isolation levels, each with its
     * choices.
     */
    public static Map<String, List<String>> options(String system) {
        SystemProfile profile = profile(system);
        Map<String, List<String>> options = new LinkedHashMap<>();
        profile.part("options")
                .entries()
                .forEach(option -> options.put(option.key(), Tree.keysOf(option.value())));
        List<String> isolation = Tree.keysOf(profile.part("isolation"));
        if (!isolation.isEmpty()) {
            options.put("isolation", isolation);
        }
        return options;
    }

    private static SystemProfile profile(String system) {
        return SystemProfile.named(system, new SourcePosition(system, 0, 0));
    }
}
