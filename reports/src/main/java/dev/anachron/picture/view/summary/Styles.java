package dev.anachron.picture.view.summary;

import dev.anachron.picture.model.Style.Classes;
import dev.anachron.picture.model.TextStyle;

import java.util.List;

/** The classes of {@code .scene} in the page's style sheet. */
final class Styles {
    static final Classes WIDE = new Classes("scene wide");
    static final Classes NARROW = new Classes("scene narrow");
    static final Classes BARE = new Classes("scene bare");
    static final Classes GROUND = new Classes("ground");
    static final Classes GRID = new Classes("grid");
    static final Classes LANE = new Classes("lane");
    static final Classes LENS = new Classes("lens");
    static final Classes NUMBER = new Classes("number");
    static final Classes ANSWERS = new Classes("told");
    static final Classes WRONG = new Classes("wrong");
    static final Classes FAULT = new Classes("tape");
    static final Classes FAULT_STRIPES = new Classes("tape dark");
    static final Classes HAS = new Classes("has");
    static final Classes LEADS = new Classes("leads");
    static final Classes BELIEVES = new Classes("believes");
    static final Classes MESSAGE = new Classes("letter");
    static final Classes MINOR_MESSAGE = new Classes("letter thin");
    static final Classes HEAD = new Classes("head");
    static final Classes LOST = new Classes("lost");
    static final Classes ORDER = new Classes("order");

    static final TextStyle MUTED = TextStyle.of(13, false, "m");
    static final TextStyle SMALL = TextStyle.of(13, false, "small");
    static final TextStyle BOLD = TextStyle.of(13, true, "b");
    static final TextStyle BIG = TextStyle.of(15, true, "big");

    /** The colour of a text about an error. */
    static final Classes ERROR = new Classes("w");

    /** The colours of texts on a dark bar, on a light one, and on the ground. */
    static final Classes ON_DARK = new Classes("on");

    static final Classes ON_LIGHT = new Classes("over");
    static final Classes ON_GROUND = new Classes("halo");

    /** A text on the ground, and one about an error. */
    static final TextStyle NOTE = BOLD.and(ON_GROUND);

    static final TextStyle ERROR_NOTE = BOLD.and(ERROR).and(ON_GROUND);

    /** A text on a dark bar. */
    static final TextStyle INVERSE = BOLD.and(ON_DARK);

    private Styles() {}

    /** The first of these texts that fits into a bar in bold letters; empty if none does. */
    static String fitting(List<String> texts, double width) {
        return texts.stream()
                .filter(text -> BOLD.width(text) + 8 < width)
                .findFirst()
                .orElse("");
    }
}
