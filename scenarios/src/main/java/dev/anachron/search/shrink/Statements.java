package dev.anachron.search.shrink;

import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.scenario.Setup.ScriptStep;

import java.util.ArrayList;
import java.util.List;

/** Leaves out those statements of a script's transactions that the violation does not need. */
final class Statements {
    private final Trying trying;

    /** A statement with its place: the number of its step, and its own number there. */
    private record Line(int step, int number) {}

    Statements(Trying trying) {
        this.trying = trying;
    }

    void leaveOut() {
        Candidate whole = trying.smallest();
        List<Line> all = new ArrayList<>();
        for (int step = 0; step < whole.steps().size(); step++) {
            for (int i = 0; i < of(whole.steps().get(step)).size(); i++) {
                all.add(new Line(step, i));
            }
        }
        if (!all.isEmpty()) {
            trying.fewest(all, kept -> whole.with(only(whole.steps(), kept)));
        }
    }

    private static List<Statement> of(ScriptStep step) {
        return step.command() instanceof Command.Transaction transaction
                ? transaction.statements()
                : List.of();
    }

    private static List<ScriptStep> only(List<ScriptStep> steps, List<Line> kept) {
        List<ScriptStep> fewer = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            ScriptStep step = steps.get(i);
            List<Statement> left = only(i, of(step), kept);
            if (!(step.command() instanceof Command.Transaction)) {
                fewer.add(step);
            } else if (!left.isEmpty()) {
                fewer.add(new ScriptStep(
                        step.atNanos(),
                        step.client(),
                        new Command.Transaction(left),
                        step.level(),
                        step.asks()));
            }
        }
        return fewer;
    }

    /** {@code write a=a-5} needs an earlier statement about a, so its first one stays, too. */
    private static List<Statement> only(int step, List<Statement> all, List<Line> kept) {
        List<Statement> left = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Statement statement = all.get(i);
            if (!kept.contains(new Line(step, i))) {
                continue;
            }
            if (statement instanceof Statement.Change
                    && left.stream().noneMatch(other -> other.about().equals(statement.about()))) {
                all.stream()
                        .filter(other -> other.about().equals(statement.about()))
                        .findFirst()
                        .ifPresent(left::add);
            }
            left.add(statement);
        }
        return left;
    }
}
