package dev.anachron.check.lost;

import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.Violation.LostWrite;
import dev.anachron.check.WrongAnswers;
import dev.anachron.history.Operation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the violation that the story of a count of losses tells. */
public final class LossExample {
    private LossExample() {}

    /**
     * Prefers a write that is lost for good: the first lacked one, or another of its object.
     * Otherwise the last read was only stale, and is the example.
     */
    public static Violation of(Stream<LostWrite> lacked, Dossier run) {
        return lacked.findFirst()
                .map(write -> Losses.forGood(run)
                        .filter(loss -> loss.write()
                                .command()
                                .key()
                                .equals(write.write().command().key()))
                        .min(Comparator.comparing(loss -> !loss.write().equals(write.write())))
                        .<Violation>map(loss -> loss)
                        .orElseGet(() ->
                                besideOtherReplicas(Objects.requireNonNull(write.read()), run)))
                .orElse(Violation.Plain.NONE);
    }

    private static Violation besideOtherReplicas(Operation read, Dossier run) {
        Map<String, Operation> latest = new TreeMap<>();
        run.history()
                .reads()
                .filter(operation ->
                        operation.command().key().equals(read.command().key())
                                && !Objects.equals(operation.servedBy(), read.servedBy()))
                .forEach(operation -> latest.put(String.valueOf(operation.servedBy()), operation));
        Violation.WrongAnswer stale = WrongAnswers.of(read, List.of(read), run.part(read));
        return Violation.WrongAnswer.alone(
                read,
                stale.missed(),
                stale.sinceNanos(),
                stale.item(),
                List.copyOf(latest.values()));
    }
}
