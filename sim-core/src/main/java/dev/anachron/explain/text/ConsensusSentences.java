package dev.anachron.explain.text;

import dev.anachron.base.CommandWords;
import dev.anachron.base.Counts;
import dev.anachron.base.Described;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.BrokePromise;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Disagreed;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.Forgot;
import dev.anachron.explain.ConsensusClaim.KeptConflictingEntry;
import dev.anachron.explain.ConsensusClaim.Members;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.Misplaced;
import dev.anachron.explain.ConsensusClaim.OutOfOrder;
import dev.anachron.explain.ConsensusClaim.PassedOver;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Quorum;
import dev.anachron.explain.ConsensusClaim.Removed;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ConsensusClaim.Restored;
import dev.anachron.explain.ConsensusClaim.RuleBroken;
import dev.anachron.explain.ConsensusClaim.SameBallot;
import dev.anachron.explain.ConsensusClaim.Unready;
import dev.anachron.explain.ConsensusClaim.VotedForOlderLog;
import dev.anachron.explain.ConsensusClaim.VotedTwice;
import dev.anachron.explain.consensus.BallotSteps;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.stream.Stream;

/**
 * Turns each {@link ConsensusClaim} into a sentence, for the {@link Narrator}. {@code say} supplies
 * the names of nodes, entries and epochs.
 */
record ConsensusSentences(Notation say) {
    String sentence(ConsensusClaim claim) {
        return switch (claim) {
            case Disagreed conflict -> disagreed(conflict) + ".";
            case RuleBroken broken ->
                broken.step().isEmpty()
                        ? "a node violated the rule " + broken.rule().text() + ". "
                                + broken.rule().sentence()
                        : broken.step() + ". That violates the rule "
                                + broken.rule().text() + ".";
            case Reported report ->
                say.message(report.reply()) + (report.listed() ? " told " : " did not tell ")
                        + say.name(report.reply().to()) + " that "
                        + say.name(report.reply().from()) + " had accepted "
                        + value(report.accepted())
                        + " in " + era(BallotSteps.ballot(report.accepted()))
                        + (report.listed()
                                ? ". A proposer must adopt the reported value of the highest "
                                        + say.era()
                                : "")
                        + ".";
            case Proposed proposed ->
                say.name(proposed.proposer()) + " proposed " + value(proposed.noted())
                        + instance(proposed.noted()) + " in "
                        + era(BallotSteps.ballot(proposed.noted()))
                        + (proposed.heard().isEmpty()
                                ? ""
                                : ", after hearing from " + say.names(proposed.heard()))
                        + ".";
            case Quorum quorum -> quorum(quorum) + ".";
            case Decision decision -> say.name(decision.noted().node()) + predicate(decision) + ".";
        };
    }

