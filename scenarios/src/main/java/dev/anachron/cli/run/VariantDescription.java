package dev.anachron.cli.run;

import dev.anachron.base.ControlCharacters;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.SetUpLine;
import dev.anachron.scenario.Scenario.Variant;

/** What the terminal says that a variant is: its story, or else its changes. */
final class VariantDescription {
    private VariantDescription() {}

    static String of(Judged judged, Report report) {
        Variant variant = judged.variant();
        String story = variant.story().strip().replace('\n', ' ');
        if (story.isEmpty()) {
            return variant.changes().isEmpty()
                    ? "the scenario itself"
                    : String.join("; ", variant.changes());
        }
        // A story tells of one change, so a reader would blame that for the effects of the others.
        SetUpLine difference = SetUpLine.difference(judged, report.variants().get(0));
        return difference.values().size() > 1
                ? story + " (" + ControlCharacters.escaped(difference.text()) + ")"
                : story;
    }
}
