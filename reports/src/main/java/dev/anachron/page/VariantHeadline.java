package dev.anachron.page;

import dev.anachron.base.Digits;
import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.FailureCount;
import dev.anachron.check.MeasureSentences;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.measure.WriteOutage;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.summary.PictureSubject.Kind;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.Phrases;
import dev.anachron.report.Report;
import dev.anachron.report.SimilarViolations;
import dev.anachron.report.Subjects;
import dev.anachron.report.Texts;
import dev.anachron.report.TwoHolders;
import dev.anachron.report.UnspreadWrites;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A variant's answer to the scenario's question in a few words:
 * {@code 0 old answers, but silent for 4.1 s}.
 *
 * @param value a number with its unit; empty if nothing is counted
 * @param what the unit of the number, or the state of a promise
 * @param but its cost or another error; often empty
 * @param style {@code good}, {@code bad}, {@code plain} for a neutral number, {@code warning} if
 *     grave harm happened that the question is not about, {@code open} if
 *     nothing is decided
 */
public record VariantHeadline(String value, String what, String but, String style) {
    /** For a variant in a page of an earlier version. */
    public static final VariantHeadline NONE = new VariantHeadline("", "", "", "");

    private static final String GOOD = "good";
    private static final String BAD = "bad";
    private static final String PLAIN = "plain";
    private static final String WARNING = "warning";
    private static final String OPEN = "open";

    private static final VariantHeadline UNMEASURED =
            new VariantHeadline("", "nothing to measure", "", OPEN);

    /** The promises to mention if nothing went wrong, the most telling first. */
    static final List<String> TELLING = List.of(
            "serializable",
            "mutual-exclusion",
            "linearizable",
            "agreement",
            "convergence",
            "durability",
            "election-safety");

    /** Clients notice an outage from this length on. */
    private static final long SILENCE_NANOS = SimTime.seconds(1);

    private static final double SLOW_MILLIS = 10;

    /** A cost is mentioned if it is this many times that of the cheapest variant. */
    private static final double FAR_MORE = 4;

    private static final Pattern BEFORE_UNIT = Pattern.compile("(\\d) (m?s\\b|%)");

    /** Keeps numbers and their units on one line. */
    public static String unbroken(String text) {
        return BEFORE_UNIT.matcher(text).replaceAll("$1\u00a0$2");
    }

    /** The whole mark. */
    public String text() {
        return brief() + addition();
    }

    /** The rest of the mark with its conjunction; often empty. */
    public String addition() {
        return but.isEmpty() ? "" : (wrong() ? ", and " : ", but ") + but;
    }

    /** The part that answers the question. */
    public String brief() {
        return value.isEmpty() ? what : value + " " + what;
    }

    /** Whether the variant had the error that the question is about. */
    public boolean wrong() {
        return style.equals(BAD);
    }

    public boolean good() {
        return style.equals(GOOD);
    }

    /**
     * The mark of a variant. Its costs are compared with those of the other variants in the report.
     */
    public static VariantHeadline of(Judged judged, Subject subject, Report report) {
        Subject asked = subject.in(judged);
        VariantHeadline mark = bare(judged, asked);
        Optional<Harm> harm = besides(judged, asked, mark);
        String other = harm.map(one -> words(judged, one)).orElseGet(() -> readOnly(judged, asked));
        if (mark.style().equals(PLAIN) && !mark.but().isEmpty()) {
            other = other.isEmpty() ? mark.but() : mark.but() + ", and " + other;
        }
        if (mark.wrong()) {
            return mark.but(other, BAD);
        }
        if (harm.filter(Harm::isGrave).isPresent()) {
            return mark.but(other, WARNING);
        }
        if (!mark.good()) {
            return other.isEmpty() ? mark : mark.but(other, mark.style());
        }
        if (!judged.vacuity().isEmpty()) {
            return mark.but(other.isEmpty() ? ResultSentences.vacuity(judged) : other, OPEN);
        }
        String cost = cost(judged, report);
        boolean meant = harm.filter(one -> judged.expectsBroken(one.promise())).isPresent();
        return mark.but(
                other.isEmpty() ? cost : cost.isEmpty() || meant ? other : other + " and " + cost,
                GOOD);
    }

    /** Answered reads can make a store look available that took no writes for much longer. */
    private static String readOnly(Judged judged, Subject asked) {
        boolean aboutAnswers =
                List.of("availability", "unavailable-for", Subjects.OUTCOME).contains(asked.name());
        return WriteOutage.longest(judged.dossier())
                .map(outage -> outage.time().nanos())
                .filter(nanos -> aboutAnswers
                        && SimTime.toMillis(nanos)
                                >= 2 * Findings.number(judged, "unavailable-for"))
                .map(nanos -> "only reads for " + Texts.span(nanos))
                .orElse("");
    }

    /** The harm that a mark does not mention. Beside an error, only lasting harm is worth the room. */
    static Optional<Harm> besides(Judged judged, Subject asked, VariantHeadline mark) {
        return Harm.besides(judged, asked.name())
                .filter(harm -> !mark.wrong()
                        || (harm.isLasting()
                                && !bare(judged, Subject.named(harm.promise())).equals(mark)));
    }

