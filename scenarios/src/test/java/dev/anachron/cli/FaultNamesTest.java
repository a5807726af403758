package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultNamesTest {
    @Test
    void amongManyFaultsNoNameMovesAwayFromItsFault(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), """
                duration: 6s
                cluster: { protocol: primary-backup, nodes: 3 }
                clients: [{ name: c, workload: register, rate: 20/s }]
                faults:
                  - { at: 2100ms, for: 700ms, partition: [[n1], [others]] }
                  - { at: 2200ms, for: 50ms, pause: n2 }
                  - { at: 2300ms, for: 50ms, pause: n3 }
                """);
        Ran.of("run", file.toString(), "--svg", "--out", folder.resolve("out").toString());
        String svg = Files.readString(folder.resolve("out/charts/why.svg"));
        double from = middles(svg, "2 s").get(0);
        double to = middles(svg, "3 s").get(0);
        assertThat(middles(svg, "[^<]*(cut|paused) for [^<]*"))
                .isNotEmpty()
                .allSatisfy(x -> assertThat(x).isBetween(from, to));
    }

    private static List<Double> middles(String svg, String text) {
        return Pattern.compile("\"middle\" x=\"([0-9.]+)\"[^>]*>" + text + "<")
                .matcher(svg)
                .results()
                .map(one -> Double.parseDouble(one.group(1)))
                .toList();
    }
}
