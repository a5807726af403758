package dev.anachron.result;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantRow;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Style;
import dev.anachron.scenario.Expectation.Written;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads {@code report.json}: the data of a page with its charts, so that the page and
 * the pictures can be rendered again without a run. It is an internal format, without a promise to
 * other programs.
 */
public final class ReportJson {
    /**
     * The version of the format. Every change increases it, and needs a step in
     * {@link ReportMigration}.
     */
    static final int FORMAT = 9;

    static final String FORMAT_KEY = "format";
    static final String REQUEST_KEY = "request";
    static final String PAGE_KEY = "page";
    static final String KIND_KEY = "kind";
    static final String EXPECTATION_KEY = "text";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addMixIn(VariantRow.Expected.class, ExpectedKeys.class)
            .addMixIn(Written.class, Line.class)
            .addMixIn(Axis.class, Kind.class)
            .addMixIn(Series.class, Kind.class)
            .addMixIn(Mark.class, Kind.class)
            .addMixIn(Style.class, Kind.class)
            .addMixIns(PageDataWriter.ROWS.stream()
                    .collect(Collectors.toMap(type -> type, type -> Row.class)))
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.FAIL))
            .changeDefaultVisibility(all -> all.withIsGetterVisibility(Visibility.NONE))
            .enable(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    /** A type of a closed set, written with its name. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = KIND_KEY)
    private interface Kind {}

    /** An array of values without keys. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    private interface Row {}

    private interface ExpectedKeys {
        @JsonProperty(EXPECTATION_KEY)
        Written written();
    }

    /** An expectation, written as its line in the scenario. */
    private interface Line {
        @JsonValue
        String text();

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Written read(String line) {
            return Written.read(line);
        }
    }

    private ReportJson() {}

    /** A page and its request, which is empty if the page cannot run its scenario. */
    public record Stored(PageView page, String request) {}

    /** Reads the page of a result. */
    public static PageView read(StoredResult result) throws DamagedResultException {
        return stored(result).page();
    }

    /** Reads the page of a result with its request. */
    public static Stored stored(StoredResult result) throws DamagedResultException {
        Path file = result.folder().resolve(ResultFiles.PAGE_DATA);
        if (!Files.isRegularFile(file)) {
            throw new DamagedResultException(file + ": there is no such file; expected the page's"
                    + " data, which a run without --no-report writes");
        }
        try (InputStream in = Files.newInputStream(file);
                JsonParser json = MAPPER.createParser(in)) {
            Stored stored = read(json, file);
            PageView page = stored.page();
            if (!MarkupValidator.page(page)) {
                throw new DamagedResultException(
                        file + ": holds drawings that no Anachron made; run the scenario again to"
                                + " have it anew");
            }
            if (!belongs(page, result)) {
                throw new DamagedResultException(file + ": is of another run than result.json");
            }
            return stored;
        } catch (JacksonException e) {
            throw new DamagedResultException(file + place(e.getLocation())
                    + ": is damaged, or another Anachron wrote it; run the scenario again to write"
                    + " it again");
        } catch (IOException e) {
            throw new DamagedResultException(file + ": cannot be read: " + ResultFolder.reason(e));
        }
    }

    private static boolean belongs(PageView page, StoredResult result) {
        List<String> hashes = page.variants().stream()
                .map(variant -> variant.row().name() + " " + variant.hash())
                .toList();
        return result.variants().stream()
                .map(variant -> variant.name() + " " + variant.traceHash())
                .toList()
                .equals(hashes);
    }

    private static Stored read(JsonParser json, Path file) throws DamagedResultException {
        boolean begins = json.nextToken() == JsonToken.START_OBJECT
                && FORMAT_KEY.equals(json.nextName())
                && json.nextToken() == JsonToken.VALUE_NUMBER_INT;
        int format = begins ? json.getIntValue() : 0;
        boolean known = ReportMigration.OLDEST <= format && format <= FORMAT;
        String key = known ? json.nextName() : null;
        String request = "";
        if (REQUEST_KEY.equals(key)) {
            request = String.valueOf(json.nextStringValue());
            key = json.nextName();
        }
        if (!PAGE_KEY.equals(key)) {
            throw new DamagedResultException(
                    file + ": is not of format " + ReportMigration.OLDEST + " to " + FORMAT
                            + ", which this Anachron renders; run the scenario again to write it again");
        }
        json.nextToken();
        PageView page =
                format == FORMAT ? json.readValueAs(PageView.class) : migrated(json, format);
        if (page == null) {
            throw new DamagedResultException(file + ": holds no page");
        }
        if (json.nextToken() != JsonToken.END_OBJECT || json.nextToken() != null) {
            throw new DamagedResultException(file + ": is damaged: something follows the page");
        }
        return new Stored(page, request);
    }

    private static @Nullable PageView migrated(JsonParser json, int format) {
        JsonNode tree = json.readValueAsTree();
        if (!(tree instanceof ObjectNode page)) {
            return null;
        }
        ReportMigration.apply(page, format);
        return MAPPER.treeToValue(page, PageView.class);
    }

    private static String place(@Nullable TokenStreamLocation at) {
        return at == null || at.getLineNr() < 1
                ? ""
                : ":" + at.getLineNr() + ":" + at.getColumnNr();
    }
}
