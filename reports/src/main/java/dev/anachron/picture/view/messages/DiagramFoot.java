package dev.anachron.picture.view.messages;

import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.LaneNotes;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.NodeStatus;
import dev.anachron.trace.Reason;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Collects, numbers and writes the footnotes and the legend below the diagrams of a
 * {@link DiagramRow}.
 */
public final class DiagramFoot {
    private static final TextStyle FOOTNOTE = TextStyle.plain(15, false);
    private static final TextStyle LEGEND = TextStyle.muted(13);
    private static final String UNDER_WAY = "Dotted without ×: under way when the run ended.";

    private final List<DiagramPicture> pictures;
    private final List<List<String>> footnotes = new ArrayList<>();
    private final List<Map<Integer, List<Reason>>> notes = new ArrayList<>();
    private final boolean numbered;
    private final boolean moreFaults;

    /** @param moreFaults whether some faults have no row */
    DiagramFoot(List<DiagramPicture> pictures, boolean numbered, boolean moreFaults) {
        this.pictures = pictures;
        this.numbered = numbered;
        this.moreFaults = moreFaults;
        List<String> sentences = new ArrayList<>();
        for (DiagramPicture picture : pictures) {
            footnotes.add(new ArrayList<>());
            notes.add(new TreeMap<>());
            for (List<Reason> sameReasons : picture.reasons) {
                String sentence = LaneNotes.sentence(sameReasons);
                if (pictures.size() > 1
                        && pictures.stream()
                                .allMatch(diagramPicture ->
                                        hasSameWait(diagramPicture, sameReasons))) {
                    continue; // a wait that all diagrams share explains no difference
                } else if (!sentences.contains(sentence)) {
                    sentences.add(sentence);
                    footnotes
                            .getLast()
                            .add((numbered ? "(" + sentences.size() + ") " : "") + sentence);
                }
                notes.getLast().put(sentences.indexOf(sentence) + 1, sameReasons);
            }
        }
    }

    private static boolean hasSameWait(DiagramPicture picture, List<Reason> like) {
        return picture.reasons.stream()
                .map(sameReasons -> sameReasons.getFirst())
                .anyMatch(reason -> reason.kind() == Reason.Kind.WAITS
                        && reason.why().equals(like.getFirst().why()));
    }

    /** For each diagram, the footnotes that no earlier one has. */
    public List<List<String>> footnotes() {
        return footnotes;
    }

    /** The reasons of a diagram by the numbers of their footnotes. */
    Map<Integer, List<Reason>> notes(int index) {
        return numbered ? notes.get(index) : Map.of();
    }

    /**
     * Writes footnotes and legend, and returns their lower end. For a step of a reveal, the list
     * has each diagram's last moment; otherwise it is empty.
     */
    public double write(Canvas canvas, double width, double top, List<Long> stepNanos) {
        Canvas sheet =
                stepNanos.isEmpty() ? canvas : new Canvas(); // footnotes would spoil a reveal
        double column = (width + DiagramRow.GAP) / pictures.size();
        double bottom = top;
        for (int i = 0; numbered && i < pictures.size(); i++) {
            double y = top + 4;
            for (String footnote : footnotes.get(i)) {
                y = sheet.paragraph(FOOTNOTE, i * column, y, column - DiagramRow.GAP, footnote);
            }
            bottom = Math.max(bottom, y);
        }
        return canvas.paragraph(LEGEND, 0, bottom, width, numbered ? legend(stepNanos) : "");
    }

    /** Explains the signs that the diagrams use up to a step, which must give nothing away. */
    public String legend(List<Long> stepNanos) {
        List<LaneState> states = new ArrayList<>();
        List<Arrow.Fate> fates = new ArrayList<>();
        for (int i = 0; i < pictures.size(); i++) {
            long now = stepNanos.isEmpty() ? SimTime.NEVER : stepNanos.get(i);
            DiagramPicture picture = pictures.get(i);
            picture.states
                    .values()
                    .forEach(lane -> states.addAll(lane.headMap(now, true).values()));
            picture.diagram.arrows().stream()
                    .filter(arrow -> StepCanvas.fateNanos(arrow) <= now)
                    .forEach(arrow -> fates.add(arrow.fate()));
        }
        MessageDiagram first = pictures.getFirst().diagram;
        return "Not to scale."
                + (states.stream().anyMatch(LaneState::leads) ? " Framed: leads." : "")
                + (states.stream().anyMatch(state -> state.status() == NodeStatus.OUTVOTED)
                        ? " Dashed frame: " + NodeStatus.OUTVOTED.words() + "."
                        : "")
                + (states.stream().anyMatch(LaneState::hasOthers)
                        ? " " + LaneValues.OTHERS.label().form(0) + " other values."
                        : "")
                + pictures.stream()
                        .map(DiagramPicture::keys)
                        .filter(keys -> keys.size() > 1)
                        .distinct()
                        .map(keys -> " Stripes: " + String.join(" above ", keys) + ".")
                        .collect(Collectors.joining())
                + (states.stream().anyMatch(state -> state.source() == LaneState.Source.NOT_DRAWN)
                        ? " " + LaneState.Source.NOT_DRAWN.sign
                                + " set by a message that is not drawn."
                        : "")
                + (first.requests().isEmpty()
                                && states.stream()
                                        .anyMatch(state -> !state.detail().isEmpty())
                        ? " A log shows the " + first.era() + "s of its entries."
                        : "")
                + (fates.contains(Arrow.Fate.LOST) ? " × lost." : "")
                + (fates.contains(Arrow.Fate.UNDER_WAY) ? " " + UNDER_WAY : "")
                + (stepNanos.isEmpty() ? " " + leftOut() : "");
    }

    private String leftOut() {
        List<String> each = pictures.stream()
                .map(picture -> picture.diagram.leftOut().text())
                .toList();
        boolean alike = each.stream().distinct().count() == 1;
        String parts = IntStream.range(0, alike ? 1 : 2)
                .filter(i -> !each.get(i).isEmpty())
                .mapToObj(i -> each.get(i) + (alike ? "" : i == 0 ? " (left)" : " (right)"))
                .collect(Collectors.joining("; "));
        return (parts.isEmpty()
                        ? "Other messages are left out."
                        : "Left out: " + parts + ", and all that decided nothing.")
                + (moreFaults ? " Not all faults are shown." : "");
    }
}
