package dev.anachron.page;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.messages.DiagramWords;
import dev.anachron.report.Judged;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.spi.Response;

import java.util.ArrayList;
import java.util.List;

/** Writes the arrows of a slide as a Mermaid sequence diagram, which users can edit. */
final class MermaidText {
    private static final String SAFE_CHARACTERS = " .,=()[]'\"/+-_?!@";

    private MermaidText() {}

    /**
     * The diagram's text. Parties get identifiers of their own, since a name may be a keyword such
     * as {@code end}.
     */
    static String of(SlideContent slide) {
        List<MessageDiagram> diagrams = slide.diagrams();
        List<NodeId> parties = diagrams.stream()
                .flatMap(diagram -> diagram.lanes().stream())
                .distinct()
                .toList();
        StringBuilder text =
                new StringBuilder("sequenceDiagram\n    title " + escaped(slide.title()) + "\n");
        for (NodeId party : parties) {
            text.append("    participant p" + parties.indexOf(party) + " as "
                    + escaped(party.name()) + "\n");
        }
        String noteAcrossAll = "    Note over p0,p" + (parties.size() - 1) + ": ";
        for (int i = 0; i < diagrams.size(); i++) {
            if (diagrams.size() > 1) {
                Judged variant = slide.variants().get(i);
                String difference =
                        AimedSlides.difference(variant, slide.variants().get(1 - i));
                text.append(noteAcrossAll
                        + escaped(difference.isEmpty() ? "‘" + variant.name() + "’" : difference)
                        + "\n");
            }
            List<Arrow> arrows = diagrams.get(i).arrows();
            DiagramWords words = new DiagramWords(diagrams.get(i), diagrams);
            List<Operation> waiting = new ArrayList<>(diagrams.get(i).requests());
            for (Arrow arrow : arrows) {
                while (!waiting.isEmpty()
                        && waiting.getFirst().invokedNanos() <= arrow.sentNanos()) {
                    text.append(note(waiting.removeFirst(), words, parties));
                }
                String label = arrow.message() instanceof Response.Done ? "answer" : arrow.label();
                text.append("    p" + parties.indexOf(arrow.from()) + head(arrow) + "p"
                        + parties.indexOf(arrow.to()) + ": "
                        + escaped(label + lateSuffix(arrow, arrows))
                        + "\n");
            }
            waiting.forEach(request -> text.append(note(request, words, parties)));
            String leftOut = diagrams.get(i).leftOut().text();
            text.append(
                    leftOut.isEmpty()
                            ? ""
                            : noteAcrossAll + escaped("Left out: " + leftOut) + "\n");
        }
        return text.toString();
    }

    private static String note(Operation request, DiagramWords words, List<NodeId> parties) {
        return "    Note over p" + parties.indexOf(request.client().owner()) + ": "
                + escaped(words.of(request).getFirst()) + "\n";
    }

    /** Mermaid's arrows cannot cross, so an arrow that is overtaken says when it was received. */
    private static String lateSuffix(Arrow arrow, List<Arrow> all) {
        boolean overtaken = all.stream()
                .anyMatch(other -> other.id() > arrow.id()
                        && ((other.from().equals(arrow.to())
                                        && other.sentNanos() < arrow.handledNanos())
                                || (other.to().equals(arrow.to())
                                        && other.came()
                                        && other.handledNanos() < arrow.handledNanos())));
        return overtaken && arrow.came()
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

    /**
     * Replaces characters by Mermaid's numeric codes, so that it finds no markup, comment or
     * {@code wrap:} in the text.
     */
    private static String escaped(String text) {
        StringBuilder safe = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean colon = text.startsWith(": ", i) && !text.startsWith("wrap", i - 4);
            boolean plain =
                    Character.isLetterOrDigit(c) || SAFE_CHARACTERS.indexOf(c) >= 0 || c > '\u00a0';
            safe.append(plain || colon ? String.valueOf(c) : "#" + (int) c + ";");
        }
        return text.isBlank() ? "#32;" : safe.toString();
    }
}
