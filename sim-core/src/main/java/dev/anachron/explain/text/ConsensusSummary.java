package dev.anachron.explain.text;

import dev.anachron.base.NodeId;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.BrokePromise;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Disagreed;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.Forgot;
import dev.anachron.explain.ConsensusClaim.Kept;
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
import dev.anachron.explain.Copy;
import dev.anachron.explain.Step;
import dev.anachron.explain.consensus.BallotSteps;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sums up a story about how nodes elected, proposed, accepted and committed. */
record ConsensusSummary(Notation say) implements Summary {
    private static final int FAULTS_AT_MOST = 4;

    @Override
    public Optional<String> outcome(List<Claim> claims) {
        Claims story = new Claims(claims);
        return story.first(Disagreed.class)
                .map(words()::disagreed)
                .or(() -> story.first(RuleBroken.class)
                        .map(broken -> "a node broke the rule " + broken.rule().text()))
                .or(() ->
                        story.first(Conclusion.Broken.class).map(broken -> broken(broken.facts())));
    }

    private @Nullable String broken(List<Noted> facts) {
        Fact last = facts.get(facts.size() - 1).fact();
        String who = say.names(facts.stream().map(Noted::node).distinct().toList());
        if (last instanceof Fact.Role role && facts.size() > 1) {
            return who + " both became " + Roles.told(role);
        } else if (last instanceof Fact.Append && facts.size() > 1) {
            return "the logs of " + who + " differed where they must be the same";
        } else if (last instanceof Fact.Append || last instanceof Fact.Truncate) {
            return "the log of " + who + " did not only grow at its end";
        }
        return last instanceof Fact.Apply || last instanceof Fact.Snapshot
                ? "the state of " + say.name(facts.get(facts.size() - 1).node())
                        + " no longer followed the log"
                : null;
    }

    @Override
    public Optional<String> cause(List<Claim> claims) {
        Claims story = new Claims(claims);
        if (!story.has(ConsensusClaim.class) && outcome(claims).isEmpty()) {
            return Optional.empty();
        }
        return ofWrongStep(story)
                .or(() -> altered(story)
                        .map(lie ->
                                lie + minority(story).map(few -> ", and " + few).orElse("")))
                .or(() -> story.all(Copy.Rule.class)
                        .filter(rule ->
                                rule.reason().party().equals(rule.reason().node()))
                        .findFirst()
                        .map(rule -> new CopySentences(say).rule(rule)
                                + members(story).map(two -> ", and then " + two).orElse("")))
                .or(() -> ofBallots(story))
                .or(() -> ofQuorums(story))
                .or(() -> story.first(RuleBroken.class)
                        .map(RuleBroken::step)
                        .filter(step -> !step.isEmpty()))
                .map(mechanism -> needsManyFaults(story)
                                || story.all(Forgot.class)
                                        .anyMatch(one ->
                                                one.fault() != null && !isPowerCut(one, story))
                        ? mechanism
                        : new FaultSummary(say).appendedTo(mechanism, story));
    }

    private ConsensusSentences words() {
        return new ConsensusSentences(say);
    }

    private String node(Decision decision) {
        return say.name(decision.noted().node());
    }

    private Optional<String> ofWrongStep(Claims story) {
        return story.first(Forgot.class)
                .filter(forgot -> !isPowerCut(forgot, story))
                .map(forgot -> forgot(forgot, story))
                .or(() -> story.first(VotedTwice.class)
                        .map(twice -> node(twice)
                                + (twice.restarted() ? " forgot its vote in a restart, and" : "")
                                + " voted for both " + words().candidate(twice.first()) + " and "
                                + words().candidate(twice.noted()) + " in one " + say.era()))
                .or(() -> story.first(VotedForOlderLog.class)
                        .map(vote -> node(vote) + " voted for "
                                + say.name(NodeFacts.candidate(vote.noted()))
                                + ", whose log was behind its own"))
                .or(() -> story.first(Miscounted.class)
                        .map(wrong -> node(wrong) + words().miscounted(wrong) + ", and "
                                + deed(wrong.noted().fact(), story)))
                .or(() -> story.first(Removed.class)
                        .map(removed ->
                                node(removed) + " removed an entry" + words().removal(removed)))
                .or(() -> story.first(Kept.class)
                        .map(kept -> node(kept) + " kept an entry of the old "
                                + words().era(kept.entry().entry().epoch())
                                + words().keeping(kept)))
                .or(() -> story.first(BrokePromise.class)
                        .map(broke -> node(broke) + " promised " + words().era(broke.ballot())
                                + (broke.restarted() ? ", forgot that in a restart," : "")
                                + " and then accepted a value in the lower "
                                + words().era(BallotSteps.ballot(broke.noted()))))
                .or(
                        () -> story.first(Restored.class)
                                .map(
                                        again -> node(again)
                                                + " installed a snapshot, and then executed a request again that the snapshot already included"))
                .or(() -> story.all(ConsensusClaim.class)
                        .filter(one -> one instanceof OutOfOrder
                                || one instanceof Misplaced
                                || one instanceof PassedOver
                                || one instanceof Unready
                                || one instanceof SameBallot)
                        .findFirst()
                        .map(words()::clause));
    }

    /** Data that a disk had not synced is no decision of the protocol. */
    private static boolean isPowerCut(Forgot forgot, Claims story) {
        return forgot.saved()
                && story.has(Copy.Gone.class)
                && story.has(Copy.Made.class)
                && story.all(Step.Fault.class)
                        .noneMatch(fault -> fault.event().description().type() == FaultType.DISK);
    }

