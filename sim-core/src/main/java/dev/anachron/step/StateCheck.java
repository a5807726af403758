package dev.anachron.step;

import dev.anachron.base.CommandWords;
import dev.anachron.base.Described;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that replicas at one log position have the same state, and that no request is executed
 * twice. If nodes do not show their states, it compares whether each change took effect.
 */
final class StateCheck implements StepCheck {
    private final ConsensusGroup group;
    private final Map<Long, Noted> applied = new LinkedHashMap<>();
    private final Map<Described, Noted> executed = new LinkedHashMap<>();
    private final Map<Long, Reached> states = new LinkedHashMap<>();

    /** The last fact of the present handler that changed the state. */
    private @Nullable Noted change;

    private record Reached(Noted noted, Version entry, long fingerprint) {}

    StateCheck(ConsensusGroup group) {
        this.group = group;
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        if (noted.fact() instanceof Fact.Apply apply) {
            change = noted;
            if (apply.command() != null && !apply.command().readsOnly()) {
                checkEffect(noted, apply);
                checkRepetition(noted, apply);
            }
        } else if (noted.fact() instanceof Fact.Snapshot snapshot && snapshot.installed()) {
            change = noted;
        }
    }

    private void checkRepetition(Noted noted, Fact.Apply apply) {
        if (!apply.effective() || !group.checks(StepRule.EXECUTED_ONCE)) {
            return;
        }
        Noted first = executed.putIfAbsent(apply.content(), noted);
        if (first != null
                && first.fact() instanceof Fact.Apply other
                && other.entry().position() < apply.entry().position()) {
            group.report(
                    StepRule.EXECUTED_ONCE,
                    noted.node() + " executed " + CommandWords.named(apply.content())
                            + " again as the entry " + apply.entry() + ", after the entry "
                            + other.entry(),
                    first,
                    noted);
        }
    }

    private void checkEffect(Noted noted, Fact.Apply apply) {
        Noted first = applied.putIfAbsent(apply.entry().position(), noted);
        if (first != null
                && first.fact() instanceof Fact.Apply other
                && other.entry().equals(apply.entry())
                && group.checks(StepRule.ONE_STATE_PER_POSITION)
                && other.effective() != apply.effective()) {
            group.report(
                    StepRule.ONE_STATE_PER_POSITION,
                    "the entry " + apply.entry() + " " + CommandWords.named(apply.content())
                            + " had "
                            + (apply.effective() ? "an" : "no") + " effect on " + noted.node()
                            + ", unlike on " + first.node() + " at "
                            + SimTime.moment(first.atNanos()),
                    first,
                    noted);
        }
    }

    @Override
    public void ended(NodeSteps node) {
        Noted noted = change;
        change = null;
        Version entry = node.log.applied();
        Described state = noted == null || entry.position() == 0 ? null : node.state.stateMachine();
        if (noted == null || state == null) {
            return;
        }
        Reached reached = new Reached(noted, entry, Fingerprint.of(state));
        Reached first = states.putIfAbsent(entry.position(), reached);
        if (first != null
                && first.entry().equals(entry)
                && group.checks(StepRule.ONE_STATE_PER_POSITION)
                && first.fingerprint() != reached.fingerprint()) {
            group.report(
                    StepRule.ONE_STATE_PER_POSITION,
                    node.id + " had another state after the entry " + entry + " than "
                            + first.noted().node() + " had after it at "
                            + SimTime.moment(first.noted().atNanos()),
                    first.noted(),
                    noted);
        }
    }
}
