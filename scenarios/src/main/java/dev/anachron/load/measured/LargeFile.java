package dev.anachron.load.measured;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.text.SourcePosition;
import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A file with more values than a scenario can hold, reduced to the means of equal slices of its
 * sorted values. That keeps the mean, and each percentile to a hundredth of a percent.
 *
 * @param notices the notices from reading the file
 */
record LargeFile(Version version, int count, List<Long> nanos, Problems notices) {
    /** A command loads its scenario many times, and reading a million values takes seconds. */
    private static final Map<Version, LargeFile> CACHE = new ConcurrentHashMap<>();

    /** A file as it is now, and how it is read. */
    record Version(String path, long bytes, long modifiedMillis, MeasuredColumn.Choice choice) {
        static Version of(String path, MeasuredColumn.Choice choice) {
            File file = new File(path);
            return new Version(path, file.length(), file.lastModified(), choice);
        }
    }

    static @Nullable LargeFile known(Version version) {
        return CACHE.get(version);
    }

    /** Null if a value cannot be read, which is reported. */
    static @Nullable LargeFile of(Version version, List<Tree> values, Problems problems) {
        long[] sorted = new long[values.size()];
        for (int i = 0; i < sorted.length; i++) {
            Long value = Fields.scalar(values.get(i), Quantities::duration, problems);
            if (value == null) {
                return null;
            }
            sorted[i] =
                    Math.max(SimTime.MICRO, value); // among so many, a few are rounded to nothing
        }
        Arrays.sort(sorted);
        int slices = MeasuredFiles.VALUES_AT_MOST;
        List<Long> means = new ArrayList<>();
        for (long slice = 0; slice < slices; slice++) {
            // Positions are scaled to whole numbers: each value is 'slices' wide, and each slice
            // 'sorted.length'. A value counts by its overlap with the slice.
            long from = slice * sorted.length;
            long to = from + sorted.length;
            double sum = 0;
            for (long i = from / slices; i * slices < to; i++) {
                sum += (double) sorted[(int) i]
                        * (Math.min(to, (i + 1) * slices) - Math.max(from, i * slices));
            }
            means.add(Math.round(sum / sorted.length));
        }
        LargeFile file = new LargeFile(version, sorted.length, means, problems);
        CACHE.put(version, file);
        return file;
    }

    Tree values(SourcePosition place, Problems problems) {
        problems.addAll(notices);
        problems.notice(
                place,
                "the " + Digits.grouped(count) + " values of " + version.path + " are reduced to "
                        + Digits.grouped(nanos.size())
                        + " with the same mean, and the same percentiles up to p99.99");
        return new Tree.Items(
                place,
                nanos.stream()
                        .<Tree>map(duration -> new Tree.Scalar(place, duration + "ns"))
                        .toList());
    }
}
