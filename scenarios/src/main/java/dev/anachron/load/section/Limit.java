package dev.anachron.load.section;

import dev.anachron.load.yaml.Problems;
import dev.anachron.scenario.AimedSlide;
import dev.anachron.text.SourcePosition;

/** How many parts of a kind a scenario may have. */
public enum Limit {
    /** More nodes than in any real consensus group, and enough to show the effect of size. */
    NODES(1_000, "nodes"),
    /** Most workloads number their values by client, in two digits. */
    CLIENTS(99, "clients"),
    /** Groups are for the workloads that do not number their values by client. */
    GROUPED(
            100_000,
            "clients in groups (`count`), with the workload `register`, `counter` or `text`"),
    /** All variants are on one page. */
    VARIANTS(50, "variants"),
    /** Beside the page's charts there is no room for more. */
    KNOBS(6, "knobs"),
    /** A longer list is hard to choose from. */
    CHOICES(12, "choices of a knob"),
    SLIDES(AimedSlide.MOST, "slides"),
    /** With more names, moments or variants, a slide is not legible. */
    SLIDE_NAMES(AimedSlide.MOST_NAMES, "names in a slide's `arrows`"),
    SLIDE_MOMENTS(3, "moments in a slide's `state`"),
    SLIDE_VARIANTS(2, "variants on a slide"),
    /** More faults would hide what each fault does. */
    STRIKES(10_000, "faults from one `nemesis`"),
    /** A nemesis that does more at once leaves no part of the run without faults. */
    AT_ONCE(100, "faults from one `nemesis` at the same time");

    private final int most;
    private final String what;

    Limit(int most, String what) {
        this.most = most;
        this.what = what;
    }

    public int most() {
        return most;
    }

    /** Reports a count above the limit. */
    public void check(int count, SourcePosition place, Problems problems) {
        if (count > most) {
            problems.add(
                    place, count + " " + what.replace('`', '\'') + "; expected at most " + most);
        }
    }

    /** The parts, in the plural. */
    public String what() {
        return what;
    }
}
