package dev.anachron.teach.takeover;

import dev.anachron.load.course.AllowedSetting;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.spi.Setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A setting that the page offers as a menu, so that a reader can repeat the same attack with
 * another value.
 *
 * @param value the setting's present value; empty for a default that has no name
 * @param main whether it is shown at once, since the scenario or the exercise names it
 */
public record SettingChoice(
        String path, String value, List<String> values, String meaning, boolean main) {
    private static final int CLIENTS_AT_MOST = 4;
    private static final int NODES_AT_MOST = 9;

    /** The number of nodes, and all settings with few values. */
    public static List<SettingChoice> all(TakenOver scenario) {
        List<SettingChoice> all = new ArrayList<>();
        if (scenario.at("cluster.nodes") instanceof Tree.Scalar count) {
            all.add(new SettingChoice(
                    "cluster.nodes",
                    Tree.textOf(count),
                    numbers(NODES_AT_MOST),
                    "The number of nodes.",
                    true));
        }
        AllowedSetting.byPath(scenario.setup()).forEach((path, setting) -> {
            List<String> values = switch (setting.kind()) {
                case CHOICE -> setting.choices();
                case FLAG -> List.of("false", "true");
                case NUMBER, NODES ->
                    scenario.at(path) == null
                            ? List.of()
                            : numbers(scenario.setup().cluster().nodes().size());
                default -> List.of();
            };
            // A system's profile has defaults of its own, and a group's members have no path.
            boolean known = path.startsWith("cluster.")
                    ? scenario.at("cluster.system") == null || scenario.at(path) != null
                    : scenario.setup().clients().size() <= CLIENTS_AT_MOST
                            && scenario.at(path.substring(0, path.lastIndexOf('.'))) != null;
            if (known && values.size() > 1) {
                all.add(of(scenario, path, setting, values, scenario.at(path) != null));
            }
        });
        return all;
    }

    /** The settings that an exercise offers. */
    public static List<SettingChoice> of(TakenOver scenario, Challenge challenge) {
        Map<String, Setting> known = AllowedSetting.byPath(scenario.setup());
        return challenge.settings().entrySet().stream()
                .map(entry -> of(
                        scenario,
                        entry.getKey(),
                        known.getOrDefault(entry.getKey(), Setting.word("", "")),
                        entry.getValue(),
                        true))
                .toList();
    }

    private static SettingChoice of(
            TakenOver scenario, String path, Setting setting, List<String> values, boolean main) {
        Tree written = scenario.at(path);
        return new SettingChoice(
                path,
                written == null
                        ? DefaultTimeouts.text(
                                setting, scenario.setup().cluster().settings())
                        : TreeWriter.flow(written),
                values,
                setting.meaning(),
                main);
    }

    private static List<String> numbers(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList();
    }
}
