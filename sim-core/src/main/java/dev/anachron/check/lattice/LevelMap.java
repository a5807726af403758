package dev.anachron.check.lattice;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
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
    private final List<Promise> selfDecided;

    private final Map<Subject, Level> byModel = new LinkedHashMap<>();
    private final Map<Subject, SortedSet<Promise>> implied = new LinkedHashMap<>();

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
     * @param selfDecided these models
     */
    LevelMap(List<Level> levels, List<Promise> selfDecided) {
        this.levels = List.copyOf(levels);
        this.selfDecided = List.copyOf(selfDecided);
        levels.forEach(level -> byModel.put(level.promise(), level));
        levels.forEach(level -> implied.put(
                level.promise(), Collections.unmodifiableSortedSet(impliedBy(level.promise()))));
    }

    private SortedSet<Promise> impliedBy(Promise model) {
        SortedSet<Promise> found = new TreeSet<>();
        Deque<Promise> pending = new ArrayDeque<>(level(model).weaker());
        while (!pending.isEmpty()) {
            Promise next = pending.remove();
            if (found.add(next)) {
                pending.addAll(level(next).weaker());
            }
        }
        return found;
    }

    /** A map of only these models, with the implications among them. */
    public LevelMap of(Collection<Promise> models) {
        List<Level> some = new ArrayList<>();
        for (Level level : levels) {
            if (models.contains(level.promise())) {
                Collection<Promise> below = implied(level.promise());
                List<Promise> weaker = levels.stream()
                        .map(Level::promise)
                        .filter(models::contains)
                        .filter(below::contains)
                        .toList();
                some.add(new Level(
                        level.promise(),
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

    public boolean has(Subject model) {
        return byModel.containsKey(model);
    }

    public Level level(Promise model) {
        return known(byModel.get(model), model);
    }

    /** All other models that a model implies. */
    public SortedSet<Promise> implied(Subject model) {
        return known(implied.get(model), model);
    }

    private static <T> T known(@Nullable T found, Subject model) {
        if (found == null) {
            throw new IllegalArgumentException("no model is called " + model.key());
        }
        return found;
    }

    /**
     * The map as text, one line per model, below a model that implies it: {@code │ ├─ causal}. A
     * model that two others imply is drawn below the first.
     */
    public Map<Promise, String> drawn() {
        Map<Promise, String> lines = new LinkedHashMap<>();
        for (Level level : levels) {
            if (!lines.containsKey(level.promise())) {
                draw(level.promise(), "", "", lines);
            }
        }
        return lines;
    }

    private void draw(
            Promise model, String prefix, String childPrefix, Map<Promise, String> lines) {
        lines.put(model, prefix + model.key());
        List<Promise> below = level(model).weaker().stream()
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
    public List<Promise> strongest(Map<Promise, Verdict> verdicts, Predicate<Verdict> counts) {
        List<Promise> held = levels.stream()
                .map(Level::promise)
                .filter(model -> hasStatus(verdicts, model, Status.VALID))
                .filter(model -> counts.test(verdicts.get(model)))
                .toList();
        return held.stream()
                .filter(model -> held.stream().noneMatch(other -> implied(other).contains(model)))
                .toList();
    }

    /** Whether a weaker model is violated, too. That says more than this model's own violation. */
    public boolean followsFromWeaker(Map<Promise, Verdict> verdicts, Subject model) {
        return selfDecided.contains(model)
                ? provedBy(verdicts, model).isPresent()
                : has(model)
                        && implied(model).stream()
                                .anyMatch(weaker -> hasStatus(verdicts, weaker, Status.INVALID));
    }

    /** A violated model that this one implies and that implies no other violated one. */
    public Optional<Promise> brokenBelow(Map<Promise, Verdict> verdicts, Subject model) {
        Optional<Promise> proving =
                selfDecided.contains(model) ? provedBy(verdicts, model) : Optional.empty();
        return proving.isPresent() ? proving : allBrokenBelow(verdicts, model).findFirst();
    }

    /** All violated models that this one implies and that imply no other violated one. */
    public Stream<Promise> allBrokenBelow(Map<Promise, Verdict> verdicts, Subject model) {
        return implied(model).stream()
                .filter(weaker -> hasStatus(verdicts, weaker, Status.INVALID))
                .filter(weaker -> !followsFromWeaker(verdicts, weaker));
    }

    /** The weaker model whose proof has replaced this model's own. */
    private Optional<Promise> provedBy(Map<Promise, Verdict> verdicts, Subject model) {
        return allBrokenBelow(verdicts, model)
                .filter(weaker -> includesBroken(weaker, known(verdicts.get(weaker), weaker))
                        .equals(verdicts.get(model)))
                .findFirst();
    }

    /** The verdict on a model that implies a violated one. */
    public static Verdict includesBroken(Promise weaker, Verdict broken) {
        return Verdict.invalid(
                "It includes " + weaker.key() + ", which is violated: " + broken.reason(),
                broken.evidence());
    }

    /** Whether a model was judged, and with this result. */
    public static boolean hasStatus(Map<Promise, Verdict> verdicts, Promise model, Status status) {
        Verdict verdict = verdicts.get(model);
        return verdict != null && verdict.status() == status;
    }
}
