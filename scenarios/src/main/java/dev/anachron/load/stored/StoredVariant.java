package dev.anachron.load.stored;

import dev.anachron.check.Checkers;
import dev.anachron.check.words.PromiseNouns;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.text.Resources;
import dev.anachron.text.SourcePosition;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Migrates one variant of a scenario stored in format 1: rewrites or drops what today's loader refuses, with a notice for each change. */
record StoredVariant(Mapping tree, long seed, Problems notices) {
    private static final String CLUSTER = "cluster";
    private static final String SETTINGS = "settings";
    static final String ELECTION_TIMEOUT = "election-timeout";
    static final String SYNC_LIMIT = "sync-limit";
    private static final Map<String, String> TYPE_BY_COMMAND =
            Map.of("write", "register", "add", "counter", "insert", "set", "remove", "set");
    private static final Pattern NUMBER = Pattern.compile("\\d++(\\.\\d++)?+(?!\\s*[%a-z])");

    /** Tries the variant with and without corrections, and returns the form with the fewest problems. For ZooKeeper, ZAB wins a tie with Raft. */
    static Mapping migrated(Mapping tree, long seed, Problems notices) {
        StoredVariant stored = new StoredVariant(tree, seed, new Problems());
        List<StoredVariant> candidates = new ArrayList<>(
                isZooKeeper(tree) ? List.of(stored.onZab(), stored.onRaft()) : List.of(stored));
        candidates.addAll(candidates.stream().map(StoredVariant::corrected).toList());
        StoredVariant best = candidates.stream()
                .min(Comparator.comparingInt(variant -> variant.problems().size()))
                .orElseThrow();
        notices.addNoticesOf(best.notices);
        return best.tree;
    }

    private Collection<Problem> problems() {
        Problems problems = new Problems();
        VariantContent.withoutNotices(tree, seed, Catalogues.standard(), problems);
        return problems.all();
    }

    static boolean isRefused(@Nullable Tree value, Collection<Problem> problems) {
        return value != null && isRefused(value.place(), problems);
    }

    private static boolean isRefused(SourcePosition place, Collection<Problem> problems) {
        return problems.stream().anyMatch(problem -> problem.place().equals(place));
    }

    // ZooKeeper

    private static boolean isZooKeeper(Mapping tree) {
        return Tree.textOf(tree.section(CLUSTER).value(SystemInPlace.KEY)).equals("zookeeper");
    }

    /** ZooKeeper on ZAB: {@code election-timeout} becomes {@code sync-limit} (a range gives its lower end). Raft's other settings are dropped. */
    private StoredVariant onZab() {
        Problems changes = new Problems();
        Mapping cluster = tree.section(CLUSTER);
        Mapping stored = cluster.section(SETTINGS);
        Mapping settings = stored;
        for (Entry entry : stored.entries()) {
            if (entry.key().equals(ELECTION_TIMEOUT) && stored.find(SYNC_LIMIT) == null) {
                changes.notice(
                        entry.place(), "'" + entry.key() + "' is read as '" + SYNC_LIMIT + "'");
                settings = settings.without(entry.key())
                        .with(SYNC_LIMIT, new Scalar(entry.value().place(), least(entry.text())));
            } else if (List.of(ELECTION_TIMEOUT, "check-quorum", "pre-vote", "session-wait")
                    .contains(entry.key())) {
                changes.notice(
                        entry.place(), "'" + entry.key() + "' has no effect, and is left out");
                settings = settings.without(entry.key());
            }
        }
        return settings.equals(stored)
                ? this
                : new StoredVariant(
                        tree.with(CLUSTER, cluster.with(SETTINGS, settings)), seed, changes);
    }

    static String least(String range) {
        return range.replaceFirst("\\.\\..*", "");
    }

    private StoredVariant onRaft() {
        Problems changes = new Problems();
        Tree system = Objects.requireNonNull(tree.section(CLUSTER).value(SystemInPlace.KEY));
        changes.notice(
                system.place(), "this scenario names parts of Raft, so it runs protocol 'raft'");
        Tree profile = TreeParser.parseOption(
                Resources.text(StoredVariant.class, "zookeeper-on-raft.yaml"),
                system.place(),
                changes);
        SystemProfile onRaft =
                new SystemProfile("zookeeper", (Mapping) Objects.requireNonNull(profile));
        Mapping replaced = SystemInPlace.of(tree, onRaft, changes);
        return changes.isEmpty() ? new StoredVariant(replaced, seed, changes) : this;
    }

