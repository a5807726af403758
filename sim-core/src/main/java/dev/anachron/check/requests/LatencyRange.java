package dev.anachron.check.requests;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.requests.Quantiles.Sample;

/**
 * A percentile of the requests that were sent, and its estimate with those that waiting clients skipped. A run cannot tell whether
 * a long wait would have hit all of these or only one, so tables show both if they are far apart.
 */
public record LatencyRange(Sample sent, Sample due) {
    private static final int FAR_LONGER = 2;

    public boolean isWide() {
        return due.nanos() > FAR_LONGER * sent.nanos();
    }

    /** {@code 8.2 ms} or {@code > 300 ms} if it is narrow; otherwise {@code 4–404 ms}, or with a lower bound {@code 2 ms–1+ s}. */
    public String text() {
        return text(isWide());
    }

    /** The text with both ends, or only with the measured one. */
    public String text(boolean bothEnds) {
        return bothEnds ? bothEnds() : sent.shortText();
    }

    /** Whether it needs both ends in a row with a lower percentile, whose range must not reach beyond this number. */
    public boolean isWideAfter(LatencyRange lower) {
        return isWide() || (lower.isWide() && lower.due.nanos() > sent.nanos() && !sent.over());
    }

    private String bothEnds() {
        return number(sent)
                + (unit(sent).equals(unit(due)) ? "" : unit(sent))
                + "–" + number(due) + (sent.over() || due.over() ? "+" : "") + unit(due);
    }

    private static String number(Sample sample) {
        if (sample.nanos() >= SimTime.SECOND) {
            return Digits.plain(sample.nanos() / (double) SimTime.SECOND, 1);
        }
        return sample.millis() < 1
                ? Digits.brief(sample.millis())
                : Digits.plain(sample.millis(), 0);
    }

    private static String unit(Sample sample) {
        return sample.nanos() < SimTime.SECOND ? " ms" : " s";
    }
}
