package dev.anachron.load.systems;

import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Expands {@code system: cassandra} in a scenario into the protocol, settings, TCP network and
 * consistency levels of that system's profile. The scenario's own settings override those of the
 * profile.
 */
public final class SystemInPlace {
    public static final String KEY = "system";
    private static final String CLUSTER = "cluster";
    private static final String NETWORK = "network";
    private static final String SETTINGS = "settings";

    private static final List<String> MERGED = List.of("disk", "clocks", "all");

    private final SystemProfile profile;
    private final SourcePosition place;
    private final Problems problems;

    /** The settings that got the notice "has no effect". */
    private final List<String> ignored = new ArrayList<>();

    private SystemInPlace(SystemProfile profile, SourcePosition place, Problems problems) {
        this.profile = profile;
        this.place = place;
        this.problems = problems;
    }

    /**
     * The scenario with the replacement. A scenario without a system, or with an unknown one, stays
     * as it is.
     */
    public static Mapping of(Mapping tree, Problems problems) {
        SystemProfile profile = profile(tree, problems);
        return profile == null
                ? tree
                : overTcp(of(tree, profile, problems), profile.tree().place());
    }

    /**
     * Adds TCP's defaults to the network: messages keep their order (RFC 9293, 2.2), and are resent
     * after 200 ms (Linux, tcp_rto_min_us).
     */
    private static Mapping overTcp(Mapping tree, SourcePosition place) {
        Tree network = tree.value(NETWORK);
        if (network != null && !(network instanceof Mapping)) {
            return tree; // the reader of this part reports it
        }
        Mapping tcp = new Trees(place).map("retransmit", "200ms", "fifo", true);
        return tree.with(NETWORK, Tree.mappingOf(network, place).withDefaults(tcp));
    }

    /** The profile of the scenario's system; null without a system, or with an unknown one. */
    public static @Nullable SystemProfile profile(Mapping tree, Problems problems) {
        Tree named = tree.section(CLUSTER).value(KEY);
        String name = named == null ? null : Fields.name(named, KEY, SystemProfile.NAMES, problems);
        return named == null || name == null
                ? null
                : new AccountLevel(SystemProfile.named(name, named.place()), tree).profile();
    }

    /** The scenario with this profile in place of its system. */
    public static Mapping of(Mapping tree, SystemProfile profile, Problems problems) {
        Mapping cluster = tree.section(CLUSTER);
        Tree named = Objects.requireNonNull(cluster.value(KEY));
        SystemInPlace system = new SystemInPlace(profile, named.place(), problems);
        system.refuseProtocol(cluster);
        new AccountLevel(profile, tree).check(problems);
        SystemIsolation isolation = new SystemIsolation(profile, named.place(), problems);
        if (isolation.chosenIn(cluster)) {
            Tree driver = SystemProfile.is(profile.tree(), "isolation-driver");
            return tree.with(CLUSTER, isolation.cluster(cluster.without(KEY)))
                    .withEachMap(
                            "clients",
                            client -> client.withDefaults(system.driverOf(client, driver)));
        }
        return tree.with(CLUSTER, system.expandCluster(system.withOwnFirstLeader(cluster, tree)))
                .withEachMap("clients", system::expandClient)
                .withEachMap("script", system::expandStep);
    }

    /** The scenario as written, without the settings that have no effect in its system. */
    public static Mapping withoutIgnored(Mapping written) {
        Problems unreported = new Problems();
        SystemProfile profile = profile(written, unreported);
        if (profile == null
                || !(written.value(CLUSTER) instanceof Mapping cluster)
                || new SystemIsolation(profile, written.place(), unreported).chosenIn(cluster)) {
            return written;
        }
        SystemInPlace system = new SystemInPlace(profile, written.place(), unreported);
        system.expandCluster(cluster);
        Mapping settings = Tree.mappingOf(cluster.value(SETTINGS), written.place());
        return written.with(CLUSTER, cluster.with(SETTINGS, settings.without(system.ignored)));
    }

    // The cluster

    /**
     * Turns {@code preferred-starts} off if the first fault is a {@code timeout}, since the
     * scenario then chooses the first leader itself.
     */
    private Mapping withOwnFirstLeader(Mapping cluster, Mapping scenario) {
        String key = "preferred-starts";
        boolean chooses = Tree.itemsOf(scenario.value("faults")).stream()
                .limit(1)
                .anyMatch(fault -> Tree.keysOf(fault).contains("timeout"));
        Mapping settings = Tree.mappingOf(cluster.value(SETTINGS), place);
        return chooses
                        && settings.find(key) == null
                        && profile.part(SETTINGS).find(key) != null
                        && profile.part(SETTINGS).find("preferred") == null
                ? cluster.with(SETTINGS, settings.with(key, new Scalar(place, "false")))
                : cluster;
    }

