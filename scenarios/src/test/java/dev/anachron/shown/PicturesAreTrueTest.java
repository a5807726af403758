package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.audit.Audits;
import dev.anachron.audit.LateCopyAuditor;
import dev.anachron.base.SimTime;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Text;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the first pictures of generated scenarios with their traces. */
@Tag("long")
class PicturesAreTrueTest {
    private static final Pattern DELAY =
            Pattern.compile("(?:takes (\\d+) ms|^(\\d+) ms on the network)");
    private static final List<String> CLUSTERS = List.of(
            "protocol: raft",
            "protocol: raft, settings: { reads: local }",
            "protocol: quorum",
            "protocol: quorum, settings: { read-quorum: 1, write-quorum: 1 }",
            "protocol: primary-backup, settings: { replication: async }");
    private static final String SCENARIO = """
            duration: 4s
            seed: %d
            cluster: { nodes: 5, %s }
            clients:
              - { name: a, workload: register, rate: 10/s, timeout: 300ms }
              - { name: b, workload: { register: { reads: 100%% } }, rate: 10/s, timeout: 300ms%s }
            faults: [{ at: 1s, for: 2s, %s }]
            """;
    private static final double HALF_LANE = 16;

    private static int scenarios() {
        return Sample.isExhaustive() ? 200 : 20;
    }

    @Test
    void nodesStandOnTheirSideOfAPartition() throws Exception {
        Random random = new Random(1);
        int compared = 0;
        for (int seed = 1; seed <= scenarios(); seed++) {
            List<String> parties = new ArrayList<>(List.of("n1", "n2", "n3", "n4", "n5"));
            Collections.shuffle(parties, random);
            List<String> side = new ArrayList<>(parties.subList(0, 1 + random.nextInt(2)));
            List<String> other = new ArrayList<>(parties.subList(side.size(), parties.size()));
            List.of("a", "b")
                    .forEach(client -> (random.nextInt(3) == 0 ? other : side).add(client));
            String yaml = SCENARIO.formatted(
                    seed,
                    CLUSTERS.get(seed % CLUSTERS.size()),
                    "",
                    "partition: " + List.of(side, other));
            Shown shown = Shown.of(yaml);
            Map<String, Double> lanes = lanes(shown.page().shown().glance().drawing());
            Double cut = lanes.remove("network cut");
            if (cut == null) {
                continue;
            }
            compared++;
            Map<Long, Long> arrivals = arrivals(shown);
            // The trace knows the sides: the partition drops no message within one, and lets none
            // pass between them.
            for (Sent sent : shown.report()
                    .main()
                    .run()
                    .trace()
                    .of(Sent.class)
                    .filter(one -> one.atNanos() > 1.1 * SimTime.SECOND
                            && one.atNanos() < 2.9 * SimTime.SECOND)
                    .toList()) {
                Double from = lanes.get(sent.from().owner().name());
                Double to = lanes.get(sent.to().owner().name());
                if (from != null && to != null) {
                    assertThat(from < cut == to < cut)
                            .as(yaml + sent.line())
                            .isEqualTo(arrivals.containsKey(sent.id()));
                }
            }
        }
        assertThat(compared).isGreaterThan(scenarios() / 3);
    }

    @Test
    void anArrowAndALateCopyCarryTheirOwnDelays() throws Exception {
        Random random = new Random(2);
        Audits copies = new Audits();
        int compared = 0;
        for (int seed = 1; seed <= scenarios(); seed++) {
            String slow = "n" + (2 + random.nextInt(4));
            String delay = "delay: { %s: %s, by: %dms }"
                    .formatted(
                            random.nextInt(4) == 0 ? "from" : "to",
                            slow,
                            100 + random.nextInt(400));
            String yaml = SCENARIO.formatted(
                    seed,
                    seed % 2 == 0 ? "protocol: raft" : CLUSTERS.get(4),
                    ", consistency: eventual, sees: " + slow,
                    delay);
            // Patient clients have no outage, which would take the stale read's place.
            Shown patient = Shown.of(
                    yaml, "measure.deadline=2s", "clients.a.timeout=2s", "clients.b.timeout=2s");
            for (Shown shown : List.of(Shown.of(yaml), patient)) {
                Drawing picture = shown.page().shown().glance().drawing();
                new LateCopyAuditor(shown.report().main(), copies.of(yaml)).audit(picture);
                for (Text label : picture.texts()) {
                    Matcher millis = DELAY.matcher(label.words());
                    if (millis.find()) {
                        compared++;
                        long stated = Long.parseLong(millis.group(millis.group(1) == null ? 2 : 1));
                        assertThat(hasArrow(shown, picture, stated))
                                .as(yaml + label.words())
                                .isTrue();
                    }
                }
            }
        }
        assertThat(compared).isGreaterThan(scenarios() / 10);
        assertThat(copies.wrong()).isEmpty();
        assertThat(copies.met()).containsKeys("comes later", "gets the copy again");
    }

    /** Whether an arrow leads from the sender to the receiver of a message that took so long. */
    private static boolean hasArrow(Shown shown, Drawing picture, long millis) {
        Map<String, Double> lanes = lanes(picture);
        Map<Long, Long> arrivals = arrivals(shown);
        List<Segment> lines = picture.marks().stream()
                .flatMap(mark ->
                        mark instanceof Mark.Lines some ? some.lines().stream() : Stream.empty())
                .toList();
        return shown.report()
                .main()
                .run()
                .trace()
                .of(Sent.class)
                .filter(sent -> Math.round(SimTime.toMillis(
                                arrivals.getOrDefault(sent.id(), 0L) - sent.atNanos()))
                        == millis)
                .anyMatch(sent -> lines.stream()
                        .anyMatch(line -> Math.abs(line.y()
                                                - lanes.getOrDefault(sent.from().name(), -99.0))
                                        <= HALF_LANE
                                && Math.abs(line.endY()
                                                - lanes.getOrDefault(sent.to().name(), -99.0))
                                        <= HALF_LANE));
    }

    private static Map<Long, Long> arrivals(Shown shown) {
        return shown.report()
                .main()
                .run()
                .trace()
                .of(Delivered.class)
                .collect(Collectors.toMap(Delivered::id, Delivered::atNanos, Math::min));
    }

    /**
     * The height of each name at the left edge. A client's name also stands beside the strip, which
     * is above the lanes.
     */
    private static Map<String, Double> lanes(Drawing picture) {
        return picture.texts().stream()
                .filter(text ->
                        text.box().x() < 100 || text.words().matches("network cut( between.*)?"))
                .collect(Collectors.toMap(
                        text -> text.words().replaceFirst(" between.*", ""),
                        text -> text.box().y() + text.box().height() / 2,
                        Math::max,
                        HashMap::new));
    }
}
