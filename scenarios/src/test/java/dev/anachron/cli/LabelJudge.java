package dev.anachron.cli;

import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;

import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.font.FontRenderContext;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds texts that overlap, are cut or found no place in the pictures of a page. It reads their
 * SVG, and measures with a real font.
 */
final class LabelJudge {
    private static final Pattern VIEW_BOX = Pattern.compile("viewBox=\"0 0 ([\\d.]+) ([\\d.]+)\"");
    private static final Pattern GROUP_OR_TEXT = Pattern.compile(
            "<g font-size=\"([\\d.]+)\"|<text([^>]*)>([^<]*)(?:<tspan([^>]*)>([^<]*))?");

    private static final Font REGULAR = font("DejaVuSans.ttf");
    private static final Font BOLD = font("DejaVuSans-Bold.ttf");
    private static final FontRenderContext EXACT = new FontRenderContext(null, true, true);

    /** The classes of the style sheet that set a font. */
    private static final Map<String, Font> CLASSES = Map.of(
            "m", REGULAR.deriveFont(13f),
            "small", REGULAR.deriveFont(13f),
            "b", BOLD.deriveFont(13f),
            "big", BOLD.deriveFont(15f),
            "tick", REGULAR.deriveFont(12f),
            "lane-name", BOLD.deriveFont(13f),
            "fault-label", BOLD.deriveFont(12f),
            "reign-label", BOLD.deriveFont(11.5f),
            "value", REGULAR.deriveFont(11f),
            "call", BOLD.deriveFont(13f));

    private record Text(String words, Rectangle2D box) {}

    private LabelJudge() {}

    static List<String> problems(PageView page) {
        List<String> problems = new ArrayList<>();
        String name = page.imprint().scenario();
        page.pictures()
                .forEach(chart ->
                        problems.addAll(problems(name + " " + chart.name(), chart.svg(""))));
        for (VariantView variant : page.variants()) {
            String place = name + " " + variant.row().name() + " ";
            variant.charts()
                    .forEach(chart ->
                            problems.addAll(problems(place + chart.name(), chart.svg(""))));
            problems.addAll(problems(place + "wide", variant.glance().wide()));
            problems.addAll(problems(place + "narrow", variant.glance().narrow()));
            problems.addAll(problems(place + "overview", variant.timeline().overview()));
            problems.addAll(problems(place + "close-up", variant.timeline().closeUp()));
        }
        return problems;
    }

    static List<String> problems(String picture, String svg) {
        Matcher size = VIEW_BOX.matcher(svg);
        if (!size.find()) {
            return List.of();
        }
        Rectangle2D frame = new Rectangle2D.Double(
                -1,
                -1,
                Double.parseDouble(size.group(1)) + 2,
                Double.parseDouble(size.group(2)) + 2);
        List<Text> texts = texts(svg);
        List<String> problems = new ArrayList<>();
        attribute(svg.substring(0, svg.indexOf('>')), "data-omitted")
                .ifPresent(words -> problems.add(picture + ": omitted: " + plain(words)));
        for (int i = 0; i < texts.size(); i++) {
            Text text = texts.get(i);
            if (!frame.contains(text.box()) || text.words().endsWith("…")) {
                problems.add(picture + ": cut: " + text.words());
            }
            for (Text other : texts.subList(0, i)) {
                if (other.box().intersects(text.box())) {
                    problems.add(picture + ": overlap: " + other.words() + " / " + text.words());
                }
            }
        }
        return Collections.unmodifiableList(problems);
    }

    private static List<Text> texts(String svg) {
        List<Text> texts = new ArrayList<>();
        String inherited = "13";
        for (Matcher found = GROUP_OR_TEXT.matcher(svg); found.find(); ) {
            if (found.group(1) != null) {
                inherited = found.group(1);
            } else if (!found.group(3).isBlank()) {
                texts.add(text(found, inherited));
            }
        }
        return texts;
    }

    private static Text text(Matcher found, String inheritedSize) {
        String attributes = found.group(2);
        Font font = font(attributes, inheritedSize);
        String words = plain(found.group(3));
        double width = font.getStringBounds(words, EXACT).getWidth();
        if (found.group(4) != null) {
            String rest = plain(found.group(5));
            width += number(found.group(4), "dx")
                    + font(found.group(4), inheritedSize)
                            .getStringBounds(rest, EXACT)
                            .getWidth();
            words += " " + rest;
        }
        String anchor = attribute(attributes, "text-anchor").orElse("start");
        double before = anchor.equals("start") ? 0 : anchor.equals("middle") ? width / 2 : width;
        double size = font.getSize2D();
        // From the top of capitals to just below the base line.
        return new Text(
                words,
                new Rectangle2D.Double(
                        number(attributes, "x") - before,
                        number(attributes, "y") - 0.73 * size,
                        width,
                        0.85 * size));
    }

    private static Font font(String attributes, String inheritedSize) {
        return Arrays.stream(attribute(attributes, "class").orElse("").split(" ", -1))
                .map(CLASSES::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> (attribute(attributes, "font-weight").isPresent() ? BOLD : REGULAR)
                        .deriveFont(Float.parseFloat(
                                attribute(attributes, "font-size").orElse(inheritedSize))));
    }

    private static double number(String attributes, String name) {
        return Double.parseDouble(attribute(attributes, name).orElseThrow());
    }

    private static Optional<String> attribute(String attributes, String name) {
        int at = attributes.indexOf(" " + name + "=\"");
        int from = at + name.length() + 3;
        return at < 0
                ? Optional.empty()
                : Optional.of(attributes.substring(from, attributes.indexOf('"', from)));
    }

    private static String plain(String escaped) {
        return escaped.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&amp;", "&");
    }

    private static Font font(String file) {
        try (InputStream in =
                PageView.class.getResourceAsStream("/dev/anachron/picture/render/font/" + file)) {
            return Font.createFont(Font.TRUETYPE_FONT, Objects.requireNonNull(in));
        } catch (IOException | FontFormatException e) {
            throw new IllegalStateException(e);
        }
    }
}
