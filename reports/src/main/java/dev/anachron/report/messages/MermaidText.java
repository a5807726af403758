package dev.anachron.report.messages;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;

import java.util.List;

/** The arrows of a slide as a sequence diagram of Mermaid, for editing. */
public final class MermaidText {
    private static final String PLAIN = " .,=()[]'\"/+-_?!@";

    private MermaidText() {}

    /** Parties get identifiers of their own, since a name may be a keyword such as {@code end}. */
    public static String of(SlideContent slide) {
        List<MessageDiagram> diagrams = slide.diagrams();
        List<NodeId> parties = diagrams.stream()
                .flatMap(one -> one.lanes().stream())
                .distinct()
                .toList();
        StringBuilder text =
                new StringBuilder("sequenceDiagram\n    title " + escaped(slide.title()) + "\n");
        for (NodeId party : parties) {
            text.append("    participant p" + parties.indexOf(party) + " as "
                    + escaped(party.name()) + "\n");
        }
        for (int i = 0; i < diagrams.size(); i++) {
            if (diagrams.size() > 1) {
                text.append("    Note over p0,p" + (parties.size() - 1) + ": "
                        + escaped(slide.variants().get(i).variant().name()) + "\n");
            }
            List<Arrow> arrows = diagrams.get(i).arrows();
            for (Arrow arrow : arrows) {
                text.append("    p" + parties.indexOf(arrow.from()) + head(arrow) + "p"
                        + parties.indexOf(arrow.to()) + ": "
                        + escaped(arrow.label() + late(arrow, arrows)) + "\n");
            }
        }
        return text.toString();
    }

    /** Mermaid's arrows cannot cross, so one that is overtaken says when it was received. */
    private static String late(Arrow arrow, List<Arrow> all) {
        boolean overtaken = all.stream()
                .anyMatch(other -> other.sent().id() > arrow.sent().id()
                        && ((other.from().equals(arrow.to())
                                        && other.sentNanos() < arrow.handledNanos())
                                || (other.to().equals(arrow.to())
                                        && other.fate() == Arrow.Fate.DELIVERED
                                        && other.handledNanos() < arrow.handledNanos())));
        return overtaken && arrow.fate() == Arrow.Fate.DELIVERED
                ? " (received later, at " + SimTime.moment(arrow.handledNanos()) + ")"
                : "";
    }

    private static String head(Arrow arrow) {
        return switch (arrow.fate()) {
            case DELIVERED -> "->>";
            case LOST -> "-x";
            case UNDER_WAY -> "-->";
        };
    }

    /** Mermaid reads markup, comments and {@code wrap:} in a text, but not in its codes for characters. */
    private static String escaped(String text) {
        StringBuilder safe = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean colon = text.startsWith(": ", i) && !text.startsWith("wrap", i - 4);
            boolean plain = Character.isLetterOrDigit(c) || PLAIN.indexOf(c) >= 0 || c > '\u00a0';
            safe.append(plain || colon ? String.valueOf(c) : "#" + (int) c + ";");
        }
        return text.isBlank() ? "#32;" : safe.toString();
    }
}