    /** What a node decided, in words that follow its name. */
    private String predicate(Decision claim) {
        Noted noted = claim.noted();
        return switch (claim) {
            case Elected elected -> {
                Fact.Append lacked = elected.lacked();
                yield " became " + Roles.told((Fact.Role) noted.fact())
                        + (elected.voters().isEmpty()
                                ? ""
                                : ", elected by " + say.names(elected.voters())
                                        + share(
                                                "with itself ",
                                                elected.voters().size() + 1,
                                                elected.nodes()))
                        + (lacked == null ? "" : ". Its log lacked " + say.entry(lacked.entry()));
            }
            case VotedTwice twice ->
                " voted for " + candidate(noted) + " in " + era(NodeFacts.epoch(noted))
                        + ", although it had voted for " + candidate(twice.first()) + " in that "
                        + say.era() + (twice.restarted() ? " before its restart" : "");
            case VotedForOlderLog vote ->
                " voted for " + candidate(noted) + ", whose log was behind its own: it "
                        + (vote.candidates().equals(Version.NONE)
                                ? "was empty"
                                : "ended with " + say.entry(vote.candidates()))
                        + ", and its own ended with " + say.entry(vote.own());
            case PassedOver over ->
                " was chosen to lead with a log up to index " + over.own().position() + " of "
                        + era(over.own().epoch()) + ", although the voter " + say.name(over.voter())
                        + " had a newer one, up to index " + over.voters().position() + " of "
                        + era(over.voters().epoch());
            case Miscounted wrong ->
                miscounted(wrong)
                        + (wrong.flaw() == Miscounted.Flaw.OLD
                                ? " (" + say.name(noted.node()) + " had asked at "
                                        + SimTime.moment(wrong.askedNanos()) + ")"
                                : "");
            case Members known ->
                " took " + say.names(known.members())
                        + (known.members().size() == 1
                                ? " for the only member"
                                : " for the members")
                        + ", by the last change of members in its log";
            case BrokePromise broke ->
                " accepted " + value(noted) + " in " + era(BallotSteps.ballot(noted))
                        + ", although it had promised to accept nothing below "
                        + era(broke.ballot())
                        + " at "
                        + SimTime.moment(broke.promisedNanos())
                        + (broke.restarted() ? ", before its restart" : "");
            case SameBallot same -> {
                boolean sameNode = same.first().node().equals(noted.node());
                yield " began " + era(NodeFacts.epoch(noted)) + ", which "
                        + (sameNode ? "it" : say.name(same.first().node())) + " had already used"
                        + (sameNode && same.restarted() ? " before its restart" : "");
            }
            case Committed commit ->
                " committed " + entry(commit.entry()) + " when "
                        + (commit.byTooFew() ? "only " : "") + say.names(commit.holders())
                        + " had it" + (commit.nodes() < 2 ? "" : " (" + share(commit) + ")")
                        + (commit.old()
                                ? ", without committing an entry of its own " + era(commit.epoch())
                                : "");
            case Forgot forgot -> " acknowledged " + value(noted) + forgetting(forgot);
            case Removed removed -> " removed " + entry(removed.entry()) + removal(removed);
            case KeptConflictingEntry kept ->
                " kept its old " + say.entry(kept.entry().entry()) + ", which "
                        + say.name(kept.message().from()) + " did not have, and "
                        + (kept.noted().fact() instanceof Fact.Append
                                ? "appended behind it"
                                : "committed it")
                        + " on " + say.message(kept.message());
            case Misplaced wrong ->
                " appended " + value(noted) + " at index "
                        + Contents.entry(noted).entry().position() + ", although "
                        + say.message(wrong.message()) + " had it at index " + wrong.index();
            case OutOfOrder wrong ->
                noted.fact() instanceof Fact.Snapshot snapshot
                        ? " installed an old snapshot that ended at index "
                                + snapshot.last().position()
                                + ", although it had executed its log up to index "
                                + wrong.applied()
                        : " executed " + value(noted) + " at index "
                                + Contents.entry(noted).entry().position() + ", although index "
                                + (wrong.applied() + 1) + " was next";
            case Unready unready ->
                " answered a read as the new leader before it had executed an entry of its own "
                        + era(unready.epoch());
            case Restored restored ->
                " had installed a snapshot at "
                        + SimTime.moment(restored.snapshot().atNanos()) + " that included "
                        + value(noted)
                        + " as " + say.entry(restored.first())
                        + ", but it executed that request again";
            case Proposed _, Quorum _ ->
                throw new IllegalArgumentException("This claim has a clause of its own: " + claim);
        };
    }

    /**
     * The words for a reply that must not count. They say "counted" only if the node decided while
     * handling it, and otherwise "got".
     */
    private String miscounted(Miscounted wrong) {
        return (wrong.decided() ? " counted " : " got ")
                + say.message(wrong.reply())
                + switch (wrong.flaw()) {
                    case OLD ->
                        wrong.noted().fact() instanceof Fact.Served
                                ? ", the answer to a message from before the read"
                                : ", a late answer to an earlier request";
                    case REPEATED -> " a second time";
                    case REFUSAL ->
                        wrong.decided() ? " as consent, although it was a refusal" : ", a refusal";
                };
    }

    private static String forgetting(Forgot forgot) {
        FaultChanged fault = forgot.fault();
        String at = " at " + SimTime.moment(forgot.crashNanos());
        if (!forgot.saved()) {
            return " before saving it, and later lost it in its crash" + at;
        } else if (fault != null && fault.description().type() == FaultType.POWER_CUT) {
            return " before it was flushed to disk, and later lost it in the power cut at "
                    + SimTime.moment(fault.atNanos());
        } else if (forgot.wasInProcess()) {
            return " while it had it only in memory, and later lost it in its crash" + at;
        }
        return ", but its disk no longer had it after its crash" + at
                + (fault == null ? "" : " (" + fault.description().label() + ")");
    }

