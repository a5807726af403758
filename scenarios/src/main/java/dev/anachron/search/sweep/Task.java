package dev.anachron.search.sweep;

import java.io.Serializable;

/**
 * A seed with a combination of the grid. All variants of the scenario run with it.
 *
 * @param choice the index of the combination, from 0
 * @param seed the seed
 */
public record Task(int choice, long seed) implements Serializable {}
