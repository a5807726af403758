package dev.anachron.teach.course;

import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.page.LessonLinks;
import dev.anachron.page.SiteView;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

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

    /**
     * The file that lists all scenarios: the index, if there is no lesson or a scenario has the
     * catalogue's name.
     */
    String catalogue() {
        boolean nameTaken = scenarios.stream().anyMatch(CATALOGUE::equalsIgnoreCase);
        return nameTaken || lessons().isEmpty() ? SiteView.INDEX : page(CATALOGUE);
    }

    /** The file of a lesson's exercises; empty if there is none. */
    String exercisesOf(Lesson lesson) {
        return exercises.contains(lesson.scenario()) ? Courses.file(lesson) : "";
    }

    /**
     * The links from the page in this file to its lesson, exercises and next lesson; none if it
     * belongs to no lesson.
     */
    LessonLinks links(String file) {
        List<Lesson> lessons = lessons();
        for (int i = 0; i < lessons.size(); i++) {
            String lesson = page(lessons.get(i).scenario());
            String practice = exercisesOf(lessons.get(i));
            List<String> challengeFiles = challengesOf(lessons.get(i));
            if (challengeFiles.contains(file)
                    || List.of(lesson, addressOf(lessons.get(i)), practice).contains(file)) {
                String next = i + 1 < lessons.size() ? addressOf(lessons.get(i + 1)) : "";
                int challengesDone = challengeFiles.indexOf(file) + 1;
                return new LessonLinks(
                        i + 1,
                        lessons.size(),
                        addressOf(lessons.get(i)),
                        lesson,
                        challengesDone == 0 ? practice : "",
                        challengesDone < challengeFiles.size()
                                ? challengeFiles.get(challengesDone)
                                : "",
                        next,
                        order());
            }
        }
        return LessonLinks.NONE;
    }

    /** By scenario, the link to its lesson. */
    public Map<String, SiteView.Link> lessonLinks() {
        Map<String, SiteView.Link> links = new TreeMap<>();
        int number = 0;
        for (Lesson lesson : lessons()) {
            links.putIfAbsent(
                    lesson.scenario(),
                    new SiteView.Link("Open lesson " + ++number, addressOf(lesson)));
        }
        return links;
    }

    /**
     * The names under which browsers keep results, in the order of the course: lesson, report,
     * exercises, "Break it".
     */
    List<String> order() {
        List<String> names = new ArrayList<>();
        for (Lesson lesson : lessons()) {
            String scenario = lesson.scenario();
            names.addAll(List.of(lessonPage(scenario), page(scenario), scenario));
            challenges.stream()
                    .filter(challenge -> challenge.challenge().scenario().equals(scenario))
                    .forEach(challenge -> names.add(challenge.name()));
        }
        return names;
    }

    /** By scenario, the text of its lesson and questions, so that a search of the site finds it. */
    Map<String, String> topics() {
        Map<String, String> topics = new TreeMap<>();
        BiConsumer<String, String> add = (scenario, words) ->
                topics.merge(scenario, words, (some, more) -> some + " " + more);
        for (Lesson lesson : lessons()) {
            add.accept(lesson.scenario(), lesson.teaches());
            LessonScript script = scripts.get(lesson.scenario());
            if (script != null) {
                add.accept(lesson.scenario(), script.title());
                script.steps().stream()
                        .filter(step -> !step.term().isEmpty())
                        .forEach(step ->
                                add.accept(lesson.scenario(), step.term() + " " + step.say()));
            }
            for (Syllabus.Question asked : lesson.questions()) {
                boolean proven = scenarios.contains(asked.scenario());
                add.accept(proven ? asked.scenario() : lesson.scenario(), asked.ask());
            }
        }
        return topics;
    }

    private List<String> challengesOf(Lesson lesson) {
        return challenges.stream()
                .filter(challenge -> challenge.challenge().scenario().equals(lesson.scenario()))
                .map(ChallengePage::file)
                .toList();
    }

    /**
     * The redirects of the site: the file of each page that may be missing, with the address that
     * replaces it.
     */
    public Map<String, String> retired(boolean wholeCourse) {
        Map<String, String> pages = new TreeMap<>();
        for (Lesson lesson : lessons()) {
            pages.put(Courses.file(lesson), addressOf(lesson));
        }
        String dropped = "blocked-coordinator";
        if (wholeCourse || scenarios.contains(dropped)) {
            String instead = scenarios.contains(dropped) ? page(dropped) : SiteView.INDEX;
            pages.putAll(Map.of(page("break-" + dropped), instead, page(dropped), instead));
        }
        scenarios.forEach(name -> pages.remove(page(name)));
        return pages;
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
