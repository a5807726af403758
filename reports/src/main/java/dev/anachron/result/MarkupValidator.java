package dev.anachron.result;

import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;

import java.util.regex.Pattern;

/**
 * Checks that text which a page includes without escaping has the form that Anachron writes. A
 * stored page may come from an untrusted source.
 */
final class MarkupValidator {
    private static final Pattern FILM = Pattern.compile("[A-Za-z0-9+/=]*");
    private static final Pattern TAG = Pattern.compile("<[^>]*>?");
    private static final Pattern DRAWN = Pattern.compile(
            "</?(?:svg|rect|path|text|tspan|title)"
                    + "(?: (?:xmlns|role|viewBox|aria-label|class|x|y|dx|width|height|d|data-op|data-omitted|text-anchor"
                    + "|font-size|font-weight|fill-opacity|stroke-width|stroke-linejoin|stroke-dasharray)=\"[^\"<>]*\""
                    + "| (?:fill|stroke)=\"(?:none|currentColor|#[0-9a-f]{6}|var\\(--[a-z-]+, #[0-9a-f]{6}\\))\")*/?>");

    private MarkupValidator() {}

    static boolean page(PageView page) {
        return page.variants().stream().allMatch(MarkupValidator::variant);
    }

    private static boolean variant(VariantView variant) {
        return FILM.matcher(variant.film()).matches()
                && drawing(variant.timeline().overview())
                && drawing(variant.timeline().closeUp())
                && drawing(variant.glance().wide())
                && drawing(variant.glance().narrow())
                && drawing(variant.glance().bare())
                && drawing(variant.steps().wide())
                && drawing(variant.steps().narrow());
    }

    private static boolean drawing(String svg) {
        return TAG.matcher(svg)
                .results()
                .allMatch(tag -> DRAWN.matcher(tag.group()).matches());
    }
}
