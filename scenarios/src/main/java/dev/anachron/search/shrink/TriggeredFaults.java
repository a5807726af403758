package dev.anachron.search.shrink;

import dev.anachron.load.EditableScenario;
import dev.anachron.scenario.Setup.PlannedFault;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A step of shrinking: removes and simplifies faults that wait for events. Other seeds are tried, since a fault may only have changed random choices. */
record TriggeredFaults(Trying trying) {

    /** About how many runs are spent on removing one more fault. */
    private static final int RUNS = 240;

    private static final List<String> DETAILS =
            List.of("until", "until.after", "until.nth", "when.after", "when.nth", "at", "when");

    void reduce() {
        if (trying.setup().faults().stream().noneMatch(PlannedFault::isTriggered)) {
            return;
        }
        while (trying.first(withOneLess()) >= 0) {
            trying.fewestFaults();
        }
        for (int i = 1; i <= trying.smallest().frame().size("faults"); i++) {
            simplify("faults." + i);
        }
        trying.first(withoutClients());
    }

    /** Clients, too, may only have changed the course of chance. Once they have a script, its steps are removed instead. */
    private List<Candidate> withoutClients() {
        Candidate whole = trying.smallest();
        int seeds = whole.steps().isEmpty() && whole.frame().size("clients") > 0 ? RUNS : 0;
        return IntStream.rangeClosed(1, seeds)
                .mapToObj(seed -> whole.with(
                        frame -> frame.without("clients").withText("seed", Integer.toString(seed))))
                .toList();
    }

    private List<Candidate> withOneLess() {
        Candidate whole = trying.smallest();
        int faults = whole.frame().size("faults");
        List<Candidate> fewer = new ArrayList<>();
        for (int run = 0; faults > 1 && run < RUNS; run++) {
            String fault = "faults." + (faults - run % faults);
            String seed = Integer.toString(1 + run / faults);
            fewer.add(whole.with(frame -> frame.without(fault).withText("seed", seed)));
            EditableScenario sooner = sooner(whole.frame(), nth(whole.frame(), fault));
            if (!sooner.yaml().equals(whole.frame().yaml())) {
                fewer.add(whole.with(frame -> sooner.without(fault).withText("seed", seed)));
            }
        }
        return fewer;
    }

    /** A fault may only have caused the event for which the next one waits. Without it, later ones wait for one event less. */
    private static EditableScenario sooner(EditableScenario frame, int removed) {
        EditableScenario sooner = frame;
        for (int i = 1; i <= frame.size("faults"); i++) {
            int nth = nth(frame, "faults." + i);
            if (nth > removed) {
                sooner = sooner.withText("faults." + i + ".when.nth", Integer.toString(nth - 1));
            }
        }
        return sooner;
    }

    private static int nth(EditableScenario frame, String fault) {
        String written = frame.text(fault + ".when.nth");
        return written.matches("\\d{1,9}") ? Integer.parseInt(written) : 1;
    }

    private void simplify(String fault) {
        for (String detail : DETAILS) {
            if (trying.smallest().frame().at(fault + "." + detail) != null) {
                trying.take(trying.smallest().without(fault + "." + detail));
            }
        }
        for (String key : List.of(fault + ".when", fault + ".until")) {
            if (trying.smallest().frame().keys(key).equals(List.of("event"))) {
                trying.take(trying.smallest()
                        .with(frame -> frame.withText(key, frame.text(key + ".event"))));
            }
        }
    }
}
