package dev.anachron.pictures;

import dev.anachron.page.MessageSlides;
import dev.anachron.picture.model.Text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Headings are for people: a bold one is one whole line, without the words of a scenario's file.
 */
final class HeadingChecks {
    private static final double HEADING_SIZE = 19;

    /**
     * A path, two words of the program, and the settings of a client such as "c: routing sticky".
     */
    private static final Pattern RAW = Pattern.compile(
            "\\b(cluster|clients|network|faults|script|settings)\\.\\w|\\b(default|variant)\\b"
                    + "|: (consistency|routing|guarantee|sees|workload) ");

    /** An empty list, a setting that is left out, and a name that its setting repeats. */
    private static final Pattern BADLY_SAID =
            Pattern.compile("\\bbugs(\\)|,| ·|$)|(clock|:) default\\b|^‘(.+)’: [\\w-]+: \\3$");

    private HeadingChecks() {}

    static List<String> check(Picture picture) {
        List<String> wrong = new ArrayList<>();
        for (Text text : picture.slide().drawing().texts()) {
            if ((text.lettering().bold() ? RAW : BADLY_SAID)
                    .matcher(text.words())
                    .find()) {
                wrong.add("it says " + text.words());
            }
        }
        boolean pair =
                picture.diagrams().size() == 2 || picture.name().equals(MessageSlides.SIDE_BY_SIDE);
        List<String> headings = headings(picture);
        if (pair
                && !picture.step()
                && (headings.size() != 2 || headings.stream().anyMatch(one -> one.endsWith("…")))) {
            wrong.add("its halves are headed " + headings);
        }
        return wrong;
    }

    /** The bold lines above the halves of a pair. */
    static List<String> headings(Picture picture) {
        return picture.drawing().texts().stream()
                .filter(text -> text.lettering().bold() && text.lettering().size() == HEADING_SIZE)
                .map(Text::words)
                .toList();
    }
}
