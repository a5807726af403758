package dev.anachron.page;

import java.util.List;

/**
 * The data for the page of a lesson with scripted steps, which its template renders.
 *
 * @param steps as JSON
 * @param films one for each variant, packed
 * @param charts as SVG, in the order of the steps that show them
 */
public record LessonView(
        String title, String steps, List<String> films, List<String> charts, LessonLinks links) {}
