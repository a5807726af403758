package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Text;
import dev.anachron.network.Topology;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the name of a link between two parties or regions: {@code n1->n2} for one direction,
 * {@code n1-n2} for both.
 */
final class LinkNames {
    private static final String ARROW = "->";

    private final Problems problems;
    /** The kind of the ends for messages, for example {@code party}. */
    private final String endKind;

    private final List<String> known;
    /**
     * Whether an unknown name is certainly a mistake. If other names could not be read, it may be
     * one of those.
     */
    private final boolean certain;

    private final List<Topology.Link> seenLinks = new ArrayList<>();

    LinkNames(Problems problems, String endKind, List<String> known, boolean certain) {
        this.problems = problems;
        this.endKind = endKind;
        this.known = known;
        this.certain = certain;
    }

    /** The two ends. */
    record Ends(String from, String to, boolean bothWays) {
        /** One link for a single direction, two for both. */
        List<Topology.Link> links() {
            Topology.Link link = new Topology.Link(new NodeId(from), new NodeId(to));
            return bothWays ? List.of(link, link.reversed()) : List.of(link);
        }
    }

    /** Passes on each direction of a link, and reports those that this reader has read before. */
    void eachLink(SourcePosition place, String text, Consumer<Topology.Link> action) {
        for (Ends ends : read(place, text)) {
            for (Topology.Link link : ends.links()) {
                if (seenLinks.contains(link)) {
                    problems.add(place, "the link " + link + " is given twice");
                }
                seenLinks.add(link);
                action.accept(link);
            }
        }
    }

    /** The two names; empty if they cannot be read, which is reported. */
    List<Ends> read(SourcePosition place, String text) {
        String written = text.replace("→", ARROW);
        int arrow = written.indexOf(ARROW);
        List<Ends> readings = new ArrayList<>();
        if (arrow >= 0) {
            String to = written.substring(arrow + ARROW.length());
            readings.add(new Ends(written.substring(0, arrow).strip(), to.strip(), false));
        } else {
            readings.addAll(withHyphen(written));
        }
        if (readings.size() != 1 || written.indexOf(ARROW, arrow + 1) > arrow) {
            problems.add(place, notALink(text, readings));
            return List.of();
        }
        return checked(place, readings.getFirst()) ? readings : List.of();
    }

    /**
     * All ways to split the text at a hyphen into two known names, since names may also have
     * hyphens. If there are none, all ways.
     */
    private List<Ends> withHyphen(String written) {
        List<Ends> all = new ArrayList<>();
        for (int at = written.indexOf('-'); at >= 0; at = written.indexOf('-', at + 1)) {
            String from = written.substring(0, at).strip();
            all.add(new Ends(from, written.substring(at + 1).strip(), true));
        }
        List<Ends> good = all.stream()
                .filter(ends -> known.contains(ends.from()) && known.contains(ends.to()))
                .toList();
        return good.isEmpty() && all.size() == 1 ? all : good;
    }

    private String notALink(String text, List<Ends> readings) {
        String example = known.size() < 2 ? "n1->n2" : known.get(0) + ARROW + known.get(1);
        return Text.quoted(text)
                + (readings.size() > 1 ? " can be read in two ways" : " is not a link")
                + "; expected two names, for example " + example;
    }

    private boolean checked(SourcePosition place, Ends ends) {
        for (String end : List.of(ends.from(), ends.to())) {
            if (!known.contains(end)) {
                if (certain) {
                    problems.unknown(place, endKind, end, known);
                }
                return false;
            }
        }
        if (ends.from().equals(ends.to())) {
            problems.add(place, "the link leads from " + ends.from() + " to itself");
            return false;
        }
        return true;
    }
}
