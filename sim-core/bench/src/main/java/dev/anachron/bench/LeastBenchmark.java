package dev.anachron.bench;

import dev.anachron.engine.LeastPingPong;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * How fast pp20 would be if processes and links took no time. The score is milliseconds per run.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 2, time = 1)
@Fork(
        value = 3,
        jvmArgsAppend = {"-XX:+UseSerialGC", "-Xms1g", "-Xmx1g", "-Xmn64m", "-XX:+AlwaysPreTouch"})
public class LeastBenchmark {
    private long seed;

    @Benchmark
    public long least() {
        return new LeastPingPong(PingPong.DURATION_NANOS, seed++).run();
    }

    @Benchmark
    public long plain() {
        return PingPong.run(Contender.PLAIN, seed++);
    }
}
