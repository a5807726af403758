package dev.anachron.check.measure;

import dev.anachron.base.Digits;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.subject.Family;

import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The measures such as {@code requests.timed-out}: the number of requests with one fate in the
 * {@link RequestAccount}, reads and writes together.
 */
public final class RequestCount extends AbstractMeasure implements ClientMeasure {
    public static final RequestCount OFFERED =
            new RequestCount("offered", "were due", RequestAccount::offered);
    public static final RequestCount SKIPPED =
            new RequestCount("skipped", "a busy client did not send", RequestAccount::skipped);
    public static final RequestCount ANSWERED = new RequestCount(
            "answered", "succeeded", account -> account.answered().size());

    /** The first count is the sum of the others. */
    public static final List<RequestCount> ALL = List.of(
            OFFERED,
            SKIPPED,
            ANSWERED,
            new RequestCount(
                    "refused",
                    "were refused or aborted",
                    account -> account.refused().size()),
            new RequestCount(
                    "timed-out", "timed out", account -> account.timedOut().size()),
            new RequestCount(
                    "abandoned",
                    "were given up early, or were overdue at the end",
                    account -> account.abandoned().size()),
            new RequestCount(
                    "pending",
                    "were under way at the end, and not overdue",
                    RequestAccount::pending));

    private final String word;
    private final ToLongFunction<RequestAccount> count;

    private RequestCount(String word, String meaning, ToLongFunction<RequestAccount> count) {
        super(
                "requests." + word,
                Family.NONE,
                wordsFor(word.replace('-', ' ')),
                "How many requests " + meaning + ".");
        this.word = word;
        this.count = count;
    }

    private static MeasureWording wordsFor(String fate) {
        return MeasureWording.count(fate + " request(s)", "# request(s) (were) " + fate);
    }

    /** {@code 800 offered, 356 skipped, 444 answered}. */
    public static String text(Dossier run) {
        return ALL.stream()
                .filter(count -> count.is(OFFERED) || count.measure(run) > 0)
                .map(count -> Digits.grouped((long) count.measure(run)) + " "
                        + count.word.replace('-', ' '))
                .collect(Collectors.joining(", "));
    }

    @Override
    public boolean moreIsBetter() {
        return is(OFFERED, ANSWERED);
    }

    @Override
    public double measure(Dossier run, String clients) {
        return (double)
                RequestAccount.of(run, clients).stream().mapToLong(count).sum();
    }

    @Override
    public boolean countsFailures() {
        return true;
    }
}