    private void refuseProtocol(Mapping given) {
        Entry protocol = given.find("protocol");
        if (protocol != null) {
            problems.add(
                    protocol.place(),
                    "both a system and a protocol; expected one of them: " + profile.name()
                            + " runs protocol '" + profile.protocol() + "' here");
        }
    }

    private Mapping expandCluster(Mapping given) {
        Mapping cluster = given.without(KEY)
                .with(new Entry(place, "protocol", new Scalar(place, profile.protocol())));
        Mapping settings = resolveAliases(Tree.mappingOf(given.value(SETTINGS), place));
        Tree nodes = given.value("nodes");
        if (nodes instanceof Items named
                ? named.items().size() == 1
                : (nodes instanceof Scalar count && "1".equals(count.text()))) {
            settings = settings.withDefaults(lines(profile.part("single-node")));
        }
        for (Entry option : profile.part("options").entries()) {
            Entry chosen = settings.find(option.key());
            settings = settings.without(option.key());
            Mapping meaning = chosen == null ? null : meaning(option, chosen, problems);
            if (chosen != null
                    && meaning != null
                    && meaning.find(SystemIsolation.OF_ALL_LEVELS) != null) {
                ignored.add(option.key());
                problems.notice(
                        chosen.place(), "'" + option.key() + "' has no effect without 'isolation'");
            } else if (meaning != null) {
                settings = settings.withDefaults(meaning.value(SETTINGS));
                cluster = completed(cluster, meaning.without(SETTINGS));
            }
        }
        settings = settings.withDefaults(lines(profile.part(SETTINGS)));
        cluster = completed(cluster, lines(profile.part("nodes-have")));
        boolean unreadable =
                given.value(SETTINGS) != null && !(given.value(SETTINGS) instanceof Mapping);
        return unreadable ? cluster : cluster.with(SETTINGS, settings);
    }

    /**
     * The given map, with defaults from {@code more}. Disks and clocks are merged key by key, so a
     * given drift keeps the system's uncertainty.
     */
    static Mapping completed(Mapping given, @Nullable Tree more) {
        Mapping merged = given;
        for (Entry line : Tree.entriesOf(more)) {
            if (MERGED.contains(line.key())
                    && given.value(line.key()) instanceof Mapping givenPart) {
                merged = merged.with(line.key(), completed(givenPart, line.value()));
            }
        }
        return merged.withDefaults(more);
    }

    /**
     * A profile's setting may have a second name under {@code also}, so that variants with several
     * systems can share it.
     */
    private Mapping resolveAliases(Mapping given) {
        Mapping settings = given;
        for (Entry line : profile.part(SETTINGS).entries()) {
            Entry other = given.find(Tree.textOf(((Mapping) line.value()).value("also")));
            if (other != null && given.find(line.key()) == null) {
                settings = settings.without(other.key())
                        .with(new Entry(other.place(), line.key(), other.value()));
            }
        }
        return settings;
    }

    /**
     * The meaning of a system's own setting in terms of the protocol; null if there is none, which
     * is reported.
     */
    static @Nullable Mapping meaning(Entry option, Entry chosen, Problems problems) {
        return meaning((Mapping) option.value(), chosen.value(), "value", problems);
    }

    /**
     * The settings that a profile lists under {@code values} for the chosen value, ignoring case;
     * null for an unknown value, which is reported.
     */
    static @Nullable Mapping meaning(Mapping values, Tree chosen, String what, Problems problems) {
        String value = Fields.scalar(chosen, text -> text, problems);
        if (value == null) {
            return null;
        }
        for (Entry line : values.entries()) {
            if (line.key().equalsIgnoreCase(value)) {
                return (Mapping) SystemProfile.is(values, line.key());
            }
        }
        problems.unknown(chosen.place(), what, value, Tree.keysOf(values));
        return null;
    }

    /** A section of a profile as plain keys and values, without the source that each line names. */
    static Mapping lines(Mapping part) {
        List<Entry> lines = new ArrayList<>();
        for (Entry line : part.entries()) {
            Tree value = SystemProfile.is(part, line.key());
            if (value != null) {
                lines.add(line.withValue(value));
            }
        }
        return new Mapping(part.place(), lines);
    }

