package dev.anachron.picture.view.summary;

import java.util.List;

import dev.anachron.picture.view.chart.Windows;

/** The cause that a story has found. */
public sealed interface PictureCause {
    PictureCause NONE = new None();

    record None() implements PictureCause {}

    record Queue(String node, Windows windows, List<Integer> lengths) implements PictureCause {}
}
