package dev.anachron.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.page.PageView;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The records below {@link PageView} are a stored format, although most do not look like one. */
class ReportLayoutTest {
    @Test
    void aChangedLayoutHasANewFormat() {
        SortedSet<String> layout = new TreeSet<>();
        collect(PageView.class, layout);

        assertThat(ReportJson.FORMAT + ": " + String.join(" ", layout).hashCode())
                .as(
                        "A stored key or constant has changed. Raise the format, and migrate older ones.")
                .isEqualTo("9: -2096925435");
    }

    private static void collect(Type type, SortedSet<String> layout) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(one -> collect(one, layout));
        } else if (type instanceof Class<?> own && own.isEnum()) {
            Stream.of(own.getEnumConstants())
                    .forEach(one -> layout.add(own.getSimpleName() + "." + ((Enum<?>) one).name()));
        } else if (type instanceof Class<?> own && own.isSealed()) {
            Stream.of(own.getPermittedSubclasses()).forEach(one -> collect(one, layout));
        } else if (type instanceof Class<?> own && own.isRecord()) {
            for (RecordComponent part : own.getRecordComponents()) {
                if (layout.add(own.getSimpleName() + "." + part.getName() + ":"
                        + part.getType().getSimpleName())) {
                    collect(part.getGenericType(), layout);
                }
            }
        }
    }
}
