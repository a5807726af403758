package dev.anachron.audit;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.text.Narrator;
import dev.anachron.history.Operation;
import dev.anachron.spi.Timer;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A story tells a wait at its full length, and by where its time went. The rules compare the
 * sentences with the times in the trace, and use no critical path.
 */
record WaitAuditor(Dossier run, Audits audits) {
    /** The time of a message from its sending until its receiver began to handle it. */
    private record Passage(long linkNanos, long diskNanos, long otherNanos) {
        long waitNanos() {
            return diskNanos + otherNanos;
        }
    }

    void audit(List<Claim> story) {
        Narrator narrator = new Narrator(run);
        String whole = narrator.paragraph(story);
        for (Claim claim : story) {
            String sentence = narrator.sentence(claim).text();
            switch (claim) {
                case Path.Messages some -> placeOfTime(some, sentence);
                case OutageClaim.Outage outage -> {
                    fullLength(outage, whole);
                    competingProposals(outage, whole);
                }
                case OutageClaim.TimeSpent spent -> pausesOfProposer(spent, sentence);
                default -> {}
            }
        }
    }

    /** A claim may count only some of the messages of its time, so that many must fit its words. */
    private void placeOfTime(Path.Messages some, String sentence) {
        List<Passage> all = passages(some);
        if (sentence.contains(" way when ")) {
            long fitting = all.stream()
                    .filter(way -> way.linkNanos() >= Math.max(way.diskNanos(), way.otherNanos()))
                    .count();
            audits.expect("wait, link", sentence, fitting >= some.count());
        } else if (sentence.contains(" waited for the disk")) {
            long fitting = all.stream()
                    .filter(way -> way.diskNanos() >= way.linkNanos()
                            && 3 * way.diskNanos() >= way.waitNanos())
                    .count();
            audits.expect("wait, disk", sentence, fitting >= some.count());
        } else if (sentence.contains(" waited in the queue")) {
            long fitting = all.stream()
                    .filter(way -> way.waitNanos() >= way.linkNanos())
                    .count();
            audits.expect("wait, queue", sentence, fitting >= some.count());
        }
        if (some.count() == 1 && all.size() == 1 && sentence.contains(" waited ")) {
            Passage only = all.getFirst();
            audits.expect(
                    "wait, length of a message",
                    sentence,
                    sentence.contains(SimTime.length(only.linkNanos() + only.waitNanos())));
        }
    }

    /** Only handled messages have a passage, since the trace has no arrival of the others. */
    private List<Passage> passages(Path.Messages some) {
        Map<Long, Sent> named = new TreeMap<>();
        run.trace()
                .of(Sent.class)
                .filter(sent -> sent.atNanos() >= some.atNanos()
                        && sent.atNanos() <= some.untilNanos()
                        && some.by().contains(sent.from())
                        && some.to().contains(sent.to())
                        && some.types().contains(sent.message().type()))
                .forEach(sent -> named.put(sent.id(), sent));
        return run.trace()
                .of(Delivered.class)
                .<Passage>mapMulti((got, found) -> {
                    Sent sent = named.remove(got.id());
                    if (sent != null) {
                        long diskNanos = flushingNanos(got);
                        found.accept(new Passage(
                                got.arrivedNanos() - sent.atNanos(),
                                diskNanos,
                                got.atNanos() - got.arrivedNanos() - diskNanos));
                    }
                })
                .toList();
    }

    /**
     * For how long the receiver wrote to its disk while the message waited. A flush may save
     * several records.
     */
    private long flushingNanos(Delivered got) {
        Map<Long, Long> byEnd = new TreeMap<>();
        run.trace()
                .of(Saved.class)
                .filter(saved -> saved.node().equals(got.to())
                        && saved.atNanos() > got.arrivedNanos()
                        && saved.atNanos() <= got.atNanos())
                .forEach(saved -> byEnd.merge(
                        saved.atNanos(),
                        Math.min(saved.flushNanos(), saved.atNanos() - got.arrivedNanos()),
                        Math::max));
        return byEnd.values().stream().mapToLong(Long::longValue).sum();
    }

    /** No request of an outage waited much longer than the story says. */
    private void fullLength(OutageClaim.Outage outage, String story) {
        long toldNanos = outage.atNanos() - outage.fromNanos();
        long longestNanos = run.history().operations().stream()
                .filter(request -> isOf(outage, request))
                .mapToLong(this::waitedNanos)
                .max()
                .orElse(0);
        if (outage.slow() == null && 4 * longestNanos > 5 * toldNanos) {
            // A story of transactions may name a still longer wait in another shard.
            boolean told = run.history().operations().stream()
                    .mapToLong(this::waitedNanos)
                    .filter(nanos -> nanos >= longestNanos)
                    .anyMatch(nanos -> story.contains("waited " + SimTime.length(nanos)));
            audits.expect("wait, beyond an outage", story, told);
        }
    }

    private long waitedNanos(Operation request) {
        return Math.min(request.returnedNanos(), run.endNanos()) - request.invokedNanos();
    }

    private boolean isOf(OutageClaim.Outage outage, Operation request) {
        return request.client().owner().equals(outage.client().owner())
                && request.invokedNanos() >= outage.fromNanos()
                && request.invokedNanos() < outage.atNanos()
                && outage.kind().has(request)
                && run.load().isKeptBy(outage.replicas(), request.command().key())
                && (!run.trace().shards().divided()
                        || run.part(request).shard().name().equals(outage.shard()));
    }

    /** If proposers had to bid again and again, and nothing else went wrong, the story says so. */
    private void competingProposals(OutageClaim.Outage outage, String story) {
        long rebids = run.trace()
                .of(TimerFired.class)
                .filter(fired -> Timer.nameOf(fired.timer()).equals("BidAgain")
                        && fired.atNanos() > outage.fromNanos()
                        && fired.atNanos() <= outage.atNanos())
                .count();
        long requests = run.history().operations().stream()
                .filter(request -> isOf(outage, request))
                .count();
        boolean hindered = outage.stretches().stream()
                .flatMap(stretch -> stretch.claims().stream())
                .anyMatch(claim -> claim instanceof RollCall call && call.tooFew());
        if (requests > 0
                && rebids >= 2 * requests
                && !hindered
                && run.timeline().faults().isEmpty()) {
            boolean alone = run.byClient().size() == 1;
            audits.expect(
                    "wait, competing proposals",
                    story,
                    story.contains("competing proposal")
                            && (!alone
                                    || story.contains("overlapping request of "
                                            + outage.client().owner())));
        }
    }

    /** A proposer's pause after a rival's bid is no anonymous timer. */
    private void pausesOfProposer(OutageClaim.TimeSpent spent, String sentence) {
        if (spent.parts().getFirst().names().equals(List.of("BidAgain"))) {
            audits.expect(
                    "wait, pause of a proposer", sentence, sentence.contains("competing proposal"));
        }
    }
}