    private VariantHeadline but(String addition, String newStyle) {
        return new VariantHeadline(value, what, addition, newStyle);
    }

    /** A harm in a few words. */
    private static String words(Judged judged, Harm harm) {
        return bare(judged, Subject.named(harm.subject())).brief();
    }

    /** The mark of a run without expectations in which no promise broke. */
    private static VariantHeadline unharmed(Judged judged) {
        Optional<TwoHolders> two = TwoHolders.of(judged);
        if (two.isPresent()) {
            return new VariantHeadline("", two.get().brief(), "", BAD);
        }
        long silence = outageNanos(judged);
        if (silence > 0) {
            return new VariantHeadline(
                    silenceText(judged, silence), "without an answer", "", PLAIN);
        }
        return TELLING.stream()
                .filter(promise -> Harm.isKept(judged, promise)
                        || Findings.is(judged, promise, Status.UNKNOWN))
                .findFirst()
                .map(promise -> promise(judged, promise, judged.verdict(promise).status()))
                .orElseGet(() -> new VariantHeadline("", "no promise was broken", "", PLAIN));
    }

    /** The longest silence, if clients would call it an outage; otherwise 0. */
    static long outageNanos(Judged judged) {
        // Clients that queue for a lock are meant to wait.
        boolean queued = judged.run().history().operations().stream()
                .anyMatch(one -> one.ok() && one.command().locks());
        long silence = queued ? 0 : silenceNanos(judged);
        return silence >= Math.min(SILENCE_NANOS, judged.run().simulatedNanos() / 2) ? silence : 0;
    }

    private static String silenceText(Judged judged, long nanos) {
        return judged.measured(Subjects.OUTAGE).result().marked(Texts.span(nanos));
    }

    private static VariantHeadline money(long missing) {
        return missing == 0
                ? new VariantHeadline("", "no money lost", "", GOOD)
                : new VariantHeadline(
                        "",
                        "the total " + (missing > 0 ? "fell" : "rose") + " by " + Math.abs(missing),
                        "",
                        BAD);
    }

    /**
     * The longest time in which a client got no answer, although it was running itself and the
     * cluster had had time to start.
     */
    static long silenceNanos(Judged judged) {
        if (!(Findings.number(judged, "unavailable-for") > 0)) {
            return 0;
        }
        long started = startedNanos(judged);
        var stops = judged.dossier().timeline().stops();
        return Outages.of(judged.dossier()).byClient().entrySet().stream()
                .flatMap(client -> client.getValue().stream()
                        .filter(wait -> wait.fromNanos() >= started
                                || wait.toNanos() - started >= SILENCE_NANOS)
                        .filter(wait -> stops.stream()
                                .noneMatch(stop -> stop.began().node().equals(client.getKey())
                                        && stop.fromNanos() < wait.toNanos()
                                        && wait.fromNanos() < stop.toNanos())))
                .mapToLong(Interval::nanos)
                .max()
                .orElse(0);
    }

    private static VariantHeadline bare(Judged judged, Subject asked) {
        String subject = asked.name();
        if (subject.equals(Subjects.PROMISES)) {
            return promises(judged);
        }
        if (subject.equals(Subjects.OUTCOME)) {
            return unharmed(judged);
        }
        if (Phrases.counts(subject)) {
            return counted(judged, asked);
        }
        return Findings.status(judged, subject)
                .map(status -> promise(judged, subject, status))
                .or(() -> ShownLatency.of(subject, judged.dossier())
                        .map(shown -> latency(subject, shown)))
                .or(() -> Findings.measured(judged, subject).map(VariantHeadline::number))
                .orElse(UNMEASURED);
    }

    private static VariantHeadline counted(Judged judged, Subject asked) {
        String measure = asked.name();
        double value = Findings.number(judged, measure);
        if (Double.isNaN(value)) {
            return UNMEASURED;
        }
        long count = (long) value;
        if (measure.equals(Phrases.MONEY)) {
            return money(count);
        }
        String promise = Phrases.promiseOf(measure);
        Status status = Findings.status(judged, promise).orElse(Status.VALID);
        String number = Long.toString(count);
        String what = Phrases.counted(measure, count);
        if (count > 0) {
            return new VariantHeadline(
                    number, what + UnspreadWrites.suffix(judged, measure), "", BAD);
        }
        return switch (status) {
            case VALID -> {
                FailureCount failures = judged.measured(measure).result().failures();
                yield failures.areAll()
                        ? new VariantHeadline(number, what, failures.text(), OPEN)
                        : new VariantHeadline(number, what, "", GOOD);
            }
            case INVALID -> {
                long back = SimilarViolations.back(judged);
                yield back > 0
                        ? new VariantHeadline(Long.toString(back), Kind.BACK.counted(back), "", BAD)
                        : promise(judged, promise, status);
            }
            case UNKNOWN -> new VariantHeadline(number, what, promise + " is undecided", OPEN);
        };
    }

