package dev.anachron.load.yaml;

import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is wrong in a scenario, so that reading can continue: problems refuse the file, and
 * notices warn, as of keys without effect.
 */
public final class Problems {
    /** More problems at a time are of no use. */
    private static final int MAX_SHOWN = 100;

    /** Follows a list of names that was cut short. */
    public static final String SEE_REFERENCE = "; docs/reference lists all";

    private final Set<Problem> problems = new LinkedHashSet<>();
    private final Set<Problem> notices = new LinkedHashSet<>();

    /** The notices about keys without effect, and the keys that have one in some variant. */
    private final Map<WrittenKey, String> unusedNotices = new LinkedHashMap<>();

    private final Set<WrittenKey> effectiveKeys = new LinkedHashSet<>();

    private final Map<Problem, Mistake> mistakes = new HashMap<>();

    /** All keys of one {@code --set} have the same place, so the name is needed, too. */
    private record WrittenKey(SourcePosition place, String name) {}

    public void add(SourcePosition place, String text) {
        problems.add(new Problem(place, text));
    }

    void add(SourcePosition place, String text, Mistake mistake) {
        add(place, text);
        mistakes.put(new Problem(place, text), mistake);
    }

    /** Replaces the text of each mistake for which there is advice. */
    public void advise(Function<Mistake, Optional<String>> advice) {
        Set<Problem> before = all();
        problems.clear();
        for (Problem problem : before) {
            add(
                    problem.place(),
                    Optional.ofNullable(mistakes.get(problem))
                            .flatMap(advice)
                            .orElse(problem.text()));
        }
    }

    /** Reports something that runs, but may not be what its author meant. */
    public void notice(SourcePosition place, String text) {
        notices.add(new Problem(place, text));
    }

    /**
     * Records whether a key has an effect in one variant. The key gets a notice if it has none in
     * any.
     *
     * @param reason why it has none; null if it has one
     */
    public void effect(Tree.Entry entry, @Nullable String reason) {
        WrittenKey key = new WrittenKey(entry.place(), entry.key());
        if (reason == null) {
            effectiveKeys.add(key);
        } else {
            unusedNotices.putIfAbsent(key, Text.quoted(entry.key()) + " has no effect: " + reason);
        }
    }

    /** Whether a key is not known to be without effect. */
    public boolean mayHaveEffect(Tree.Entry entry) {
        WrittenKey key = new WrittenKey(entry.place(), entry.key());
        return effectiveKeys.contains(key) || !unusedNotices.containsKey(key);
    }

    /** Whether a key has had no effect so far. */
    public boolean hasUnusedKeys() {
        return !effectiveKeys.containsAll(unusedNotices.keySet());
    }

    /** Takes over the keys that have an effect in another variant. */
    public void addUsedKeysOf(Problems others) {
        effectiveKeys.addAll(others.effectiveKeys);
    }

    public void addAll(Problems others) {
        problems.addAll(others.problems);
        mistakes.putAll(others.mistakes);
        addNoticesOf(others);
    }

    public void addNoticesOf(Problems others) {
        notices.addAll(others.notices);
        others.unusedNotices.forEach(unusedNotices::putIfAbsent);
        addUsedKeysOf(others);
    }

    /** The notices as {@code file:line:column: notice: text}. */
    public List<String> notices() {
        return notices(Map.of());
    }

    /** The notices, with some places replaced by others. */
    public List<String> notices(Map<SourcePosition, SourcePosition> moved) {
        Set<Problem> all = new LinkedHashSet<>(notices);
        unusedNotices.forEach((key, text) -> {
            if (!effectiveKeys.contains(key)) {
                all.add(new Problem(key.place(), text));
            }
        });
        return all.stream()
                .map(problem -> moved.getOrDefault(problem.place(), problem.place()) + ": notice: "
                        + problem.text())
                .toList();
    }

    /** Reports a list, a map or a single value in a place for another one of these. */
    public void wrongKind(Tree tree, String what, String expected) {
        add(tree.place(), what + " is " + tree.kind() + "; expected " + expected);
    }

    /** Returns whether a name is possible here, and reports it if not. */
    public boolean checkName(
            SourcePosition place, String what, String name, List<String> possible) {
        boolean known = possible.contains(name);
        if (!known) {
            unknown(place, what, name, possible);
        }
        return known;
    }

    /** Reports a name that is not possible here. */
    public void unknown(SourcePosition place, String what, String name, List<String> possible) {
        unknown(place, what, name, possible, "");
    }

    /**
     * Reports a name that is not possible here.
     *
     * @param orElse the hint if no possible name is similar
     */
    public void unknown(
            SourcePosition place, String what, String name, List<String> possible, String orElse) {
        String text = unknownText(what, name, possible, orElse);
        add(place, text, new Mistake.WrongWord(place, name, text));
    }

    void missingKey(SourcePosition place, String key, String example) {
        add(
                place,
                "'" + key + "' is missing; expected for example " + key + ": " + example,
                new Mistake.MissingKey(key));
    }

    public boolean isMissingKey(Problem problem) {
        return mistakes.get(problem) instanceof Mistake.MissingKey;
    }

    void unknownKey(Tree.Entry entry, List<String> possible) {
        add(
                entry.place(),
                unknownText(
                        "key",
                        entry.key(),
                        possible,
                        Nearest.isLong(possible) ? SEE_REFERENCE : ""),
                new Mistake.UnknownKey(entry, possible));
    }

    private static String unknownText(
            String what, String name, List<String> possible, String orElse) {
        String hint = "";
        int colon = name.indexOf(':');
        if (colon > 0 && possible.contains(name.substring(0, colon))) {
            hint = "; a space is missing after the colon";
        } else if (name.indexOf(',') > 0 && possible.contains(name.split("\\s*,")[0])) {
            hint = "; expected a list in brackets for several: " + NameFormats.asList(name);
        } else if (what.equals("key") && name.matches("\\d+\\D*")) {
            hint = "; decimals have a point and no comma";
        }
        if (hint.isEmpty()) {
            boolean similar = !orElse.isEmpty() && Nearest.of(name, possible) != null;
            hint = Nearest.expectation(name, possible) + (similar ? "" : orElse);
        }
        return "unknown " + what + " " + Text.quoted(name) + hint;
    }

    /**
     * The number of problems so far. A reader compares two counts to see whether a part had any.
     */
    public int count() {
        return problems.size();
    }

    public boolean isEmpty() {
        return problems.isEmpty();
    }

    public Set<Problem> all() {
        return Collections.unmodifiableSet(new LinkedHashSet<>(problems));
    }

    /** The first problems, and the number of the others. */
    public static List<Problem> first(List<Problem> all) {
        if (all.size() <= MAX_SHOWN) {
            return all;
        }
        List<Problem> first = new ArrayList<>(all.subList(0, MAX_SHOWN));
        Problem last = first.get(MAX_SHOWN - 1);
        String more = "and " + (all.size() - MAX_SHOWN) + " more problems";
        first.add(new Problem(last.place(), more));
        return first;
    }
}