    private String forgot(Forgot forgot, Claims story) {
        String what = story.has(Conclusion.Lost.class)
                        && !(forgot.noted().fact() instanceof Fact.Snapshot)
                ? "it"
                : words().value(forgot.noted());
        return node(forgot) + " acknowledged " + what + ConsensusSentences.forgetting(forgot);
    }

    private static String deed(Fact fact, Claims story) {
        if (fact instanceof Fact.Chosen) {
            return "decided a value that no majority had accepted in one ballot";
        } else if (story.has(Proposed.class)) {
            return "proposed another value";
        } else if (fact instanceof Fact.Served) {
            return "answered as if it still led";
        }
        return fact instanceof Fact.Role
                ? "led without a majority of the votes"
                : "committed an entry that no majority had";
    }

    private Optional<String> altered(Claims story) {
        return story.all(Step.Disturbed.class)
                .map(Step.Disturbed::message)
                .filter(message -> message.disturbance() != null
                        && message.disturbance().effect() == Disturbance.Effect.ALTERED)
                .findFirst()
                .map(message -> say.name(message.to()) + " believed " + words().message(message)
                        + ", which had been altered");
    }

    private Optional<String> ofBallots(Claims story) {
        Optional<Reported> report = story.first(Reported.class);
        Optional<Proposed> proposal = story.last(Proposed.class);
        return report.filter(Reported::listed)
                .flatMap(one -> proposal.map(next -> words().message(one.reply()) + " reported "
                        + words().value(one.accepted()) + " as accepted, but "
                        + say.name(next.proposer()) + " proposed another value all the same"))
                .or(() -> minority(story))
                .or(() -> report.flatMap(one -> proposal.map(next -> omitted(one, next, story))))
                .or(() -> proposal.flatMap(next -> story.all(Quorum.class)
                        .filter(one -> one.atNanos() <= next.atNanos()
                                && one.ballot() < BallotSteps.ballot(next.noted())
                                && one.acceptors().contains(next.proposer()))
                        .findFirst()
                        .map(first -> say.name(next.proposer()) + " had itself accepted "
                                + words().value(first.noted())
                                + ", but proposed another value for that instance in "
                                + words().era(BallotSteps.ballot(next.noted())))))
                .or(() -> story.first(Proposed.class)
                        .flatMap(first -> proposal.filter(next -> !next.equals(first))
                                .map(next -> say.names(Stream.of(first.proposer(), next.proposer())
                                                .distinct()
                                                .toList())
                                        + " proposed two values in the same "
                                        + words().era(BallotSteps.ballot(next.noted())))));
    }

    private Optional<String> minority(Claims story) {
        return story.all(Quorum.class)
                .filter(one -> one.noted().fact() instanceof Fact.Chosen
                        && one.byMinority()
                        && !one.acceptors().isEmpty())
                .findFirst()
                .map(few -> node(few) + " decided a value that only "
                        + ConsensusSentences.share(few.acceptors().size(), few.nodes())
                        + " had accepted in one " + say.era());
    }

    private String omitted(Reported report, Proposed next, Claims story) {
        return words().message(report.reply()) + " left out " + words().value(report.accepted())
                + story.all(Quorum.class)
                        .filter(one -> one.noted().fact() instanceof Fact.Chosen chosen
                                && chosen.value()
                                        .equals(Contents.entry(report.accepted())
                                                .content()))
                        .findFirst()
                        .map(one -> ", which " + node(one) + " decided")
                        .orElse("")
                + ", and " + say.name(next.proposer()) + " used that instance again";
    }

    private Optional<String> ofQuorums(Claims story) {
        Optional<Committed> commit = story.first(Committed.class);
        String then = story.all(Elected.class)
                .filter(one -> one.lacked() != null)
                .findFirst()
                .map(one -> ", and " + node(one) + " took over without it")
                .orElse("");
        return members(story)
                .or(() -> commit.filter(Committed::byTooFew)
                        .map(few -> node(few) + " committed an entry that only "
                                + ConsensusSentences.share(few)
                                + " had" + then))
                .or(() -> story.all(Elected.class)
                        .filter(one -> one.byMinority() && !one.voters().isEmpty())
                        .reduce((one, later) -> later)
                        .map(few -> node(few) + " began to lead with the votes of only "
                                + ConsensusSentences.share(few.voters().size() + 1, few.nodes())))
                .or(() -> commit.filter(Committed::old)
                        .map(old -> node(old) + ", leading " + words().era(old.epoch())
                                + ", committed an entry of the old "
                                + words().era(old.entry().entry().epoch()) + " by counting its "
                                + old.holders().size() + " copies" + then));
    }

    private Optional<String> members(Claims story) {
        List<String> lists = story.all(Members.class)
                .map(one -> node(one) + words().members(one))
                .toList();
        List<List<NodeId>> quorums = Stream.concat(
                        story.all(Committed.class).map(Committed::holders),
                        story.all(Elected.class)
                                .map(one -> Stream.concat(
                                                Stream.of(one.noted().node()),
                                                one.voters().stream())
                                        .toList()))
                .toList();
        return lists.isEmpty()
                        || quorums.size() != 2
                        || !Collections.disjoint(quorums.get(0), quorums.get(1))
                ? Optional.empty()
                : Optional.of(String.join(", ", lists) + ", and two quorums had no node in common");
    }

    /** Many faults only set the stage for a mistake, unless one of them damaged data. */
    private static boolean needsManyFaults(Claims story) {
        return story.all(Conclusion.Cause.class)
                .flatMap(cause -> cause.ways().stream().limit(1))
                .anyMatch(way -> way.faults().size() + way.clocks().size() > FAULTS_AT_MOST
                        && way.faults().stream()
                                .noneMatch(fault -> fault.description().lies()));
    }
}
