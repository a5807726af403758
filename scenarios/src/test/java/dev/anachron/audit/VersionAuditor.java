package dev.anachron.audit;

import dev.anachron.audit.Ledger.Book;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.explain.HeldVersion;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.spi.Request;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Checks the claims about timestamps and quorums. */
record VersionAuditor(Auditor auditor, Trace trace, Holdings holdings) {

    boolean isTrue(ReplicationClaim.OfVersions claim) {
        Ledger then = Ledger.after(trace, claim.atNanos());
        switch (claim) {
            case ReplicationClaim.Stamped stamped -> {
                return stamped.atNanos() == stamped.stamp().atNanos() && isGiven(stamped.stamp());
            }
            case ReplicationClaim.Outnumbered lost -> {
                return isOutnumbered(lost, then);
            }
            case ReplicationClaim.Survived survived -> {
                return hasSurvived(survived, survived.removal(), survived.survivor());
            }
            case ReplicationClaim.KeptLast kept -> {
                return isGiven(kept.first())
                        && isGiven(kept.last())
                        && stores(kept.node(), kept.first().version(), Holding.TAKEN)
                                .anyMatch(nanos -> nanos <= kept.atNanos())
                        && stores(kept.node(), kept.last().version(), Holding.TAKEN)
                                .anyMatch(nanos -> nanos == kept.atNanos())
                        && !then.of(kept.node()).versions.contains(kept.first().version());
            }
            case ReplicationClaim.Confirmed confirmed -> {
                return isConfirmed(confirmed, then);
            }
            case ReplicationClaim.Heard heard -> {
                return isHeard(heard, then);
            }
            case ReplicationClaim.HintDiscarded discarded -> {
                Version version = discarded.write().version();
                return writes(version).anyMatch(discarded.write()::equals)
                        && stores(discarded.node(), version, Holding.DISCARDED)
                                .anyMatch(nanos -> nanos == discarded.atNanos())
                        && then.nodes().stream()
                                .noneMatch(node -> then.of(node).merged.contains(version));
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private Stream<Operation> operations() {
        return auditor.run.history().operations().stream();
    }

    private Stream<Fact.Written> writes(Version version) {
        return holdings.facts(Fact.Written.class)
                .map(noted -> (Fact.Written) noted.fact())
                .filter(one -> one.version().equals(version));
    }

    private LongStream stores(NodeId node, Version version, Holding holding) {
        return trace.of(Noted.class)
                .filter(noted -> noted.node().equals(node)
                        && noted.fact() instanceof Fact.Stored stored
                        && stored.version().equals(version)
                        && stored.holding() == holding)
                .mapToLong(Noted::atNanos);
    }

    private boolean isGiven(Stamp stamp) {
        boolean noted = trace.of(Noted.class)
                .anyMatch(one -> one.atNanos() == stamp.atNanos()
                        && one.node().equals(stamp.node())
                        && (isByClient(stamp) || stamp.readNanos() == beganNanos(one))
                        && one.fact() instanceof Fact.Written written
                        && written.equals(new Fact.Written(
                                stamp.version(),
                                stamp.client(),
                                stamp.command(),
                                stamp.value(),
                                written.madeOf(),
                                written.past())));
        List<Operation> requests = operations()
                .filter(one -> one.client().equals(stamp.client())
                        && one.command().equals(stamp.command())
                        && one.invokedNanos() <= stamp.atNanos())
                .toList();
        boolean answered = writes(stamp.version()).findAny().isEmpty()
                && (isByClient(stamp) || stamp.readNanos() == stamp.atNanos())
                && requests.stream()
                        .anyMatch(one -> one.version().equals(stamp.version())
                                && stamp.node().equals(one.servedBy())
                                && stamp.atNanos() <= one.returnedNanos());
        return (noted || answered)
                && stamp.errorNanos()
                        == holdings.clockErrorNanos(stamp.stamper(), stamp.readNanos())
                && (!stamp.byClock() || isReading(stamp));
    }

    /** The client sent the change with a timestamp when it read its clock. */
    private boolean isByClient(Stamp stamp) {
        return stamp.stamper().equals(stamp.client().owner())
                && trace.of(TraceEvent.Sent.class)
                        .anyMatch(sent -> sent.atNanos() == stamp.readNanos()
                                && sent.from().equals(stamp.client())
                                && sent.message() instanceof Request request
                                && request.command().equals(stamp.command())
                                && request.timestampNanos() > 0);
    }

    private long beganNanos(Noted noted) {
        return trace.of(TraceEvent.Input.class)
                .filter(input -> input.number() == noted.cause())
                .mapToLong(TraceEvent::atNanos)
                .findFirst()
                .orElse(noted.atNanos());
    }

    /**
     * The clock showed the number between the node's last input and the reading, up to its stated
     * uncertainty.
     */
    private boolean isReading(Stamp stamp) {
        long inputNanos = trace.of(Delivered.class)
                .filter(got ->
                        got.to().equals(stamp.stamper()) && got.atNanos() <= stamp.readNanos())
                .mapToLong(Delivered::atNanos)
                .max()
                .orElse(0);
        long slackNanos = stamp.unitNanos()
                + trace.of(TraceEvent.ClockChanged.class)
                        .mapToLong(TraceEvent.ClockChanged::uncertaintyNanos)
                        .max()
                        .orElse(0);
        long shownNanos = stamp.readNanos() + stamp.errorNanos();
        long stampNanos = stamp.version().position() * stamp.unitNanos();
        return stamp.isTime()
                && stampNanos <= shownNanos + slackNanos
                && stampNanos + slackNanos
                        >= Math.min(
                                shownNanos,
                                inputNanos + holdings.clockErrorNanos(stamp.stamper(), inputNanos));
    }

    private boolean isOutnumbered(ReplicationClaim.Outnumbered lost, Ledger then) {
        Stamp winner = lost.winner();
        Stamp loser = lost.loser();
        return isGiven(winner)
                && isGiven(loser)
                && !winner.equals(loser)
                && winner.command().key().equals(loser.command().key())
                && winner.version().position() >= loser.version().position()
                && Math.max(winner.atNanos(), loser.atNanos()) <= lost.atNanos()
                && operations()
                        .anyMatch(one -> one.invokedNanos() == lost.atNanos()
                                || one.returnedNanos() == lost.atNanos())
                && lost.nodes().stream()
                        .allMatch(node -> then.of(node).held().anyMatch(winner.version()::equals)
                                && then.of(node).held().noneMatch(loser.version()::equals));
    }

    private boolean hasSurvived(ReplicationClaim.Survived claim, Noted removed, Noted survived) {
        Operation read = claim.read();
        if (!(removed.fact() instanceof Fact.Written removal)
                || !(survived.fact() instanceof Fact.Written survivor)
                || !auditor.isInTrace(removed)
                || !auditor.isInTrace(survived)
                || !auditor.isInHistory(read)
                || !read.isRead()) {
            return false;
        }
        String key = read.command().key();
        List<Value> items = Value.items(read.value());
        boolean returned = removal.command() instanceof Command.Remove remove
                ? items.contains(remove.item())
                        && (survivor.madeOf() == null
                                ? survivor.command().equals(new Command.Insert(key, remove.item()))
                                : Value.items(survivor.value()).contains(remove.item()))
                : removal.command() instanceof Command.Delete
                        && !survivor.value().equals(Value.NIL)
                        && (survivor.value() instanceof Value.Items set
                                ? items.containsAll(set.items())
                                : Value.siblings(read.value()).contains(survivor.value()));
        return returned
                && removal.command().key().equals(key)
                && survivor.command().key().equals(key)
                && claim.atNanos() == Math.max(removed.atNanos(), survived.atNanos())
                && claim.atNanos() <= read.returnedNanos()
                && !hasSeen(removed, survivor.version())
                && !hasSeen(survived, removal.version());
    }

    /**
     * A node that merges has seen what it has stored. With siblings, a change has seen its sources
     * and what its request names.
     */
    private boolean hasSeen(Noted change, Version other) {
        Fact.Written written = (Fact.Written) change.fact();
        if (written.madeOf() == null) {
            return Ledger.before(trace, change).of(change.node()).merged.contains(other);
        }
        boolean blind = written.command() instanceof Command.Write
                || written.command() instanceof Command.Delete;
        return (!blind && holdings.isMadeOf(written.version(), other))
                || (writes(other).count() == 1
                        && trace.of(Noted.class)
                                .takeWhile(one -> !one.equals(change))
                                .anyMatch(one -> one.fact() instanceof Fact.Written earlier
                                        && earlier.version().equals(other))
                        && trace.of(Delivered.class)
                                .anyMatch(got -> got.number() == change.cause()
                                        && got.message() instanceof Request request
                                        && request.context().covers(other)));
    }

    private boolean isConfirmed(ReplicationClaim.Confirmed confirmed, Ledger then) {
        Version version = confirmed.write().version();
        NodeId node = confirmed.node();
        Optional<Noted> made = trace.of(Noted.class)
                .filter(noted ->
                        noted.node().equals(node) && noted.fact().equals(confirmed.write()))
                .findFirst();
        Optional<Noted> acknowledged = trace.of(Noted.class)
                .filter(noted -> noted.atNanos() == confirmed.atNanos()
                        && noted.node().equals(node)
                        && noted.fact().equals(new Fact.Acknowledged(version)))
                .findFirst();
        if (made.isEmpty() || acknowledged.isEmpty()) {
            return false;
        }
        List<Delivered> handled = trace.events().stream()
                .takeWhile(event -> !event.equals(acknowledged.get()))
                .flatMap(event -> event instanceof Delivered got
                                && got.to().equals(node)
                                && got.atNanos() >= made.get().atNanos()
                        ? Stream.of(got)
                        : Stream.empty())
                .toList();
        // A node whose handler stored the version and replied in time must be listed.
        Set<Integer> storing = holdings.facts(Fact.Stored.class)
                .filter(noted -> ((Fact.Stored) noted.fact()).version().equals(version))
                .map(Noted::cause)
                .collect(Collectors.toSet());
        Set<Long> replies = trace.of(Sent.class)
                .filter(sent ->
                        sent.cause() != TraceEvent.NO_INPUT && storing.contains(sent.cause()))
                .map(Sent::id)
                .collect(Collectors.toSet());
        return !confirmed.replicas().isEmpty()
                && handled.stream()
                        .filter(got -> replies.contains(got.id())
                                && got.number() == acknowledged.get().cause())
                        .allMatch(got -> confirmed.replicas().contains(got.from()))
                && confirmed.replicas().containsAll(confirmed.hints())
                && confirmed.replicas().stream()
                        .allMatch(replica -> (replica.equals(node)
                                        || handled.stream()
                                                .anyMatch(got -> got.from().equals(replica)))
                                && (confirmed.hints().contains(replica)
                                        ? stores(replica, version, Holding.HINTED)
                                                .anyMatch(nanos -> nanos <= confirmed.atNanos())
                                        : then.of(replica)
                                                .held()
                                                .anyMatch(held -> held.equals(version)
                                                        || mayCover(held, version))))
                && areOthers(
                        confirmed.others(),
                        confirmed.replicas(),
                        version,
                        confirmed.write().command().key(),
                        then);
    }

    private boolean isHeard(ReplicationClaim.Heard heard, Ledger then) {
        Operation read = heard.operation();
        Version version = heard.change().version();
        List<Fact.Served.Heard> answers = heard.replicas().stream()
                .map(held -> new Fact.Served.Heard(held.node(), held.version()))
                .toList();
        return holdings.exists(heard.change(), auditor)
                && read.invokedNanos() <= heard.atNanos()
                && heard.atNanos() <= read.returnedNanos()
                && trace.of(Noted.class)
                        .anyMatch(noted -> noted.atNanos() == heard.atNanos()
                                && noted.node().equals(heard.node())
                                && noted.fact() instanceof Fact.Served served
                                && served.client().equals(read.client())
                                && served.heard().equals(answers))
                && heard.replicas().stream().allMatch(held -> isDescribed(held, version))
                && areOthers(
                        heard.others(),
                        HeldVersion.nodes(heard.replicas()),
                        version,
                        read.command().key(),
                        then);
    }

    private boolean areOthers(
            List<HeldVersion> others,
            List<NodeId> counted,
            Version change,
            String key,
            Ledger then) {
        return others.stream().allMatch(other -> {
            Book book = then.of(other.node());
            Version newest = book.held()
                    .filter(held -> book.commands.get(held) != null
                            && book.commands.get(held).key().equals(key))
                    .reduce(Version.NONE, Version::max);
            return !counted.contains(other.node())
                    && auditor.run.shard().nodes().contains(other.node())
                    && newest.equals(other.version())
                    && isDescribed(other, change);
        });
    }

    /** After a power cut, two writes may have one version. */
    private boolean isDescribed(HeldVersion held, Version change) {
        if (held.version().equals(Version.NONE)) {
            return held.value().equals(Value.NIL) && !held.current();
        }
        boolean includes =
                held.version().equals(change) || holdings.isMadeOf(held.version(), change);
        return writes(held.version()).anyMatch(write -> write.value().equals(held.value()))
                && (held.current()
                        ? includes || mayCover(held.version(), change)
                        : !includes || writes(change).count() > 1);
    }

    /** A version overwrote another one only if it has the greater number, or was made later. */
    private boolean mayCover(Version held, Version change) {
        List<Version> made = holdings.facts(Fact.Written.class)
                .map(noted -> ((Fact.Written) noted.fact()).version())
                .toList();
        return held.compareTo(change) > 0 || made.lastIndexOf(held) > made.indexOf(change);
    }
}
