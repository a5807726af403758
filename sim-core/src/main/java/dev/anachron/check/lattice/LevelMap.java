package dev.anachron.check.lattice;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set of consistency models with the implications between them. It finds the strongest models
 * that a run kept and the weakest that it broke, and draws the models as a tree of text.
 */
public final class LevelMap {
    private final List<Level> levels;
    /** Models whose verdicts never follow from others. */
    private final List<String> selfDecided;

    private final Map<String, Level> byName = new LinkedHashMap<>();
    private final Map<String, SortedSet<String>> implied = new LinkedHashMap<>();

    /**
     * A map of models from the strongest to the weakest. Each names only other models of the list
     * as weaker.
     */
    public LevelMap(List<Level> levels) {
        this(levels, List.of());
    }

    /**
     * A map in which some models are only decided by their own checkers.
     *
     * @param selfDecided the names of these models
     */
    LevelMap(List<Level> levels, List<String> selfDecided) {
        this.levels = List.copyOf(levels);
        this.selfDecided = List.copyOf(selfDecided);
        levels.forEach(level -> byName.put(level.name(), level));
        levels.forEach(level -> implied.put(
                level.name(), Collections.unmodifiableSortedSet(impliedBy(level.name()))));
    }

    private SortedSet<String> impliedBy(String name) {
        SortedSet<String> found = new TreeSet<>();
        Deque<String> pending = new ArrayDeque<>(level(name).weaker());
        while (!pending.isEmpty()) {
            String next = pending.remove();
            if (found.add(next)) {
                pending.addAll(level(next).weaker());
            }
        }
        return found;
    }

    /** A map of only the named models, with the implications among them. */
    public LevelMap of(Collection<String> names) {
        List<Level> some = new ArrayList<>();
        for (Level level : levels) {
            if (names.contains(level.name())) {
                Collection<String> below = implied(level.name());
                List<String> weaker = levels.stream()
                        .map(Level::name)
                        .filter(names::contains)
                        .filter(below::contains)
                        .toList();
                some.add(new Level(
                        level.name(),
                        weaker.stream()
                                .filter(candidate -> weaker.stream()
                                        .noneMatch(other -> implied(other).contains(candidate)))
                                .toList(),
                        level.local(),
                        level.availability(),
                        level.source()));
            }
        }
        return new LevelMap(some);
    }

    /** The models, from the strongest to the weakest. */
    public List<Level> levels() {
        return levels;
    }

    /** Whether a model has this name. */
    public boolean has(String name) {
        return byName.containsKey(name);
    }

    /** The model of that name. */
    public Level level(String name) {
        return known(byName.get(name), name);
    }

    /** All other models that a model implies. */
    public SortedSet<String> implied(String name) {
        return known(implied.get(name), name);
    }

    private static <T> T known(@Nullable T found, String name) {
        if (found == null) {
            throw new IllegalArgumentException("no model is called " + name);
        }
        return found;
    }

    /**
     * The map as text, one line per model, below a model that implies it: {@code │ ├─ causal}. A
     * model that two others imply is drawn below the first.
     */
    public Map<String, String> drawn() {
        Map<String, String> lines = new LinkedHashMap<>();
        for (Level level : levels) {
            if (!lines.containsKey(level.name())) {
                draw(level.name(), "", "", lines);
            }
        }
        return lines;
    }

    private void draw(String name, String prefix, String childPrefix, Map<String, String> lines) {
        lines.put(name, prefix + name);
        List<String> below = level(name).weaker().stream()
                .filter(weaker -> !lines.containsKey(weaker))
                .toList();
        for (int i = 0; i < below.size(); i++) {
            boolean last = i == below.size() - 1;
            draw(
                    below.get(i),
                    childPrefix + (last ? "└─ " : "├─ "),
                    childPrefix + (last ? "   " : "│  "),
                    lines);
        }
    }

    /**
     * The strongest models that hold: no other one of them implies them.
     *
     * @param counts which of the verdicts that hold count
     */
    public List<String> strongest(Map<String, Verdict> verdicts, Predicate<Verdict> counts) {
        List<String> held = levels.stream()
                .map(Level::name)
                .filter(name -> hasStatus(verdicts, name, Status.VALID))
                .filter(name -> counts.test(verdicts.get(name)))
                .toList();
        return held.stream()
                .filter(name -> held.stream().noneMatch(other -> implied(other).contains(name)))
                .toList();
    }

    /** Whether a weaker model is violated, too. That says more than this model's own violation. */
    public boolean followsFromWeaker(Map<String, Verdict> verdicts, String name) {
        return selfDecided.contains(name)
                ? provedBy(verdicts, name).isPresent()
                : has(name)
                        && implied(name).stream()
                                .anyMatch(weaker -> hasStatus(verdicts, weaker, Status.INVALID));
    }

    /** A violated model that this one implies and that implies no other violated one. */
    public Optional<String> brokenBelow(Map<String, Verdict> verdicts, String name) {
        Optional<String> proving =
                selfDecided.contains(name) ? provedBy(verdicts, name) : Optional.empty();
        return proving.isPresent() ? proving : allBrokenBelow(verdicts, name).findFirst();
    }

    /** All violated models that this one implies and that imply no other violated one. */
    public Stream<String> allBrokenBelow(Map<String, Verdict> verdicts, String name) {
        return implied(name).stream()
                .filter(weaker -> hasStatus(verdicts, weaker, Status.INVALID))
                .filter(weaker -> !followsFromWeaker(verdicts, weaker));
    }

    /** The weaker model whose proof has replaced this model's own. */
    private Optional<String> provedBy(Map<String, Verdict> verdicts, String name) {
        return allBrokenBelow(verdicts, name)
                .filter(weaker -> includesBroken(weaker, known(verdicts.get(weaker), weaker))
                        .equals(verdicts.get(name)))
                .findFirst();
    }

    /** The verdict on a model that implies a violated one. */
    public static Verdict includesBroken(String weaker, Verdict broken) {
        return Verdict.invalid(
                "It includes " + weaker + ", which is violated: " + broken.reason(),
                broken.evidence());
    }

    /** Whether a model was judged, and with this result. */
    static boolean hasStatus(Map<String, Verdict> verdicts, String name, Status status) {
        Verdict verdict = verdicts.get(name);
        return verdict != null && verdict.status() == status;
    }
}
