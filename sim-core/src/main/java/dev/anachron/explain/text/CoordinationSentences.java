package dev.anachron.explain.text;

import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Znodes;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Objects;

/**
 * Turns each {@link CoordinationClaim}, about locks, sessions and watches, into a sentence.
 * {@code say} supplies the names of parties.
 */
record CoordinationSentences(Notation say) {
    String sentence(CoordinationClaim claim) {
        return switch (claim) {
            case CoordinationClaim.WrongRelease wrong -> {
                Fact.Lease lease = (Fact.Lease) wrong.ended().fact();
                yield say.name(wrong.ended().node()) + " got a release from "
                        + say.name(wrong.client()) + " with token " + wrong.token()
                        + ", and freed the lock that " + say.name(lease.client())
                        + " had with token "
                        + lease.token() + ".";
            }
            case CoordinationClaim.Forgotten forgotten ->
                "after its restart " + say.name(forgotten.again().node())
                        + " gave the lock away, although " + holder(forgotten.given())
                        + "'s hold had not ended.";
            case CoordinationClaim.EndedEarly early ->
                "the session ended too early: " + tooEarly(early) + ".";
            case CoordinationClaim.Unlisted unlisted ->
                say.name(unlisted.client())
                        + " did not list the nodes again to see whether its own was the lowest.";
            case CoordinationClaim.Connected connected ->
                say.name(connected.client()) + " connected to " + say.name(connected.server())
                        + ", and said that it had seen entry " + connected.seen() + ".";
            case CoordinationClaim.SecondNode second ->
                say.name(second.client()) + " created a second node in /" + second.parent()
                        + " while its first one stayed in the queue.";
            case CoordinationClaim.NotDeleted left ->
                say.name(left.operation().client())
                        + " regarded the lock as released although its node stayed in the queue"
                        + ". The node was still there at "
                        + SimTime.moment(left.untilNanos()) + ".";
            case CoordinationClaim.SilentOwner silent ->
                say.name(silent.client()) + " stayed first in the queue /" + silent.parent()
                        + " until its session timeout of " + SimTime.length(silent.timeoutNanos())
                        + " had passed.";
            case CoordinationClaim.Fetched fetched -> {
                Fact.Informed answer = (Fact.Informed) fetched.answer().fact();
                yield say.name(fetched.answer().node()) + " got " + answer.path() + " = "
                        + Value.brief(Objects.requireNonNull(answer.seen())) + " from the service, "
                        + (fetched.watch() ? "and set a watch." : "without setting a watch.");
            }
            case CoordinationClaim.OldCopy old -> oldCopyUse(old) + ": " + why(old) + ".";
            case CoordinationClaim.Herd herd -> herd(herd) + ".";
        };
    }

    private String holder(Noted lease) {
        return say.name(((Fact.Lease) lease.fact()).client());
    }

    /** How little of a session's timeout had really passed. */
    private String tooEarly(CoordinationClaim.EndedEarly early) {
        Fact.SessionEnds end = (Fact.SessionEnds) early.end().fact();
        long passedNanos = early.atNanos() - early.sinceNanos();
        String time = SimTime.length(passedNanos, end.timeoutNanos());
        return say.name(early.end().node()) + " counted the whole timeout of "
                + SimTime.length(end.timeoutNanos(), passedNanos) + " although it had "
                + (early.elected()
                        ? "led for only " + time
                        : "heard of " + say.name(Znodes.client(end.session())) + " only " + time
                                + " before");
    }

    private String oldCopyUse(CoordinationClaim.OldCopy old) {
        Operation read = old.operation();
        return say.name(read.client()) + " still used " + Notation.answer(read) + ", "
                + SimTime.length(read.invokedNanos() - old.write().returnedNanos()) + " after "
                + say.withClient(old.write()) + " was acknowledged";
    }

    private String why(CoordinationClaim.OldCopy old) {
        return say.name(old.operation().client())
                + switch (old.why()) {
                    case NOT_READ_YET ->
                        " had been told of a change, but had not got the new value yet";
                    case ANSWER_IGNORED -> " did not put the service's last answer into its copy";
                    case NO_WATCH ->
                        " had last read without a watch, so it was told of no further change";
                    case NOT_TOLD ->
                        " works from its own copy, which no notification of its watch had renewed yet";
                };
    }

    private String herd(CoordinationClaim.Herd herd) {
        return "one change woke " + Counts.of(herd.most(), "client")
                + (herd.total() == herd.most()
                        ? ""
                        : ", and there were " + herd.total() + " wake-ups in all");
    }
}
