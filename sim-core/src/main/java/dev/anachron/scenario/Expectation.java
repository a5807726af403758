package dev.anachron.scenario;

import dev.anachron.subject.Subject;

/**
 * One line of a scenario's {@code expect}: what a run must show, such as
 * {@code linearizable: violated} or a bound for a measure.
 *
 * @param subject a promise or a measure
 * @param demand what the subject must be: kept, broken, or a number in some range
 * @param sense the seeds to which it applies
 * @param written its words in the scenario
 */
public record Expectation(Subject subject, Demand demand, Sense sense, Written written) {
    /** An expectation with its line in a scenario: {@code linearizable: violated}. */
    public Expectation(Subject subject, Demand demand, Sense sense, String text) {
        this(subject, demand, sense, Written.read(text));
    }

    /** An expectation for every seed. */
    public Expectation(Subject subject, Demand demand, String text) {
        this(subject, demand, Sense.ALWAYS, text);
    }

    /** As written: {@code linearizable: violated}. */
    public String text() {
        return written.text();
    }

    /**
     * The parts of an expectation's line, in its author's spelling.
     *
     * @param demand {@code sometimes > 4s}
     * @param bound the demand without its sense and its relation: {@code 4s}
     */
    public record Written(String subject, String demand, String bound) {
        private static final String COLON = ": ";

        /** Reads a line as scenarios and stored results have it. */
        public static Written read(String line) {
            int colon = line.indexOf(COLON);
            if (colon < 0) {
                return new Written(line, "", "");
            }
            String demand = line.substring(colon + COLON.length());
            return new Written(
                    line.substring(0, colon),
                    demand,
                    demand.strip().replaceFirst("^(sometimes\\s+)?[<>=]*\\s*", ""));
        }

        /** The whole line. */
        public String text() {
            return demand.isEmpty() ? subject : subject + COLON + demand;
        }

        /** The demand without signs: {@code at least 1}. */
        public String demandInWords() {
            return demand.replace("<=", "at most ")
                    .replace(">=", "at least ")
                    .replace("<", "less than ")
                    .replace(">", "more than ")
                    .replace("=", "")
                    .replace("  ", " ")
                    .strip();
        }

        /** What follows "expected": {@code aborts to be at least 1}, {@code durability to hold}. */
        public String infinitive() {
            return subject + (demand.equals("holds") ? " to hold" : " to be " + demandInWords());
        }
    }

    /** The seeds to which an expectation applies. */
    public enum Sense {
        /** All seeds. */
        ALWAYS,
        /** Some seeds, including the scenario's own. */
        SOMETIMES,
        /** Some seeds, but this run's seed is not the scenario's own. */
        WITH_ANOTHER_SEED
    }

    /** The forms of a demand. */
    public sealed interface Demand {
        /** Whether the expectation is about a measure, not about a promise. */
        default boolean aboutNumber() {
            return false;
        }
    }

    /** A promise is kept. */
    public record Holds() implements Demand {}

    /** A promise is broken. */
    public record Violated() implements Demand {}

    /** A comparison with a bound in the measure's own unit. */
    public record Compares(Relation relation, double bound) implements Demand {
        @Override
        public boolean aboutNumber() {
            return true;
        }
    }

    /**
     * A range around a value in the measure's own unit.
     *
     * @param tolerance the greatest difference, as a fraction of the value
     */
    public record Near(double value, double tolerance) implements Demand {
        @Override
        public boolean aboutNumber() {
            return true;
        }

        public boolean holds(double number) {
            return Math.abs(number - value) <= tolerance * Math.abs(value);
        }
    }

    /** The comparison operators. */
    public enum Relation {
        LESS("<"),
        AT_MOST("<="),
        EQUAL("="),
        AT_LEAST(">="),
        MORE(">");

        private final String sign;

        Relation(String sign) {
            this.sign = sign;
        }

        /** The operator in scenarios. */
        public String sign() {
            return sign;
        }

        public boolean holds(double number, double bound) {
            return switch (this) {
                case LESS -> number < bound;
                case AT_MOST -> number <= bound;
                case EQUAL -> number == bound;
                case AT_LEAST -> number >= bound;
                case MORE -> number > bound;
            };
        }
    }
}
