package dev.anachron.cli.search;

import dev.anachron.base.SimTime;
import dev.anachron.cli.option.SweepArguments;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.spi.Spelling;
import dev.anachron.sweep.Design.Part;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that narrow a hunt, and limit its time. */
final class HuntArguments {
    private static final long USUAL_NANOS = SimTime.seconds(60);

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description =
                    "Search this long, for example 10m; 60s unless --runs is given. Variants share the time.")
    @Nullable
    Long nanos;

    @Option(
            names = "--runs",
            paramLabel = "N",
            converter = SweepArguments.CountConverter.class,
            description =
                    "Try this many runs of each variant. The same seed then gives the same result on any machine.")
    @Nullable
    Long runs;

    @Option(names = "--all", description = "Go on after a finding, and report each cause once.")
    boolean all;

    @Option(
            names = "--promise",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Judge only these: checkers, rules of steps, liveness, or numbers that 'expect' limits.")
    List<String> promises = new ArrayList<>();

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            split = ",",
            converter = FaultConverter.class,
            completionCandidates = FaultNames.class,
            description = "Use only these kinds of faults, for example crash,partition.")
    List<RandomFaultKind> faults = new ArrayList<>();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            converter = SweepArguments.JobsConverter.class,
            description = "Try only these sizes of the cluster.")
    List<Integer> nodes = new ArrayList<>();

    @Option(
            names = "--keep",
            paramLabel = "PART",
            split = ",",
            converter = PartConverter.class,
            description =
                    "Leave these as the scenario has them: nodes, latency, load, operations, retries, thresholds.")
    List<Scope.Part> kept = new ArrayList<>();

    @Option(
            names = "--vary",
            paramLabel = "SETTING[=V1,V2,…]",
            description =
                    "Let it change this setting of the protocol; may be given more than once.")
    List<String> varied = new ArrayList<>();

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            defaultValue = "1/1",
            converter = SweepArguments.PartConverter.class,
            description =
                    "Run the I-th of N parts. Each part tries other runs, and reports its own findings.")
    Part part;

    Scope scope() {
        Map<String, List<String>> settings = new TreeMap<>();
        for (String assignment : varied) {
            String[] sides = assignment.split("=", 2);
            settings.put(
                    sides[0].strip().replaceFirst("^cluster\\.settings\\.", ""),
                    sides.length == 1
                            ? List.of()
                            : Stream.of(sides[1].split(",", -1))
                                    .map(String::strip)
                                    .toList());
        }
        return new Scope(
                faults.stream().distinct().sorted().toList(), nodes, promises, kept, settings, all);
    }

    /** The budget of each variant; they share the time equally. */
    Hunt.Budget budget(int variants) {
        long time = nanos != null
                ? nanos / variants
                : runs == null ? USUAL_NANOS / variants : Hunt.Budget.UNLIMITED;
        return new Hunt.Budget(runs == null ? Hunt.Budget.UNLIMITED : runs, time, part);
    }

    /** Reads {@code 60s}. */
    static final class TimeConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String value) {
            try {
                return Math.min(Hunt.Budget.UNLIMITED, Quantities.positiveDuration(value));
            } catch (Malformed e) {
                throw new TypeConversionException(e.text());
            }
        }
    }

    /** The names for a shell's completion: only the kinds of faults that a hunt uses. */
    static final class FaultNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return RandomFaultKind.OF_HUNT.stream().map(RandomFaultKind::text).iterator();
        }
    }

    /** Reads a kind of fault. */
    static final class FaultConverter implements ITypeConverter<RandomFaultKind> {
        @Override
        public RandomFaultKind convert(String value) {
            return named(value, RandomFaultKind.OF_HUNT, "fault of a hunt");
        }
    }

    /** Reads a part of a scenario. */
    static final class PartConverter implements ITypeConverter<Scope.Part> {
        @Override
        public Scope.Part convert(String value) {
            return named(value, List.of(Scope.Part.values()), "part that a hunt changes");
        }
    }

    private static <E extends Enum<E>> E named(String value, List<E> all, String what) {
        List<String> names = all.stream().map(Spelling::of).toList();
        if (!names.contains(value.strip())) {
            throw new TypeConversionException(
                    "'" + value + "' is no " + what + Nearest.expectation(value, names));
        }
        return all.get(names.indexOf(value.strip()));
    }
}