    // Levels

    private Mapping expandClient(Mapping client) {
        Tree given = client.value(ConsistencyKeys.KEY);
        String reads = profile.usual(ConsistencyKeys.READS);
        String writes = profile.usual(ConsistencyKeys.WRITES);
        SourcePosition at = given == null ? place : given.place();
        if (given instanceof Scalar single) {
            reads = checkedLevel(single, ConsistencyKeys.READS);
            writes = profile.level(Tree.textOf(single), ConsistencyKeys.WRITES) == null
                    ? writes
                    : Tree.textOf(single);
        } else if (given instanceof Mapping both) {
            Tree readLevel = both.value(ConsistencyKeys.READS);
            Tree writeLevel = both.value(ConsistencyKeys.WRITES);
            reads = readLevel == null ? reads : checkedLevel(readLevel, ConsistencyKeys.READS);
            writes = writeLevel == null ? writes : checkedLevel(writeLevel, ConsistencyKeys.WRITES);
            if (!ConsistencyKeys.KEYS.containsAll(Tree.keysOf(both))) {
                return client; // the reader of this part reports it
            }
        } else if (given != null) {
            return client;
        }
        List<Entry> levels = new ArrayList<>();
        Mapping changed = applyLevel(client, reads, ConsistencyKeys.READS, at, levels);
        changed = applyLevel(changed, writes, ConsistencyKeys.WRITES, at, levels);
        changed =
                changed.withDefaults(driverOf(client, SystemProfile.is(profile.tree(), "driver")));
        return changed.with(ConsistencyKeys.KEY, new Mapping(at, levels));
    }

    /**
     * A driver's keys, without those that the client's own {@code sees} or {@code retry} overrides.
     */
    private Mapping driverOf(Mapping client, @Nullable Tree driver) {
        Mapping keys = Tree.mappingOf(driver, place);
        if (listsNodes(client.value("sees"))) {
            keys = keys.without("routing").without("other-regions");
        }
        return client.find("retry") == null ? keys : keys.without("repeats");
    }

    /**
     * Whether a client's {@code sees} gives an order of its own, which comes before that of a
     * driver.
     */
    public static boolean listsNodes(@Nullable Tree sees) {
        return sees != null && !Tree.textOf(sees).equals("all");
    }

    /** Adds the meaning of a level to the levels, and its other effects to the client. */
    private Mapping applyLevel(
            Mapping client,
            @Nullable String level,
            String kind,
            SourcePosition at,
            List<Entry> levels) {
        Tree meaning = level == null ? null : profile.level(level, kind);
        if (meaning instanceof Scalar word) {
            levels.add(new Entry(at, kind, new Scalar(at, word.text())));
        } else if (meaning instanceof Mapping more) {
            levels.add(new Entry(at, kind, new Scalar(at, more.text("level"))));
            return client.withDefaults(more.without("level"));
        }
        return client;
    }

    private Mapping expandStep(Mapping step) {
        Tree given = step.value(ConsistencyKeys.KEY);
        if (given == null) {
            return step;
        }
        String kind = step.find("read") == null ? ConsistencyKeys.WRITES : ConsistencyKeys.READS;
        String level = checkedLevel(given, kind);
        Tree meaning = level == null ? null : profile.level(level, kind);
        Tree word = meaning instanceof Mapping mapping ? mapping.value("level") : meaning;
        return word == null
                ? step.without(ConsistencyKeys.KEY)
                : step.with(ConsistencyKeys.KEY, new Scalar(given.place(), Tree.textOf(word)));
    }

    /** The name of a level; null if the system does not have it, which is reported. */
    private @Nullable String checkedLevel(Tree given, String kind) {
        String level = Fields.scalar(given, text -> text, problems);
        if (level == null || profile.level(level, kind) != null) {
            return level;
        }
        List<String> names = profile.levels(kind);
        problems.add(
                given.place(),
                (profile.leavesOut(level)
                                ? profile.name() + " has the level " + Text.quoted(level)
                                        + ", but the model leaves it out"
                                : profile.name() + " offers no level " + Text.quoted(level)
                                        + " for " + kind)
                        + (names.isEmpty()
                                ? ": all its " + kind + " are alike; expected none"
                                : Nearest.expectation(level, names)));
        return null;
    }
}
