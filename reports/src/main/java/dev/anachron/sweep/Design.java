package dev.anachron.sweep;

import dev.anachron.report.content.JarChecksum;
import dev.anachron.scenario.Legend;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runs of a sweep: each of these seeds in each of the cells.
 *
 * @param scenario the scenario's name
 * @param version of Anachron
 * @param command the command that repeats the sweep
 * @param firstSeed the first seed
 * @param lastSeed the last seed; the sweep may end earlier
 * @param part the part of these seeds
 * @param cells the cells in order; those with the same combination follow each other
 * @param jars the jars that the command was given
 */
public record Design(
        String scenario,
        String version,
        String command,
        long firstSeed,
        long lastSeed,
        Part part,
        List<Cell> cells,
        List<JarChecksum> jars,
        Inputs inputs,
        Story story,
        Legend legend) {
    public Design {
        cells = List.copyOf(cells);
    }

    /**
     * A part of a sweep that several machines share: every {@code of}-th seed.
     *
     * @param index from 1
     * @param of the number of parts
     */
    public record Part(int index, int of) {
        /** The whole sweep. */
        public static final Part WHOLE = new Part(1, 1);
    }

    /**
     * Checksums of everything besides seeds and version that decides the runs; empty if
     * {@code summary.json} has no {@code inputs}.
     *
     * @param scenario of all combinations, with the values of their data files
     * @param code of the user's protocols and programs
     */
    public record Inputs(String scenario, String code) {
        /** Names the input that differs, if one does. */
        public Optional<String> difference(Inputs other) {
            if (!scenario.equals(other.scenario)) {
                return Optional.of("the scenario or one of its data files");
            }
            return code.equals(other.code) ? Optional.empty() : Optional.of("the code of --with");
        }
    }

    /** The design of the whole sweep. */
    public Design whole() {
        return with(Part.WHOLE, jars);
    }

    /**
     * This design with the jars of another part as well. Two builds of a jar seldom have one
     * checksum.
     */
    public Design withJarsOf(Design other) {
        Stream<JarChecksum> both = Stream.concat(jars.stream(), other.jars.stream());
        return with(part, both.distinct().toList());
    }

    private Design with(Part part, List<JarChecksum> jars) {
        return new Design(
                scenario, version, command, firstSeed, lastSeed, part, cells, jars, inputs, story,
                legend);
    }

    /** Whether both are equal except for their version, jars, inputs, story and legend. */
    public boolean isLike(Design other) {
        return other.equals(new Design(
                scenario,
                other.version,
                command,
                firstSeed,
                lastSeed,
                part,
                cells,
                other.jars,
                other.inputs,
                other.story,
                other.legend));
    }

    /** The number of seeds in this part. */
    public long seeds() {
        long all = Math.addExact(Math.subtractExact(lastSeed, firstSeed), 1);
        return Math.max(0, (all - part.index() + part.of()) / part.of());
    }

    /** The seed at that index, from 0, of this part. */
    public long seed(long index) {
        return firstSeed + part.index() - 1 + index * part.of();
    }

    /** The number of combinations in the grid; 1 without a grid. */
    public int choices() {
        return (int) cells.stream().map(Cell::sets).distinct().count();
    }
}
