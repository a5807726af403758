package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.client.Guarantee;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.ReadPolicy;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Faults;
import dev.anachron.fault.Targets;
import dev.anachron.fault.partition.Shaped;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.measured.Fits;
import dev.anachron.load.measured.RoundTrips;
import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.section.LatencyReader;
import dev.anachron.load.section.Limit;
import dev.anachron.load.section.NetworkReader;
import dev.anachron.load.section.ScriptReader;
import dev.anachron.load.systems.SystemProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages on scenarios forget no key that the readers know. */
class ReferenceTest {
    private static final List<String> PAGES =
            List.of("scenario.md", "cluster.md", "clients.md", "faults.md", "keys.md");

    static Stream<String> words() {
        return Stream.of(
                        ScenarioReader.KEYS,
                        ClusterReader.KEYS,
                        NetworkReader.KEYS,
                        NetworkReader.LINK_KEYS,
                        RoundTrips.NAMES,
                        SystemProfile.NAMES,
                        RoundTrips.NAMES.stream()
                                .flatMap(name -> RoundTrips.named(name).regions().stream())
                                .toList(),
                        FaultsReader.TIMES,
                        FaultsReader.FILTER,
                        Shaped.SHAPES,
                        ClientsReader.KEYS,
                        ScriptReader.KEYS,
                        LatencyReader.FORMS,
                        Fits.NAMES,
                        Faults.ALL.stream().map(FaultKind::name).toList(),
                        Targets.ROLES,
                        ReadPolicies.ALL.stream().map(ReadPolicy::name).toList(),
                        Arrays.stream(Guarantee.values()).map(Guarantee::text).toList())
                .flatMap(List::stream)
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("words")
    void aPageHasTheWord(String word) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String page : PAGES) {
            text.append(Files.readString(Path.of("../docs/reference", page)));
        }
        assertThat(text).containsPattern("[`{ ]" + word + "[`:]");
    }

    @ParameterizedTest
    @EnumSource(Limit.class)
    void theManualHasTheLimit(Limit limit) throws IOException {
        assertThat(Files.readString(Path.of("../docs/reference/limits.md")).replaceAll("\\s+", " "))
                .contains(String.format(Locale.ROOT, " %,d %s", limit.most(), limit.what()));
    }
}
