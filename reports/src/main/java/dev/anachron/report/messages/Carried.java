package dev.anachron.report.messages;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Words additions to a request's arrow labels: the version that a read demanded, or what a writer
 * had read. Each is empty unless it decided the result.
 */
public record Carried(MessageDiagram diagram) {
    /** {@code , at least v4} or {@code , had read "D2"}. */
    public String by(Operation request) {
        return isContested(request)
                ? contextWords(request)
                : text(", at least v", demandedVersion(request));
    }

    /**
     * {@code , v4} for the label of an answer, if the request demanded a version or a read of the
     * same client demands this one.
     */
    public String back(Operation request) {
        Version got = request.isRead() ? request.position() : request.version();
        boolean passedOn = diagram.requests().stream()
                .anyMatch(read -> read.client().equals(request.client())
                        && demandedVersion(read).equals(got));
        return passedOn || !demandedVersion(request).equals(Version.NONE) ? text(", v", got) : "";
    }

    /**
     * The least version that a read asked for, but only if a replica refused the read or kept it
     * waiting.
     */
    private Version demandedVersion(Operation request) {
        boolean decides = LaneNotes.isSlow(request)
                || sent(request, Response.class)
                        .anyMatch(response -> response instanceof Response.Behind
                                || response instanceof Response.Lost);
        return sent(request, Request.class)
                .filter(_ -> decides)
                .map(Request::atLeast)
                .findFirst()
                .orElse(Version.NONE);
    }

    /**
     * Whether the diagram has another write of the same object, and contexts that decide whether
     * the two are concurrent.
     */
    private boolean isContested(Operation request) {
        return request.command() instanceof Command.Write write
                && diagram.requests().stream()
                        .anyMatch(other -> other.id() != request.id()
                                && other.command() instanceof Command.Write rival
                                && rival.key().equals(write.key()))
                && diagram.arrows().stream().anyMatch(arrow -> switch (arrow.message()) {
                    case Request asked -> !asked.context().isNone();
                    case Response.Done done -> !done.context().isNone();
                    default -> false;
                });
    }

    /** A context in terms of values, since nobody reads a vector at a glance. */
    private String contextWords(Operation write) {
        History history = diagram.judged().history();
        return sent(write, Request.class)
                .findFirst()
                .map(asked -> history.sourcesOf(asked.context(), write))
                .map(all -> all.isEmpty()
                        ? ", had read nothing"
                        : sourceWords(all.getLast()) + (all.size() > 1 ? " and knew more" : ""))
                .orElse("");
    }

    private static String sourceWords(Operation source) {
        return switch (source.command()) {
            case Command.Write own -> ", had written " + brief(own.value());
            case Command.Read _ -> ", had read " + brief(source.value());
            default -> ", knew its own " + source.command().function();
        };
    }

    private static String brief(Value value) {
        return Value.isEmpty(value) ? "nothing" : Shortening.of(Value.brief(value), 24);
    }

    private static String text(String words, Version version) {
        return version.equals(Version.NONE) ? "" : words + version.position();
    }

    private <M> Stream<M> sent(Operation request, Class<M> kind) {
        return diagram.exchanges().stream()
                .filter(exchange -> exchange.request().equals(Optional.of(request)))
                .flatMap(exchange -> exchange.arrows().stream().map(Arrow::message))
                .filter(kind::isInstance)
                .map(kind::cast);
    }
}
