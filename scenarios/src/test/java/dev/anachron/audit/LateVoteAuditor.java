package dev.anachron.audit;

import dev.anachron.base.SimTime;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares "a vote needed 428 ms" in an answer with the requests of the candidate and their
 * replies.
 */
record LateVoteAuditor(Judged judged, Audits audits) {
    private static final Pattern LATE = Pattern.compile(
            "(\\w+) timed out after ([\\d.]+ m?s), but (a vote|even a refusal) needed (\\d+) ms on the network between (\\w+) and (\\w+)");

    void audit(String answer) {
        Matcher told = LATE.matcher(answer);
        if (told.find()) {
            String candidate = told.group(1);
            String voter = told.group(told.group(5).equals(candidate) ? 6 : 5);
            audits.expect(
                    told.group(3),
                    answer,
                    stoodAgain(candidate, told.group(2))
                            && took(
                                    candidate,
                                    voter,
                                    told.group(3).equals("a vote"),
                                    Long.parseLong(told.group(4))));
        }
    }

    private boolean stoodAgain(String candidate, String length) {
        List<Noted> roles = judged.run()
                .trace()
                .of(Noted.class)
                .filter(one -> one.node().name().equals(candidate)
                        && one.fact() instanceof Fact.Role role
                        && role.stands())
                .toList();
        return IntStream.range(1, roles.size())
                .mapToObj(i ->
                        SimTime.length(roles.get(i).atNanos() - roles.get(i - 1).atNanos()))
                .anyMatch(length::equals);
    }

    private boolean took(String candidate, String voter, boolean granted, long millis) {
        Trace trace = judged.run().trace();
        Map<Long, Sent> sent = trace.of(Sent.class)
                .collect(Collectors.toMap(Sent::id, one -> one, (one, again) -> one));
        Map<Integer, Delivered> requests = trace.of(Delivered.class)
                .filter(got ->
                        got.from().name().equals(candidate) && got.to().name().equals(voter))
                .collect(Collectors.toMap(Delivered::number, one -> one));
        for (Delivered reply : trace.of(Delivered.class)
                .filter(got -> got.to().name().equals(candidate))
                .toList()) {
            Sent back = sent.get(reply.id());
            Delivered request = back == null ? null : requests.get(back.cause());
            Sent there = request == null ? null : sent.get(request.id());
            if (back != null && request != null && there != null) {
                long nanos = request.arrivedNanos()
                        - there.atNanos()
                        + reply.arrivedNanos()
                        - back.atNanos();
                if (Math.abs(nanos / 1e6 - millis) < 1
                        && (granted ? voted(request) : refused(request))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean voted(Delivered request) {
        return judged.run()
                .trace()
                .of(Noted.class)
                .anyMatch(
                        one -> one.cause() == request.number() && one.fact() instanceof Fact.Voted);
    }

    private boolean refused(Delivered request) {
        return !voted(request)
                && judged.run().trace().reasons().stream()
                        .anyMatch(one -> one.cause() == request.number()
                                && one.kind() == Reason.Kind.REFUSES);
    }
}
