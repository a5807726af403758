package dev.anachron.picture.view.chart.elections;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.check.invariant.Roles;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.RoleSpan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Draws a mark for each candidacy and each won election over time, at the height of its term. */
public final class ElectionsChart extends Chart {
    public static final String NAME = "elections";

    /** The greatest number of winners that are named. */
    private static final int MAX_NAMED_WINNERS = 12;

    /**
     * The least number of terms on the axis. With fewer, there would be ticks between the terms.
     */
    private static final double FEWEST_TERMS = 4;

    /** The candidacies and the won elections. */
    private record Votes(List<RoleSpan> stood, List<RoleSpan> won) {
        static Votes of(Judged judged) {
            Votes votes = new Votes(new ArrayList<>(), new ArrayList<>());
            for (RoleSpan span : judged.timeline().rolesAsNoted()) {
                if (span.role().kind() == RoleKind.CANDIDATE) {
                    votes.stood.add(span);
                } else if (span.leads()) {
                    votes.won.add(span);
                }
            }
            return votes;
        }
    }

    public ElectionsChart() {
        super(
                NAME,
                "Elections",
                "Each hollow mark is a node that stood for election, each full one a node that won, as"
                        + " high as the term. Many hollow marks without a full one are elections without a"
                        + " winner: split votes, or a candidate that could not reach a majority.");
    }

    @Override
    public boolean applies(Judged judged) {
        return !Votes.of(judged).stood().isEmpty();
    }

    @Override
    public Figure draw(Judged judged) {
        Votes votes = Votes.of(judged);
        List<Series.Point> stood =
                votes.stood().stream().map(ElectionsChart::point).toList();
        boolean named = votes.won().size() <= MAX_NAMED_WINNERS;
        List<Series.Point> won = votes.won().stream()
                .map(span -> named ? point(span).noted(span.node().name()) : point(span))
                .toList();
        String era = Roles.era(judged.trace());
        return OverTime.figure(
                judged.run(),
                heading(judged, votes),
                Axis.Numbers.fromZero(era, "", Math.max(FEWEST_TERMS, highest(votes) + 1)),
                Series.withMarks(
                        new Series.Points(
                                "stood for election", Role.PLAIN, Shape.HOLLOW_DIAMOND, stood),
                        new Series.Points("won", Role.LEADER, Shape.DIAMOND, won)));
    }

    private static Series.Point point(RoleSpan span) {
        return Series.Point.emphasised(OverTime.seconds(span.fromNanos()), (double) span.epoch());
    }

    private static double highest(Votes votes) {
        return Stream.concat(votes.stood().stream(), votes.won().stream())
                .mapToLong(RoleSpan::epoch)
                .reduce(1, Math::max);
    }

    private Figure.Heading heading(Judged judged, Votes votes) {
        boolean nothing = votes.stood().isEmpty() && votes.won().isEmpty();
        String words = nothing
                ? "no node stood for election"
                : Counts.of(votes.stood().size(), "candidacy", "candidacies") + ", "
                        + Counts.of(votes.won().size(), "election", "elections") + " won; the last "
                        + Roles.era(judged.trace()) + " was "
                        + Digits.plain(highest(votes), 0);
        return summaryHeading(
                judged, "Candidacies and elections won over time, by term", words, nothing);
    }
}
