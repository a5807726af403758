package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Saved;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the words of verdicts, reasons and remarks with the trace. Unlike claims, they have no
 * typed form.
 */
record SentenceAuditor(Judged judged, Audits audits) {
    private static final Pattern TIMESTAMP = Pattern.compile("timestamp (\\d+\\.(\\d+)) s");
    private static final Pattern RAW_TIMESTAMP = Pattern.compile("\\d{5}@\\d");

    void audit() {
        new ReplyAuditor(judged, audits).audit();
        new SumAuditor(judged, audits).audit();
        Stream.concat(
                        judged.findings().stream().map(one -> one.verdict().reason()),
                        trace().reasons().stream().map(Reason::why))
                .distinct()
                .forEach(this::timestamps);
        storage();
        idleFaults();
        Narrator narrator = new Narrator(judged.dossier());
        for (Claim claim : new Stories(judged)
                .explained().stream()
                        .flatMap(finding -> new Stories(judged).claims(finding).stream())
                        .toList()) {
            if (claim instanceof OutageClaim.Outage outage) {
                asked(outage, narrator.sentence(claim).text());
            }
        }
    }

    private Trace trace() {
        return judged.run().trace();
    }

    /** All stores read their clocks in microseconds. */
    private void timestamps(String sentence) {
        if (RAW_TIMESTAMP.matcher(sentence).find()) {
            audits.expect(
                    "raw version",
                    sentence,
                    trace().aftermath().wallClockReaders().isEmpty());
        }
        Matcher told = TIMESTAMP.matcher(sentence);
        while (told.find()) {
            double seconds = Double.parseDouble(told.group(1));
            double rounding = Math.pow(10, -told.group(2).length()) * 0.501;
            audits.expect(
                    "timestamp",
                    sentence,
                    trace().of(Noted.class)
                            .anyMatch(noted -> noted.fact() instanceof Fact.Written written
                                    && Math.abs(written.version().position() / 1e6 - seconds)
                                            <= rounding));
        }
    }

    /** A leader waits for storage only if the handler that appends an entry also saves it. */
    private void storage() {
        if (!judged.variant().setup().cluster().protocol().name().equals("raft")) {
            return;
        }
        Set<Integer> saving = trace().of(Saved.class).map(Saved::cause).collect(Collectors.toSet());
        Set<Integer> appending = trace().of(Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.Append)
                .map(Noted::cause)
                .collect(Collectors.toSet());
        for (Reason wait : trace().reasons()) {
            if (!appending.contains(wait.cause())) {
                continue;
            }
            if (wait.why().contains("to store the entry")) {
                audits.expect("to store", wait.why(), saving.contains(wait.cause()));
            } else if (wait.why().contains("the entry in memory")) {
                audits.expect("in memory", wait.why(), !saving.contains(wait.cause()));
            }
        }
    }

    /**
     * A time without any running node is an outage, so the pause that completes it touched
     * something.
     */
    private void idleFaults() {
        List<NodeId> nodes = judged.variant().setup().cluster().nodes();
        Set<NodeId> paused = new TreeSet<>();
        boolean allPaused = false;
        for (ProcessChanged one : trace().of(ProcessChanged.class).toList()) {
            if (one.change() == ProcessChanged.Change.PAUSED) {
                paused.add(one.node());
            } else {
                paused.remove(one.node());
            }
            allPaused |= paused.containsAll(nodes);
        }
        if (allPaused) {
            String remarks = String.join("; ", new Vacuity(judged).reasons());
            audits.expect("all paused", remarks, !remarks.contains("no fault touched anything"));
        }
    }

    private void asked(OutageClaim.Outage outage, String sentence) {
        boolean asked = judged.run().history().operations().stream()
                .filter(one -> one.client().owner().equals(outage.client().owner()))
                .anyMatch(one -> Math.max(one.invokedNanos(), outage.fromNanos())
                        <= Math.min(one.returnedNanos(), outage.atNanos()));
        if (sentence.contains("asked nothing")) {
            audits.expect("asked nothing", sentence, !asked);
        } else {
            audits.expect(
                    outage.refused() ? "not served" : "waited",
                    sentence,
                    asked && !(outage.refused() && sentence.contains("no answer")));
        }
    }
}
