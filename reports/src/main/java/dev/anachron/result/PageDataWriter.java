package dev.anachron.result;

import dev.anachron.codec.json.Json;
import dev.anachron.page.PageView;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.scenario.Expectation.Written;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/**
 * Writes {@code report.json} as {@link ReportJson} reads it. It avoids Jackson's mapper, which
 * fails beside the annotations of a project's own Jackson 2.
 */
final class PageDataWriter {
    /** Types with thousands of objects, written as arrays of values without keys. */
    static final Set<Class<?>> ROWS = Set.of(
            Figure.Band.class,
            Figure.Guide.class,
            Series.Vertex.class,
            Series.Point.class,
            Series.Span.class,
            Series.Card.class,
            Series.Link.class,
            Position.class,
            Segment.class,
            Box.class);

    private final JsonGenerator json;
    private final Map<Class<?>, List<Method>> accessors = new HashMap<>();

    private PageDataWriter(JsonGenerator json) {
        this.json = json;
    }

    /**
     * The data of a page.
     *
     * @param request the data with which the page runs the scenario itself, as JSON; empty if it
     *     cannot
     */
    static Content content(PageView page, String request) {
        Map<String, Object> file = new LinkedHashMap<>();
        file.put(ReportJson.FORMAT_KEY, ReportJson.FORMAT);
        if (!request.isEmpty()) {
            file.put(ReportJson.REQUEST_KEY, request);
        }
        file.put(ReportJson.PAGE_KEY, page);
        return line(file);
    }

    static Content line(Object value) {
        return out -> Json.write(out, json -> {
            new PageDataWriter(json).write(value);
            json.writeRaw('\n');
        });
    }

    private void write(Object value) {
        switch (value) {
            case Double number -> json.writeNumber(number);
            case Integer _, Long _ -> json.writeNumber(((Number) value).longValue());
            case Boolean truth -> json.writeBoolean(truth);
            case String _, Enum<?> _ -> json.writeString(value.toString());
            case Written expectation -> json.writeString(expectation.text());
            case Collection<?> items -> {
                json.writeStartArray();
                items.forEach(this::write);
                json.writeEndArray();
            }
            case Map<?, ?> entries -> {
                json.writeStartObject();
                entries.forEach((key, entry) -> {
                    json.writeName(key.toString());
                    write(entry);
                });
                json.writeEndObject();
            }
            default -> record((Record) value);
        }
    }

    private void record(Record record) {
        List<Method> components =
                accessors.computeIfAbsent(record.getClass(), PageDataWriter::accessors);
        if (ROWS.contains(record.getClass())) {
            json.writeStartArray();
            components.forEach(accessor -> write(value(record, accessor)));
            json.writeEndArray();
            return;
        }
        json.writeStartObject();
        if (record instanceof Axis
                || record instanceof Series
                || record instanceof Mark
                || record instanceof Style) {
            json.writeStringProperty(ReportJson.KIND_KEY, record.getClass().getSimpleName());
        }
        for (Method accessor : components) {
            Object component = value(record, accessor);
            json.writeName(
                    component instanceof Written ? ReportJson.EXPECTATION_KEY : accessor.getName());
            write(component);
        }
        json.writeEndObject();
    }

    private static Object value(Record record, Method accessor) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(accessor.toString(), e);
        }
    }

    private static List<Method> accessors(Class<?> type) {
        List<Method> methods = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getAccessor)
                .toList();
        methods.forEach(method -> method.setAccessible(true));
        return methods;
    }
}
