package dev.anachron.report.warning;

import dev.anachron.base.Enumerations;
import dev.anachron.report.Judged;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A warning that a reader needs before believing a result. {@code RunSummary} holds all warnings of
 * a report.
 *
 * @param variant the name of the variant that has the warning; empty for the whole report
 * @param text a clause if its kind has a label, and otherwise whole sentences
 * @param ofAnySeed the text without the nodes and times of this run, so that a sweep can count it
 * @param onlyIfAll whether the warning matters only if all compared runs have such a warning:
 *     strong reads are a fair baseline for weak ones
 */
public record Warning(Kind kind, String variant, String text, String ofAnySeed, boolean onlyIfAll)
        implements Serializable {
    private static final int NAMES_AT_MOST = 3;

    /** The kinds of warnings. A warning whose kind has a label is printed with its variant. */
    public enum Kind {
        FEW_ANSWERS("operations"),
        NOT_SPREAD("not spread"),
        OVERLOAD("overloaded"),
        DISK("disk"),
        UNCERTAIN("uncertain"),

        VACUOUS("vacuous"),
        NO_EFFECT("no effect"),
        /** Without this warning, the numbers of the table would be misread. */
        TABLE(""),
        /** How the numbers of the table are measured, as in most runs. */
        DEFINITION(""),
        /** The model leaves out what the run uses, or the run could not test its question. */
        ANSWER("");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /**
         * Whether the warning says that the run proves little, and not that a number may mislead.
         */
        public boolean isOfFaults() {
            return this == VACUOUS || this == NO_EFFECT;
        }
    }

    Warning(Kind kind, String text) {
        this(kind, "", text, text, false);
    }

    /** A warning beside the answer, whose words do not depend on the seed. */
    static Warning besideAnswer(String text) {
        return besideAnswer(text, text);
    }

    static Warning besideAnswer(String text, String ofAnySeed) {
        return new Warning(Kind.ANSWER, "", text, ofAnySeed, false);
    }

    /** A warning beside the answer that may matter only if all compared runs have one. */
    Warning(String text, String ofAnySeed, boolean onlyIfAll) {
        this(Kind.ANSWER, "", text, ofAnySeed, onlyIfAll);
    }

    public Warning(String text, boolean onlyIfAll) {
        this(text, text, onlyIfAll);
    }

    Warning in(Judged judged) {
        return new Warning(kind, judged.name(), text, ofAnySeed, onlyIfAll);
    }

    /**
     * Lists each warning once, after the names of the variants or settings that have it, unless all
     * do.
     */
    public static List<String> sentences(Map<String, List<Warning>> byName) {
        boolean all = byName.values().stream()
                .allMatch(warnings -> warnings.stream().anyMatch(Warning::onlyIfAll));
        Map<String, List<String>> byText = new LinkedHashMap<>();
        byName.forEach((name, warnings) -> warnings.stream()
                .filter(warning -> all || !warning.onlyIfAll)
                .forEach(warning -> byText.computeIfAbsent(warning.text, _ -> new ArrayList<>())
                        .add("‘" + name + "’")));
        List<String> sentences = new ArrayList<>();
        byText.forEach((text, names) -> sentences.add(
                names.size() == byName.size()
                        ? text
                        : "In " + Enumerations.first(NAMES_AT_MOST, names) + ": " + text));
        return List.copyOf(sentences);
    }
}
