package dev.anachron.check.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MergedQuantilesTest {
    @Test
    void addedSamplesRankAsIfAllWereSortedTogether() {
        Random random = new Random(1);
        List<Quantiles.Sample> samples = Stream.generate(
                        () -> new Quantiles.Sample(random.nextInt(50), random.nextInt(3) == 0))
                .limit(30)
                .toList();
        for (int split = 0; split <= samples.size(); split++) {
            assertThat(new Quantiles(samples.subList(0, split))
                            .plus(samples.subList(split, samples.size())))
                    .usingRecursiveComparison()
                    .isEqualTo(new Quantiles(samples));
        }
    }
}
