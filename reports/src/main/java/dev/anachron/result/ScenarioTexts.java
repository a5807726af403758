package dev.anachron.result;

import java.util.Map;

/**
 * The scenario as YAML that can be run again.
 *
 * @param whole the scenario with all variants that ran
 * @param variants each variant as a scenario of its own, by name
 */
public record ScenarioTexts(String whole, Map<String, String> variants) {

    /** The scenario of one variant. */
    public String variant(String name) {
        String text = variants.get(name);
        if (text == null) {
            throw new IllegalArgumentException("no scenario text for variant " + name);
        }
        return text;
    }
}
