package dev.anachron.teach.course;

import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.page.LessonLinks;
import dev.anachron.page.SiteView;

import java.util.List;
import java.util.Map;

/**
 * The pages that a site will have. They are known before any run, so that each page can link to
 * the others.
 *
 * @param scenarios the names of its scenarios
 * @param exercises the names of the scenarios whose exercises have a page
 * @param scripts by scenario, the steps of its lesson
 */
public record SiteMap(
        Syllabus syllabus,
        List<String> scenarios,
        List<String> exercises,
        List<ChallengePage> challenges,
        Map<String, LessonScript> scripts) {
    private static final String CATALOGUE = "catalogue";

    public SiteMap {
        scenarios = List.copyOf(scenarios);
        exercises = List.copyOf(exercises);
        challenges = List.copyOf(challenges);
    }

    /** The file of a scenario's page. */
    static String page(String scenario) {
        return scenario + ".html";
    }

    /** The file that lists all scenarios: the index, if there is no lesson or a scenario has the catalogue's name. */
    String catalogue() {
        boolean taken = scenarios.stream().anyMatch(CATALOGUE::equalsIgnoreCase);
        return taken || lessons().isEmpty() ? SiteView.INDEX : page(CATALOGUE);
    }

    /** The file of a lesson's exercises; empty if there is none. */
    String exercisesOf(Lesson lesson) {
        return exercises.contains(lesson.scenario()) ? Courses.file(lesson) : "";
    }

    /** The links of the page in this file. */
    LessonLinks links(String file) {
        List<Lesson> lessons = lessons();
        for (int i = 0; i < lessons.size(); i++) {
            String lesson = page(lessons.get(i).scenario());
            String practice = exercisesOf(lessons.get(i));
            if (file.equals(lesson)
                    || file.equals(addressOf(lessons.get(i)))
                    || file.equals(practice)) {
                String next = i + 1 < lessons.size() ? addressOf(lessons.get(i + 1)) : "";
                String scenario = lessons.get(i).scenario();
                String challenge = challenges.stream()
                        .filter(one -> one.challenge().scenario().equals(scenario))
                        .map(ChallengePage::file)
                        .findFirst()
                        .orElse("");
                return new LessonLinks(
                        i + 1,
                        lessons.size(),
                        addressOf(lessons.get(i)),
                        lesson,
                        practice,
                        challenge,
                        next);
            }
        }
        return LessonLinks.NONE;
    }

    private List<Lesson> lessons() {
        return syllabus.lessons().stream()
                .filter(lesson -> scenarios.contains(lesson.scenario()))
                .toList();
    }

    public static String lessonPage(String scenario) {
        return page("lesson-" + scenario);
    }

    String addressOf(Lesson lesson) {
        return scripts.containsKey(lesson.scenario())
                ? lessonPage(lesson.scenario())
                : page(lesson.scenario()) + "#predict";
    }
}