    // Mistakes that have an equivalent

    private StoredVariant corrected() {
        Collection<Problem> problems = problems();
        StoredVariant next = new StoredVariant(tree, seed, new Problems());
        next.notices.addNoticesOf(notices);
        return next.withoutUnknownTimers(problems)
                .withEach("clients", client -> next.withSessionReads(client, problems))
                .withoutForeignPromises(problems)
                .withEach("script", step -> next.withKeyOfItsType(step, problems))
                .withPercents(problems);
    }

    private StoredVariant changed(String key, Tree value) {
        return tree.value(key) == null
                ? this
                : new StoredVariant(tree.with(key, value), seed, notices);
    }

    private StoredVariant withoutUnknownTimers(Collection<Problem> problems) {
        if (!(tree.value("faults") instanceof Tree.Items faults)) {
            return this;
        }
        List<Tree> kept = new ArrayList<>();
        for (Tree fault : faults.items()) {
            if (fault instanceof Mapping keys
                    && isRefused(keys.section("timeout").value("timer"), problems)) {
                notices.notice(fault.place(), "this fault names an unknown timer, and is left out");
            } else {
                kept.add(fault);
            }
        }
        return changed("faults", new Tree.Items(faults.place(), kept));
    }

    private StoredVariant withEach(String list, UnaryOperator<Mapping> change) {
        return new StoredVariant(tree.withEachMap(list, change), seed, notices);
    }

    private Mapping withSessionReads(Mapping client, Collection<Problem> problems) {
        Entry key = client.find("consistency");
        Tree levels = client.value("consistency");
        Tree reads = levels instanceof Mapping both ? both.value("reads") : levels;
        if (key == null
                || reads == null
                || !Tree.textOf(reads).equals("strong")
                || !isRefused(key.place(), problems)) {
            return client;
        }
        notices.notice(reads.place(), "a client with a session reads at the level 'session'");
        Tree session = new Scalar(reads.place(), "session");
        return client.with(
                "consistency",
                levels instanceof Mapping both ? both.with("reads", session) : session);
    }

    /** Drops expected promises that do not apply to the scenario's data. Format 1 accepted them for logs, and gave a meaningless verdict. */
    private StoredVariant withoutForeignPromises(Collection<Problem> problems) {
        Mapping expect = tree.section("expect");
        for (Entry entry : expect.entries()) {
            if (isRefused(entry.place(), problems)
                    && Checkers.all().stream()
                            .anyMatch(checker ->
                                    checker.name().equals(PromiseNouns.name(entry.key())))) {
                notices.notice(
                        entry.place(),
                        "'" + entry.key() + "' does not apply to this data, and is left out");
                expect = expect.without(entry.key());
            }
        }
        return changed("expect", expect);
    }

    /** Renames a key that a step uses with a second type: {@code x} becomes {@code x-counter}. Format 1 kept each type as its own object. */
    private Mapping withKeyOfItsType(Mapping step, Collection<Problem> problems) {
        for (Entry command : step.entries()) {
            String type = TYPE_BY_COMMAND.get(command.key());
            for (Entry object : Tree.entriesOf(command.value())) {
                if (type != null && isRefused(object.place(), problems)) {
                    String key = object.key() + "-" + type;
                    notices.notice(
                            object.place(),
                            "'" + object.key() + "' has another type, so this step changes '" + key
                                    + "'");
                    Entry renamed = new Entry(object.place(), key, object.value());
                    return step.with(
                            command.key(), new Mapping(command.value().place(), List.of(renamed)));
                }
            }
        }
        return step;
    }

    /** Rewrites a refused bound on a share in percent, with its old meaning: 99 becomes 9900%. */
    private StoredVariant withPercents(Collection<Problem> problems) {
        Mapping expect = tree.section("expect");
        for (Entry entry : expect.entries()) {
            String text = entry.text();
            Matcher bound = NUMBER.matcher(text);
            if (isRefused(entry.value(), problems) && bound.find()) {
                String percent =
                        new BigDecimal(bound.group()).movePointRight(2).toPlainString() + "%";
                notices.notice(entry.value().place(), bound.group() + " is read as " + percent);
                expect = expect.with(
                        entry.key(),
                        new Scalar(entry.value().place(), bound.replaceFirst(percent)));
            }
        }
        return changed("expect", expect);
    }
}
