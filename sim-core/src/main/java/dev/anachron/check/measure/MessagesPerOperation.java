package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.subject.Family;
import dev.anachron.subject.Measuring;

/** The number of messages per answered operation, including heartbeats and elections. */
public final class MessagesPerOperation extends AbstractMeasure {
    public MessagesPerOperation() {
        super(
                "messages-per-operation",
                Family.NONE,
                MeasureWording.count(
                        "message(s) per operation", "an operation cost # message(s) on average"),
                "How many messages were sent, those of clients included, for each operation that succeeded.");
    }

    @Override
    public double measure(Dossier run) {
        Measuring measuring = run.load().measuring();
        long answered = run.history().operations().stream()
                .filter(operation ->
                        operation.ok() && measuring.window().contains(operation.returnedNanos()))
                .count();
        long sent = measuring.hasWindow()
                ? run.load().messages()
                : run.trace().events().sent();
        return answered == 0 ? Double.NaN : sent / (double) answered;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violation.Plain.MESSAGES;
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}
