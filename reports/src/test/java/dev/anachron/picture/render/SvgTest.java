package dev.anachron.picture.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.view.chart.staleness.SampleStaleness;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

class SvgTest {
    private static Element parsed(String svg) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)))
                .getDocumentElement();
    }

    @Test
    void everyChartIsWellFormedAndDescribed() throws Exception {
        for (Figure figure : Gallery.figures().values()) {
            Element svg = parsed(Svg.render(figure.drawing(), "a"));
            assertThat(svg.getAttribute("role")).isEqualTo("img");
            assertThat(svg.getElementsByTagName("title").item(0).getTextContent())
                    .isEqualTo(figure.title());
            assertThat(svg.getElementsByTagName("desc").item(0).getTextContent())
                    .isEqualTo(figure.alt());
        }
    }

    @Test
    void idsAreUniqueInThePageAndReferencesFindThem() {
        String svg = Svg.render(SampleStaleness.small().drawing(), "base-staleness");
        List<String> ids = Pattern.compile(" id=\"([^\"]*)\"")
                .matcher(svg)
                .results()
                .map(id -> id.group(1))
                .toList();
        assertThat(ids)
                .containsExactly(
                        "base-staleness-title", "base-staleness-desc", "base-staleness-plot");
        assertThat(Pattern.compile("url\\(#([^)]*)\\)")
                        .matcher(svg)
                        .results()
                        .map((MatchResult reference) -> reference.group(1)))
                .isNotEmpty()
                .isSubsetOf(ids);
    }

    @Test
    void wordsFromOutsideAreEscaped() throws Exception {
        Axis axis = new Axis.Numbers("<x>", "\"&\"", Scale.LINEAR, 0, 1);
        Figure figure = new Figure(
                new Figure.Heading("<script>", "a & b", "\"", "]]>"),
                axis,
                axis,
                List.of(),
                List.of(new Figure.Band(0, 1, "</svg>")),
                List.of());
        Element svg = parsed(Svg.render(figure.drawing(), "a"));
        assertThat(svg.getTextContent())
                .contains("<script>", "a & b", "<x> (\"&\")", "]]>", "</svg>");
    }

    @Test
    void wordsAndGridTakeThePagesColour() {
        String svg = Svg.render(SampleStaleness.small().drawing(), "a");
        assertThat(svg).contains("fill=\"currentColor\"").doesNotContain("#000", "black", "white");
    }

    @Test
    void coordinatesAreShort() {
        assertThat(SvgPath.number(12.345)).isEqualTo("12.3");
        assertThat(SvgPath.number(12.04)).isEqualTo("12");
        assertThat(SvgPath.number(-0.5)).isEqualTo("-0.5");
        assertThat(SvgPath.number(-0.01)).isEqualTo("0");
    }
}
