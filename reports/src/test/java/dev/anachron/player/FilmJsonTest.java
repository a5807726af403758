package dev.anachron.player;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.page.PageView;
import dev.anachron.picture.view.chart.SampleRuns;
import dev.anachron.report.Judged;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class FilmJsonTest {
    private static final JsonMapper MAPPER = new JsonMapper();

    static Stream<Judged> runs() {
        return Stream.of(
                SampleRuns.busy(),
                SampleRuns.empty(),
                SampleRuns.wrongClocks(),
                SampleRuns.leases());
    }

    /** A part that a film gains and its writer does not know turns this red. */
    @ParameterizedTest
    @MethodSource("runs")
    void everyPartOfEveryRecordIsThereInItsOrder(Judged run) throws Exception {
        List<Film> films = new ArrayList<>();
        PageView.of(SampleRuns.report(run), film -> {
            films.add(film);
            return "";
        });
        assertThat(films).hasSize(1);
        assertThat(FilmJson.of(films.get(0))).isEqualTo(json(films.get(0)));
    }

    private static String json(Object part) throws ReflectiveOperationException {
        if (part instanceof Numbers column) {
            return list(column.size(), row -> Long.toString(column.get(row)));
        }
        if (part instanceof List<?> items) {
            List<String> texts = new ArrayList<>();
            for (Object item : items) {
                texts.add(json(item));
            }
            return list(texts.size(), texts::get);
        }
        if (!(part instanceof Record)) {
            return MAPPER.writeValueAsString(part);
        }
        List<String> parts = new ArrayList<>();
        for (RecordComponent component : part.getClass().getRecordComponents()) {
            parts.add("\"" + component.getName() + "\":"
                    + json(component.getAccessor().invoke(part)));
        }
        return "{" + String.join(",", parts) + "}";
    }

    private static String list(int size, IntFunction<String> items) {
        return IntStream.range(0, size).mapToObj(items).collect(Collectors.joining(",", "[", "]"));
    }
}
