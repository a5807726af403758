package dev.anachron.load.systems;

import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Works out the one consistency level of a system that sets it per account (its profile has the
 * section {@code account}), and refuses stronger reads. The account gets the weakest level that any
 * write names, and that level is the default of all operations.
 */
final class AccountLevel {
    private static final String KEY = "account";

    private final SystemProfile profile;
    private final List<String> levels;
    private final List<Tree> readLevels = new ArrayList<>();
    private final List<Tree> writeLevels = new ArrayList<>();
    private boolean hasWrites;

    AccountLevel(SystemProfile profile, Mapping scenario) {
        this.profile = profile;
        this.levels = profile.levels(ConsistencyKeys.READS);
        if (profile.tree().find(KEY) != null) {
            List<Mapping> steps = scenario.maps("script");
            scenario.maps("clients").forEach(client -> collectLevels(client, steps));
        }
    }

    /** The profile with the account's level as its default, and with the settings of that level. */
    SystemProfile profile() {
        Mapping tree = profile.tree();
        if (tree.find(KEY) == null) {
            return profile;
        }
        Scalar level = new Scalar(tree.place(), levels.get(rank()));
        Mapping defaults = new Mapping(tree.place(), List.of());
        for (String kind : ConsistencyKeys.KEYS) {
            defaults = defaults.with(kind, level);
        }
        Mapping settings = profile.part(KEY)
                .section(Tree.textOf(level))
                .withDefaults(profile.part("settings"));
        tree = tree.with("default", profile.part("default").with(SystemProfile.IS, defaults));
        return new SystemProfile(profile.name(), tree.with("settings", settings));
    }

    /** Refuses reads that are stronger than the account's level, and points out such writes. */
    void check(Problems problems) {
        for (Tree read : stronger(readLevels)) {
            String level = Tree.textOf(read);
            problems.add(
                    read.place(),
                    profile.name() + ": a read at " + level + " is stronger than " + accountText()
                            + "; expected " + levels.get(rank()) + " or a weaker level here, or "
                            + level + " for every client that writes");
        }
        for (Tree write : stronger(writeLevels)) {
            problems.notice(
                    write.place(),
                    "writes do not have the level " + Tree.textOf(write) + " but " + accountText());
        }
    }

    private List<Tree> stronger(List<Tree> named) {
        return named.stream().filter(level -> rank(level) < rank()).distinct().toList();
    }

    private String accountText() {
        return "the account's level " + levels.get(rank())
                + (writeLevels.isEmpty()
                        ? ", the default of the clients that write"
                        : ", the weakest of any client that writes");
    }

    /**
     * The index of the account's level in {@link #levels}; 0 is the strongest. Without writes, it
     * is as strong as the reads need.
     */
    private int rank() {
        int defaultRank = levels.indexOf(profile.usual(ConsistencyKeys.WRITES));
        return hasWrites
                ? writeLevels.stream().mapToInt(this::rank).max().orElse(defaultRank)
                : readLevels.stream().mapToInt(this::rank).reduce(defaultRank, Math::min);
    }

    private int rank(Tree level) {
        return levels.indexOf(Tree.textOf(level));
    }

    private void collectLevels(Mapping client, List<Mapping> steps) {
        Tree level = client.value(ConsistencyKeys.KEY);
        Tree workload = client.value("workload");
        if (workload != null) {
            double reads = readShare(workload);
            if (reads != 0) {
                addLevel(true, level);
            }
            if (reads != 1) {
                addLevel(false, level);
            }
        }
        Pattern names = Uses.memberNames(client);
        for (Mapping step : steps) {
            if (names.matcher(step.text("client")).matches()) {
                Tree stepLevel = step.value(ConsistencyKeys.KEY);
                addLevel(step.find("read") != null, stepLevel == null ? level : stepLevel);
            }
        }
    }

    /**
     * The workload's share of reads; NaN if it names none or a malformed one, which the workload's
     * own reader reports.
     */
    private static double readShare(Tree workload) {
        for (Entry kind : Tree.entriesOf(workload)) {
            if (kind.value() instanceof Mapping settings
                    && settings.value("reads") instanceof Scalar text) {
                Double share = Fields.scalar(text, Quantities::probability, new Problems());
                return share == null ? Double.NaN : share;
            }
        }
        return Double.NaN;
    }

    private void addLevel(boolean read, @Nullable Tree given) {
        hasWrites |= !read;
        Tree level = given instanceof Mapping both
                ? both.value(read ? ConsistencyKeys.READS : ConsistencyKeys.WRITES)
                : given;
        if (level != null && rank(level) >= 0) {
            (read ? readLevels : writeLevels).add(level);
        }
    }
}
