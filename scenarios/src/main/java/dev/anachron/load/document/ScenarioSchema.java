package dev.anachron.load.document;

import dev.anachron.check.Measure;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.ExpectReader;
import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.section.LatencyReader;
import dev.anachron.load.section.PublishedReader;
import dev.anachron.load.section.SettingsReader;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemIsolation;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.JsonSchema;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.spi.Protocol;
import dev.anachron.text.SourcePosition;
import dev.anachron.workload.WorkloadKind;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The JSON Schema of scenarios, made from the keys of the readers and the settings in the
 * catalogues.
 */
public final class ScenarioSchema {
    private static final String PROTOCOL = "protocol";

    private final Catalogues catalogues;

    ScenarioSchema(Catalogues catalogues) {
        this.catalogues = catalogues;
    }

    /** The schema with the protocols that are known now. */
    public static String text() {
        return new ScenarioSchema(Catalogues.standard()).schema().line() + '\n';
    }

    private JsonObject schema() {
        JsonObject schema = JsonSchema.document("Anachron scenario", ScenarioReader.DECLARED);
        JsonObject definitions = schema.putObject(JsonSchema.DEFINITIONS);
        for (Defined name : Defined.values()) {
            definitions.set(JsonSchema.name(name), definition(name));
        }
        return schema;
    }

    private JsonObject definition(Defined name) {
        return switch (name) {
            case LATENCY ->
                JsonSchema.of(Syntax.either(Syntax.single(), Syntax.keys(LatencyReader.DECLARED)));
            case PROTOCOL ->
                JsonSchema.of(Syntax.oneOf(
                        catalogues.protocols().stream().map(Protocol::name).toList()));
            case SETTINGS -> settings();
            case WORKLOAD -> JsonSchema.of(workload(catalogues.workloads()));
            case FAULT -> JsonSchema.of(FaultsReader.syntax(catalogues.faults()));
            case EXPECT -> withMeasures(promises());
            case PUBLISHED ->
                withMeasures(List.of(new Key(PublishedReader.SOURCE, "The paper and its figure.")));
            case VARIANT -> variant();
        };
    }

    /** Conditions for a map that has settings and names a protocol or a system. */
    private JsonObject settings() {
        JsonObject schema = new JsonObject();
        JsonArray cases = schema.putArray("allOf");
        for (Protocol protocol : catalogues.protocols()) {
            cases.add(settingsIf(PROTOCOL, protocol.name(), settingsOf(protocol.name())));
        }
        for (String system : SystemProfile.NAMES) {
            SystemProfile profile = SystemProfile.named(system, new SourcePosition(system, 1, 1));
            cases.add(settingsIf(SystemInPlace.KEY, system, settingsOf(profile)));
        }
        return schema;
    }

    private static JsonObject settingsIf(String key, String name, List<Key> settings) {
        JsonObject rule = new JsonObject();
        JsonObject condition = rule.putObject("if");
        condition.putObject("properties").putObject(key).put("const", name);
        condition.putArray("required").add(key);
        rule.putObject("then")
                .putObject("properties")
                .set("settings", JsonSchema.of(Syntax.keys(settings)));
        return rule;
    }

    List<Key> settingsOf(String protocol) {
        return catalogues.protocols().stream()
                .filter(candidate -> candidate.name().equals(protocol))
                .flatMap(candidate -> SettingsReader.keys(candidate.settings()).stream())
                .toList();
    }

    /** A system has its own options, and the settings of every protocol that may represent it. */
    List<Key> settingsOf(SystemProfile profile) {
        List<Key> keys = new ArrayList<>();
        for (Entry option : profile.part("options").entries()) {
            keys.add(new Key(
                    option.key(),
                    Syntax.oneOf(Tree.keysOf(option.value())),
                    "A setting of " + profile.name() + " itself."));
        }
        keys.addAll(settingsOf(profile.protocol()));
        List<String> levels = Tree.keysOf(profile.part(SystemIsolation.KEY));
        if (!levels.isEmpty()) {
            keys.add(new Key(
                    SystemIsolation.KEY,
                    Syntax.suggesting(levels),
                    "An isolation level of " + profile.name() + ", for transactions."));
            keys.addAll(settingsOf("transactions"));
        }
        Map<String, Key> byName = new LinkedHashMap<>();
        keys.forEach(key -> byName.merge(key.name(), key, ScenarioSchema::both));
        return List.copyOf(byName.values());
    }

    private static Key both(Key first, Key second) {
        return first.value().equals(second.value())
                ? first
                : new Key(
                        first.name(),
                        Syntax.either(first.value(), second.value()),
                        first.meaning());
    }

    static Syntax workload(List<WorkloadKind> kinds) {
        List<Key> keys = kinds.stream()
                .map(kind -> new Key(
                        kind.name(),
                        Syntax.keys(SettingsReader.keys(kind.settings())),
                        kind.summary()))
                .toList();
        return Syntax.either(Syntax.oneOf(Key.names(keys)), Syntax.keys(keys));
    }

    List<Key> promises() {
        Syntax verdict = Syntax.oneOf(ExpectReader.VERDICTS.stream()
                .flatMap(word -> Stream.of(word, "sometimes " + word))
                .toList());
        return catalogues.checkers().stream()
                .map(checker -> new Key(checker.promise().key(), verdict, checker.definition()))
                .toList();
    }

    private JsonObject withMeasures(List<Key> others) {
        List<Key> measures = new ArrayList<>();
        for (Measure measure : catalogues.measures()) {
            measures.add(new Key(measure.key(), measure.summary()));
        }
        JsonObject schema = JsonSchema.of(Syntax.keys(others, measures));
        // The name of a measure may contain any duration or client: fresh-at.25ms,
        // latency.write.max@ben.
        JsonObject patterns = schema.putObject("patternProperties");
        patterns.putObject("^fresh-at\\.\\d|@");
        patterns.putObject("^latency\\.(read|write)\\.(answered|sent|offered)\\.|^ok-fraction");
        return schema;
    }

    /**
     * A variant replaces whole sections, or values by their paths. Of a path, the first two keys
     * are checked.
     */
    private static JsonObject variant() {
        JsonObject schema = new JsonObject();
        JsonObject whole = schema.putObject("properties");
        JsonObject paths = schema.putObject("patternProperties");
        whole.putObject("story").put("description", "A sentence on what is different.");
        for (Key section : ScenarioReader.SETUP) {
            whole.putObject(section.name()).put("$ref", "#/properties/" + section.name());
            String next = section.value() instanceof Syntax.Keys inner
                    ? "(" + String.join("|", Key.names(inner.keys())) + ")(\\.|$)"
                    : ".";
            paths.putObject("^" + section.name() + "\\." + next);
        }
        return JsonSchema.typed(schema, "object").put("additionalProperties", false);
    }
}
