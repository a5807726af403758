package dev.anachron.load.stored;

import dev.anachron.check.Checkers;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.scenario.Setup;
import dev.anachron.subject.Promise;
import dev.anachron.text.SourcePosition;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Migrates the entries of {@code expect} that formats 1 and 2 accepted, but that said nothing. */
final class StoredExpectations {
    private static final String EXPECT = "expect";

    /** A bound that is a positive number without a unit: {@code < 99} or {@code 99.5 ± 5%}. */
    private static final Pattern BARE_BOUND =
            Pattern.compile("([^\\d.-]*)(\\d+(?:\\.\\d+)?)(\\s*(?:(?:±|\\+-).*)?)");

    private StoredExpectations() {}

    /**
     * Drops the promises whose verdicts meant nothing: those about registers if the clients use
     * logs, and those that the model of a system gets wrong.
     */
    static Mapping withoutInapplicable(Mapping variant, Setup setup, Problems notices) {
        if (!(variant.value(EXPECT) instanceof Mapping expect)) {
            return variant;
        }
        Mapping kept = expect;
        for (Entry entry : expect.entries()) {
            if (SubjectNames.parse(Promise.keyFor(entry.key())) instanceof Promise promise
                    && !applies(promise, setup)) {
                notices.notice(
                        entry.place(),
                        "'" + entry.key() + "' does not apply to this data, and is left out");
                kept = kept.without(entry.key());
            }
        }
        return variant.with(EXPECT, kept);
    }

    private static boolean applies(Promise promise, Setup setup) {
        return !setup.measuring().omits(promise)
                && (!setup.usesLogs() || Checkers.appliesToLogs(promise));
    }

    /** Writes a bound above 1 for a share in percent, with its old meaning: 99 becomes 9900%. */
    static Mapping withSharesInPercent(Mapping variant, Problems notices) {
        return variant.value(EXPECT) instanceof Mapping expect
                ? variant.with(EXPECT, expect.withEach(entry -> inPercent(entry, notices)))
                : variant;
    }

    private static Entry inPercent(Entry entry, Problems notices) {
        Matcher bound = BARE_BOUND.matcher(entry.text());
        if (!bound.matches() || !isShareOfOne(entry.key())) {
            return entry;
        }
        BigDecimal number = new BigDecimal(bound.group(2));
        if (number.compareTo(BigDecimal.ONE) <= 0) {
            return entry;
        }
        String percent = number.movePointRight(2).toPlainString() + "%";
        SourcePosition place = entry.value().place();
        notices.notice(place, bound.group(2) + " is read as " + percent);
        return entry.withValue(new Scalar(place, bound.group(1) + percent + bound.group(3)));
    }

    /** Whether a measure counts from 0 to 1, as availability does. */
    private static boolean isShareOfOne(String name) {
        return Measures.named(name).filter(measure -> measure.most() == 1).isPresent();
    }
}
