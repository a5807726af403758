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
 * The level of a whole account, for a profile with the section {@code account}. The profile's {@code levels} begin with the strongest.
 * The account has the weakest level that is named for a write, and an operation without a level has the account's. No read may
 * be stronger.
 */
final class AccountLevel {
    private static final String KEY = "account";

    private final SystemProfile profile;
    private final List<String> levels;
    private final List<Tree> ofReads = new ArrayList<>();
    private final List<Tree> ofWrites = new ArrayList<>();
    private boolean written;

    AccountLevel(SystemProfile profile, Mapping scenario) {
        this.profile = profile;
        this.levels = profile.levels(ConsistencyKeys.READS);
        if (profile.tree().find(KEY) != null) {
            List<Mapping> steps = scenario.maps("script");
            scenario.maps("clients").forEach(client -> client(client, steps));
        }
    }

    /** The profile with the account's level as its default, and with the settings of that level. */
    SystemProfile profile() {
        Mapping tree = profile.tree();
        if (tree.find(KEY) == null) {
            return profile;
        }
        Scalar level = new Scalar(tree.place(), levels.get(rank()));
        Mapping usual = new Mapping(tree.place(), List.of());
        for (String kind : ConsistencyKeys.KEYS) {
            usual = usual.with(kind, level);
        }
        Mapping settings = profile.part(KEY)
                .section(Tree.textOf(level))
                .withDefaults(profile.part("settings"));
        tree = tree.with("default", profile.part("default").with(SystemProfile.IS, usual));
        return new SystemProfile(profile.name(), tree.with("settings", settings));
    }

    /** Refuses reads that are stronger than the account's level, and points out such writes. */
    void check(Problems problems) {
        for (Tree read : stronger(ofReads)) {
            String level = Tree.textOf(read);
            problems.add(
                    read.place(),
                    profile.name() + ": a read at " + level + " is stronger than " + account()
                            + "; expected " + levels.get(rank()) + " or a weaker level here, or "
                            + level + " for every client that writes");
        }
        for (Tree write : stronger(ofWrites)) {
            problems.notice(
                    write.place(),
                    "writes do not have the level " + Tree.textOf(write) + " but " + account());
        }
    }

    private List<Tree> stronger(List<Tree> named) {
        return named.stream().filter(level -> rank(level) < rank()).distinct().toList();
    }

    private String account() {
        return "the account's level " + levels.get(rank())
                + (ofWrites.isEmpty()
                        ? ", the default of the clients that write"
                        : ", the weakest of any client that writes");
    }

    /** Without any write, the account is as strong as its reads need. */
    private int rank() {
        int usual = levels.indexOf(profile.usual(ConsistencyKeys.WRITES));
        return written
                ? ofWrites.stream().mapToInt(this::rank).max().orElse(usual)
                : ofReads.stream().mapToInt(this::rank).reduce(usual, Math::min);
    }

    private int rank(Tree level) {
        return levels.indexOf(Tree.textOf(level));
    }

    private void client(Mapping client, List<Mapping> steps) {
        Tree level = client.value(ConsistencyKeys.KEY);
        Tree workload = client.value("workload");
        if (workload != null) {
            double reads = readShare(workload);
            if (reads != 0) {
                operation(true, level);
            }
            if (reads != 1) {
                operation(false, level);
            }
        }
        Pattern names = Uses.memberNames(client);
        for (Mapping step : steps) {
            if (names.matcher(step.text("client")).matches()) {
                Tree own = step.value(ConsistencyKeys.KEY);
                operation(step.find("read") != null, own == null ? level : own);
            }
        }
    }

    /** NaN unless the workload names it. The workload's own reader reports a mistake. */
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

    private void operation(boolean read, @Nullable Tree given) {
        written |= !read;
        Tree level = given instanceof Mapping both
                ? both.value(read ? ConsistencyKeys.READS : ConsistencyKeys.WRITES)
                : given;
        if (level != null && rank(level) >= 0) {
            (read ? ofReads : ofWrites).add(level);
        }
    }
}