    private static VariantHeadline promise(Judged judged, String promise, Status status) {
        if (promise.equals("mutual-exclusion")
                && status != Status.UNKNOWN
                && TwoHolders.elect(judged)) {
            return status == Status.VALID
                    ? new VariantHeadline("", "one leader at a time", "", GOOD)
                    : new VariantHeadline("", "two leaders at once", "", BAD);
        }
        return switch (status) {
            case VALID -> new VariantHeadline("", Phrases.kept(promise), "", GOOD);
            case INVALID ->
                new VariantHeadline(
                        "",
                        Phrases.broken(promise) + UnspreadWrites.suffix(judged, promise),
                        "",
                        BAD);
            case UNKNOWN -> new VariantHeadline("", promise + " is undecided", "", OPEN);
        };
    }

    /** The mark for all promises that the variant's expectations name. */
    private static VariantHeadline promises(Judged judged) {
        List<Finding> atStake = Findings.atStake(judged);
        List<String> broken = Findings.names(atStake, Status.INVALID);
        if (!broken.isEmpty()) {
            String main =
                    broken.stream().filter(judged::expectsBroken).findFirst().orElse(broken.get(0));
            return promise(judged, main, Status.INVALID);
        }
        return Findings.allHold(atStake)
                ? new VariantHeadline("", "all promises kept", "", GOOD)
                : new VariantHeadline("", "undecided", "", OPEN);
    }

    private static VariantHeadline latency(String measure, ShownLatency shown) {
        String hidden = shown.reservation().orElse("");
        return shown.value().over()
                ? new VariantHeadline(
                        shown.value().text(),
                        "for the " + shown.statistic() + SelectedMeasure.suffix(measure) + ": "
                                + hidden,
                        "",
                        PLAIN)
                : new VariantHeadline(
                        shown.value().nanos() == 0
                                ? "0 ms"
                                : Texts.span(shown.value().nanos()),
                        Phrases.after(measure, shown.value().millis()),
                        hidden,
                        PLAIN);
    }

    private static VariantHeadline number(Measured measured) {
        double value = measured.value();
        String what = Phrases.after(measured.measure(), value);
        FailureCount failures = measured.result().failures();
        if (Double.isNaN(value)) {
            return failures.areAll()
                    ? new VariantHeadline("", failures.text(), "", OPEN)
                    : UNMEASURED;
        }
        if (Double.isInfinite(value)) {
            return new VariantHeadline("forever", what, "", PLAIN);
        }

        return new VariantHeadline(
                value(measured, "> ", "< "), what, measured.failuresLeftOut().orElse(""), PLAIN);
    }

    /** The value with few digits. A share near 0 or 100 % is a bound, with one of these words before it. */
    static String value(Measured measured, String above, String below) {
        return measured.result().marked(bareValue(measured, above, below));
    }

    private static String bareValue(Measured measured, String above, String below) {
        double value = measured.value();
        if (measured.measure().equals("availability")) {
            return Texts.percent(value, above, below);
        }
        return switch (measured.unit()) {
            case "/s" -> MeasureSentences.amount("", value, "/s");
            case "%" -> Texts.percent(value / 100, above, below);
            case "ms" -> value == 0 ? "0 ms" : Texts.span((long) (value * SimTime.MILLI));
            default ->
                value == Math.rint(value)
                        ? Texts.quantity(value, measured.unit())
                        : Digits.fixed(value, 1);
        };
    }

    /** The cost for clients, compared with the cheapest variant. */
    private static String cost(Judged judged, Report report) {
        if (isFarMore(judged, report, "unavailable-for")) {
            long silence = silenceNanos(judged);
            if (silence >= SILENCE_NANOS) {
                return "silent for " + silenceText(judged, silence);
            }
        }
        return Stream.of("write", "read")
                .filter(kind -> Findings.number(judged, "latency." + kind + ".p50") >= SLOW_MILLIS)
                .filter(kind -> isFarMore(judged, report, "latency." + kind + ".p50"))
                .limit(1)
                .map(kind -> "a " + kind + " takes "
                        + Findings.latency(judged, "latency." + kind + ".p50"))
                .collect(Collectors.joining());
    }

    private static boolean isFarMore(Judged judged, Report report, String measure) {
        ToDoubleFunction<Judged> number = one -> Findings.number(one, measure);
        double least = report.variants().stream()
                .mapToDouble(number)
                .filter(value -> !Double.isNaN(value))
                .min()
                .orElse(Double.NaN);
        return number.applyAsDouble(judged) >= FAR_MORE * least;
    }

    /** The time of the first answer; 0 if there is none, or if a fault may have delayed it. */
    private static long startedNanos(Judged judged) {
        long first = judged.run().history().operations().stream()
                .filter(Operation::ok)
                .mapToLong(Operation::returnedNanos)
                .min()
                .orElse(0);
        return judged.run().faults().stream().anyMatch(fault -> fault.atNanos() < first)
                ? 0
                : first;
    }
}
