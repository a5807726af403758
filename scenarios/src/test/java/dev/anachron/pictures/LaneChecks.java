package dev.anachron.pictures;

import dev.anachron.base.NodeId;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.view.messages.DiagramPicture;
import dev.anachron.picture.view.messages.LaneState;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Bars of one colour never name different keys, no key seems to replace another, and no wording
 * cuts a number.
 */
final class LaneChecks {
    private static final Pattern CUT_NUMBER = Pattern.compile("\\d…");

    private LaneChecks() {}

    static List<String> of(Picture picture) {
        List<String> wrong = new ArrayList<>();
        if (picture.step() || picture.diagrams().isEmpty()) {
            return wrong;
        }
        List<DiagramPicture> halves =
                picture.diagrams().stream().map(DiagramPicture::new).toList();
        for (DiagramPicture half : halves) {
            half.diagram().nodes().forEach(node -> wordings(half, node, wrong));
        }
        keysByColour(picture.drawing(), halves).forEach((colour, keys) -> {
            if (keys.size() > 1) {
                wrong.add(colour + " stands for " + keys);
            }
        });
        return wrong;
    }

    private static void wordings(DiagramPicture half, NodeId node, List<String> wrong) {
        LaneState before = null;
        for (LaneState state : half.states(node).values()) {
            boolean gains = before != null
                    && !before.objects().isEmpty()
                    && state.objects().size() > before.objects().size();
            for (String text : state.wordings(before)) {
                if (CUT_NUMBER.matcher(text).find()) {
                    wrong.add("a number is cut in " + text);
                }
                if (gains
                        && !text.contains("+ ")
                        && !half.keys().stream().allMatch(key -> text.contains(key + "="))) {
                    wrong.add(text + " seems to replace " + before.objects());
                }
            }
            before = state;
        }
    }

    /**
     * A stripe stands for the key that the legend gives its side, and a whole bar for the keys that
     * its text gives a value.
     */
    private static Map<Role, Set<String>> keysByColour(
            Drawing drawing, List<DiagramPicture> halves) {
        Map<Role, Set<String>> named = new TreeMap<>();
        for (Mark.Simple mark : Mark.simple(drawing.marks())) {
            if (mark instanceof Mark.Boxes some
                    && mark.style() instanceof Paint paint
                    && Role.OF_VALUES.contains(paint.role())) {
                Box bar = some.boxes().getFirst();
                List<String> keys = halves.get((int) (halves.size() * bar.x() / drawing.width()))
                        .keys();
                Set<String> own = named.computeIfAbsent(paint.role(), _ -> new TreeSet<>());
                drawing.texts().stream()
                        .filter(text -> text.box().overlaps(bar)
                                && bar.x() <= text.box().x()
                                && text.box().right() <= bar.right())
                        .forEach(text -> own.addAll(keys(text.words(), text.box(), bar, keys)));
            }
        }
        return named;
    }

    private static List<String> keys(String words, Box text, Box bar, List<String> keys) {
        double below = (bar.y() + bar.height() / 2) - (text.y() + text.height() / 2);
        if (keys.size() > 1 && Math.abs(below) > bar.height() / 4) {
            boolean onStripe = Math.abs(below) < bar.height();
            return Collections.nCopies(onStripe ? 1 : 0, keys.get(below > 0 ? 1 : 0));
        }
        return keys.stream()
                .filter(key -> Stream.of(words.replace("+ ", "").split(", "))
                        .anyMatch(part ->
                                part.startsWith(key + "=") && !part.matches(".* (in log|gone)")))
                .toList();
    }
}