    private String removal(Removed removed) {
        if (removed.compacted()) {
            return " from its log when it took a snapshot that did not include that entry";
        }
        return " from its log on " + say.message(removed.message())
                + (removed.outdated()
                        ? ", although that message was of an earlier " + say.era()
                        : ", although " + say.name(removed.message().from())
                                + " had that entry, too");
    }

    private String quorum(Quorum quorum) {
        Noted noted = quorum.noted();
        String what = value(noted) + instance(noted);
        String where = " in " + era(quorum.ballot())
                + share("", quorum.acceptors().size(), quorum.nodes());
        if (!(noted.fact() instanceof Fact.Chosen)) {
            return say.names(quorum.acceptors()) + " had accepted " + what + where;
        }
        return say.name(noted.node()) + " decided " + what + ". "
                + (quorum.acceptors().isEmpty()
                        ? "No node had accepted it"
                        : (quorum.byMinority() ? "Only " : "") + say.names(quorum.acceptors())
                                + " had accepted it" + where)
                + liars(quorum);
    }

    private String liars(Quorum quorum) {
        return quorum.byMinority() && !quorum.liars().isEmpty()
                ? ", but " + say.names(quorum.liars()) + " could lie about "
                        + (quorum.liars().size() == 1 ? "its vote" : "their votes")
                : "";
    }

    private String disagreed(Disagreed conflict) {
        Fact.Append firstEntry = Contents.entry(conflict.first());
        Fact.Append secondEntry = Contents.entry(conflict.second());
        String who =
                say.names(Stream.of(conflict.first().node(), conflict.second().node())
                        .distinct()
                        .toList());
        String values = value(conflict.first()).equals(value(conflict.second()))
                ? value(conflict.first()) + " and another such request"
                : value(conflict.first()) + " and " + value(conflict.second());
        if (conflict.second().fact() instanceof Fact.Chosen) {
            return who + " decided different values" + instance(conflict.second()) + ": " + values;
        }
        return who + " executed different entries at index "
                + firstEntry.entry().position() + ": "
                + (firstEntry.entry().epoch() != secondEntry.entry().epoch()
                        ? value(conflict.first()) + " of "
                                + era(firstEntry.entry().epoch()) + ", and "
                                + value(conflict.second()) + " of "
                                + era(secondEntry.entry().epoch())
                        : values);
    }

    private String candidate(Noted vote) {
        return NodeFacts.candidate(vote).equals(vote.node())
                ? "itself"
                : say.name(NodeFacts.candidate(vote));
    }

    /** An epoch in the protocol's own word: {@code term 3} or {@code ballot 3}. */
    private String era(long epoch) {
        return say.era() + " " + epoch;
    }

    /**
     * {@code " (2 of 5 nodes)"}, with the prefix after the bracket; empty if the run has fewer than
     * two nodes.
     */
    private static String share(String prefix, int count, int nodes) {
        return nodes < 2 ? "" : " (" + prefix + share(count, nodes) + ")";
    }

    private static String share(Committed commit) {
        return commit.members().isEmpty()
                ? share(commit.holders().size(), commit.nodes())
                : commit.holdingMembers() + " of " + Counts.of(commit.members().size(), "member");
    }

    private static String share(int count, int nodes) {
        return count + " of " + Counts.of(nodes, "node");
    }

    private static String instance(Noted noted) {
        return " for instance " + Contents.entry(noted).entry().position();
    }

    private String entry(Fact.Append entry) {
        return say.entry(entry.entry()) + " with " + value(entry.content());
    }

    private String value(Noted noted) {
        return noted.fact() instanceof Fact.Snapshot snapshot
                ? "a snapshot up to index " + snapshot.last().position()
                : value(Contents.entry(noted).content());
    }

    /** {@code c1's write x=1}; other contents in quotation marks. */
    private String value(Described content) {
        Contents parts = new Contents(content);
        return parts.command()
                .map(command -> parts.client()
                        .map(client -> say.request(client, command))
                        .orElse(CommandWords.named(command)))
                .orElseGet(() -> "\"" + CommandWords.of(content) + "\"");
    }
}
