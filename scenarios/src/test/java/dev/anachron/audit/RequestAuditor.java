package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the claims about the requests and answers of one operation. */
record RequestAuditor(Trace trace, Operation operation) {

    boolean isTrue(ReplicationClaim.OfRequest claim) {
        switch (claim) {
            case ReplicationClaim.Executed executed -> {
                List<Version> versions = versions(executed.atNanos());
                return executed.again() == (versions.indexOf(executed.version()) > 0)
                        && trace.events().stream()
                                .anyMatch(event -> event.atNanos() == executed.atNanos()
                                        && event.place().equals(executed.node().name())
                                        && version(event).equals(executed.version()))
                        && versions.contains(executed.version());
            }
            case ReplicationClaim.Retried retried -> {
                return retried.atNanos() <= operation.returnedNanos()
                        && requests()
                                .skip(1)
                                .anyMatch(sent -> sent.atNanos() == retried.atNanos()
                                        && sent.to().equals(retried.node()));
            }
            case ReplicationClaim.GaveUp _ -> {
                return operation.outcome() == Outcome.INFO
                        && claim.atNanos() == operation.returnedNanos();
            }
            case ReplicationClaim.Believed believed -> {
                Stream<TraceEvent> before = trace.events().stream()
                        .takeWhile(event -> !(event instanceof TraceEvent.Completed end
                                && end.operation() == operation.id()));
                return claim.atNanos() == operation.returnedNanos()
                        && trace.aftermath().liars().containsAll(believed.nodes())
                        && answers(before, operation.value())
                                .map(Delivered::from)
                                .distinct()
                                .sorted()
                                .toList()
                                .equals(believed.nodes());
            }
            case ReplicationClaim.Contradicted late -> {
                List<Delivered> honest = answers(trace.events().stream(), late.value())
                        .filter(got -> got.atNanos() >= operation.returnedNanos()
                                && !trace.aftermath().liars().contains(got.from()))
                        .toList();
                return !honest.isEmpty()
                        && honest.get(0).atNanos() == late.atNanos()
                        && !late.value().equals(operation.value())
                        && honest.stream()
                                .map(Delivered::from)
                                .distinct()
                                .sorted()
                                .toList()
                                .equals(late.nodes());
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private Stream<Sent> requests() {
        return trace.events().stream()
                .dropWhile(event -> !(event instanceof TraceEvent.Invoked invoked
                        && invoked.operation() == operation.id()))
                .takeWhile(event -> !(event instanceof TraceEvent.Completed end
                        && end.operation() == operation.id()))
                .flatMap(event -> event instanceof Sent sent
                                && sent.from().equals(operation.client())
                                && sent.message() instanceof Request
                        ? Stream.of(sent)
                        : Stream.empty());
    }

    private long serial() {
        return requests()
                .mapToLong(sent -> ((Request) sent.message()).serial())
                .findFirst()
                .orElse(-1);
    }

    private Stream<Delivered> answers(Stream<TraceEvent> events, Value value) {
        long serial = serial();
        return events.flatMap(event -> event instanceof Delivered got
                        && got.to().equals(operation.client())
                        && got.message() instanceof Response.Done done
                        && done.serial() == serial
                        && done.value().equals(value)
                ? Stream.of(got)
                : Stream.empty());
    }

    /** The versions that nodes had given to the request by a moment, in order. */
    List<Version> versions(long untilNanos) {
        long serial = serial();
        Pattern named =
                Pattern.compile("\\b" + Pattern.quote(operation.client() + "#" + serial) + "\\b");
        Map<NodeId, Long> serving = new TreeMap<>();
        Set<Version> versions = new LinkedHashSet<>();
        trace.events().stream()
                .takeWhile(event -> event.atNanos() <= untilNanos)
                .forEach(event -> {
                    if (event instanceof Delivered got
                            && got.message() instanceof Request request
                            && request.client().equals(operation.client())
                            && request.command().equals(operation.command())) {
                        serving.put(got.to(), request.serial());
                    }
                    boolean written = event instanceof Noted noted
                            && noted.fact() instanceof Fact.Written write
                            && write.client().equals(operation.client())
                            && write.command().equals(operation.command())
                            && serving.getOrDefault(noted.node(), 0L) == serial;
                    boolean applied = event instanceof Noted noted
                            && noted.fact() instanceof Fact.Apply apply
                            && apply.effective()
                            && named.matcher(apply.content().text()).find();
                    boolean answered = event instanceof Sent sent
                            && sent.to().equals(operation.client())
                            && sent.message() instanceof Response.Done done
                            && done.serial() == serial;
                    if (written || applied || answered) {
                        versions.add(version(event));
                    }
                });
        return List.copyOf(versions);
    }

    private static Version version(TraceEvent event) {
        if (event instanceof Noted noted) {
            return noted.fact() instanceof Fact.Written write
                    ? write.version()
                    : noted.fact() instanceof Fact.Apply apply ? apply.entry() : Version.NONE;
        }
        return event instanceof Sent sent && sent.message() instanceof Response.Done done
                ? done.version()
                : Version.NONE;
    }
}
