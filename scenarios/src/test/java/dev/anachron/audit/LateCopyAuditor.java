package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Text;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the words of a first picture on a copy that comes after a read with the trace. Values
 * must be unique.
 */
public record LateCopyAuditor(Judged judged, Audits audits) {
    private static final Pattern LATER = Pattern.compile("(\\w+) comes (\\d+) ms later");
    private static final Pattern GETS = Pattern.compile(
            "(\\w+) gets the copy of (\\w+)( again)?.* copy of \\2 takes (\\d+) ms");

    public void audit(Drawing picture) {
        String words = picture.texts().stream().map(Text::words).collect(Collectors.joining(" "));
        Matcher later = LATER.matcher(words);
        while (later.find()) {
            audits.expect(
                    "comes later",
                    later.group(),
                    comesLater(later.group(1), Long.parseLong(later.group(2))));
        }
        Matcher gets = GETS.matcher(words);
        if (gets.find()) {
            boolean again = gets.group(3) != null;
            audits.expect(
                    again ? "gets the copy again" : "gets the copy",
                    gets.group(),
                    again != cameWith(gets.group(1), gets.group(2), Long.parseLong(gets.group(4))));
        }
    }

    /** A node answered a read with another value, and first had this one so much later. */
    private boolean comesLater(String value, long millis) {
        Trace trace = judged.run().trace();
        return writes(value)
                .anyMatch(write -> judged.run()
                        .history()
                        .reads()
                        .filter(read ->
                                !read.value().text().equals(value) && read.servedBy() != null)
                        .anyMatch(read -> arrival(read.servedBy(), write.version()).stream()
                                .anyMatch(came -> trace.of(Sent.class)
                                        .anyMatch(sent -> isAnswer(sent, read)
                                                && millis(came.atNanos() - sent.atNanos())
                                                        == millis))));
    }

    private static boolean isAnswer(Sent sent, Operation read) {
        return sent.from().equals(read.servedBy())
                && sent.to().equals(read.client())
                && read.invokedNanos() <= sent.atNanos()
                && sent.atNanos() <= read.returnedNanos();
    }

    private Optional<Noted> arrival(@Nullable NodeId node, Version version) {
        return judged.run()
                .trace()
                .of(Noted.class)
                .filter(noted -> noted.node().equals(node)
                        && ((noted.fact() instanceof Fact.Append append
                                        && append.entry().equals(version))
                                || (noted.fact() instanceof Fact.Stored stored
                                        && stored.version().equals(version))))
                .findFirst();
    }

    /** Whether the node first had the value from a message that took this long. */
    private boolean cameWith(String node, String value, long millis) {
        Trace trace = judged.run().trace();
        Map<Long, Long> sentNanos =
                trace.of(Sent.class).collect(Collectors.toMap(Sent::id, Sent::atNanos, Math::min));
        return writes(value)
                .flatMap(write -> arrival(new NodeId(node), write.version()).stream())
                .anyMatch(noted -> trace.of(Delivered.class)
                        .anyMatch(got -> got.number() == noted.cause()
                                && millis(got.atNanos() - sentNanos.getOrDefault(got.id(), 0L))
                                        == millis));
    }

    private Stream<Operation> writes(String value) {
        return judged.run().history().operations().stream()
                .filter(write -> !write.isRead() && write.command().text().endsWith("=" + value));
    }

    private static long millis(long nanos) {
        return Math.round(nanos / 1e6);
    }
}
