package dev.anachron.check.observed;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.observed.ObservedLosses.Missing;
import dev.anachron.history.Operation;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.Span;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells what the reads of a run say if they prove no loss: they suggest one, or rule it out. */
public final class UnprovenLosses {
    private final Dossier run;

    public UnprovenLosses(Dossier run) {
        this.run = run;
    }

    /**
     * A write that reads never showed again after a crash of its node or for a long time, although
     * its loss is not proven.
     */
    public Optional<Missing> suspected() {
        for (ObservedObject object : ObservedObject.of(run)) {
            ObservedRead last = object.lastRead();
            Operation write = last == null ? null : last.first();
            if (last != null
                    && write != null
                    && (last.staleNanos() >= SettlingTimes.OF_NODE_NANOS
                            || SettlingTimes.of(run).crashedBetween(write, last.read()))) {
                return Optional.of(new Missing(write, last.read()));
            }
        }
        return Optional.empty();
    }

    /** Whether reads show that nothing is lost. */
    public boolean areRuledOut() {
        List<ObservedObject> changed = ObservedObject.of(run).stream()
                .filter(object -> object.acknowledged().findAny().isPresent())
                .toList();
        return run.clientsOnly()
                ? changed.stream()
                        .anyMatch(object -> !(object.type() instanceof ObservedRegister)
                                && object.firstFinalRead(run.history())
                                        < object.reads().size())
                : changed.stream().allMatch(this::isConfirmed)
                        && changed.stream().anyMatch(UnprovenLosses::wasTested);
    }

    /**
     * Whether the last read lacks nothing and follows the last crash, and no change can have hidden
     * a loss.
     */
    private boolean isConfirmed(ObservedObject object) {
        ObservedRead last = object.lastRead();
        return last != null
                && last.missed() == 0
                && last.read().invokedNanos() > SettlingTimes.of(run).lastCrashNanos()
                && !mayHideLoss(object);
    }

    /**
     * Once something has gone wrong, a change that overwrites or removes can hide a loss, and so
     * can an addition without an answer.
     */
    private boolean mayHideLoss(ObservedObject object) {
        Aftermath aftermath = run.trace().aftermath();
        long troubleNanos = Stream.of(
                        run.timeline().faults().stream()
                                .filter(span -> aftermath.hadEffect(span.began().fault()))
                                .map(Span::fromNanos),
                        run.timeline().stops().stream()
                                .filter(span -> aftermath.hadEffect(span.began().fault()))
                                .map(Span::fromNanos),
                        object.reads().stream()
                                .filter(read -> read.missed() > 0)
                                .map(read -> read.read().invokedNanos()))
                .flatMap(times -> times)
                .min(Long::compare)
                .orElse(SimTime.NEVER);
        return object.accesses().changes().size() > 1
                && object.accesses().changes().stream()
                        .filter(change -> change.latestEffectNanos() > troubleNanos)
                        .anyMatch(change -> Effect.of(change) != null
                                || change.command() instanceof Command.Remove
                                || (change.command() instanceof Command.Add && !change.ok()));
    }

    /** Whether a read followed a write. */
    private static boolean wasTested(ObservedObject object) {
        Operation last = object.reads().getLast().read();
        return object.acknowledged().anyMatch(operation -> operation.precedes(last));
    }
}
