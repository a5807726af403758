package dev.anachron.page;

import dev.anachron.base.Counts;
import dev.anachron.page.VariantView.Picture;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.render.Pictures;
import dev.anachron.picture.render.Png;
import dev.anachron.picture.view.chart.elections.ElectionsChart;
import dev.anachron.report.Grouping;
import dev.anachron.report.text.Texts;

import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data of a site's front pages: the index, which lists the course's lessons, and the catalogue,
 * which lists every scenario with its question, answer and verdicts. One page may be both.
 *
 * @param file the file of this page
 * @param catalogue the file of the catalogue
 * @param course the name of the course
 * @param chapters the lessons of the course
 * @param advice which kind of data needs which consistency level
 * @param sayings sentences of course texts, and the scenarios that put them to the test
 * @param families all scenarios
 * @param topics by scenario, the words with which the course teaches it
 * @param order the names of the course's results, in the order in which they are copied
 */
public record SiteView(
        String version,
        String file,
        String catalogue,
        String course,
        List<Chapter> chapters,
        List<BreakIt> challenges,
        List<Experiment> experiments,
        List<Advice> advice,
        List<Saying> sayings,
        List<Family> families,
        Map<String, String> topics,
        List<String> order) {
    /** The file of the index. */
    public static final String INDEX = "index.html";

    /**
     * This placeholder is replaced by a count such as "12 lessons" in the name of a course, since a
     * site may have only some of them.
     */
    private static final String LESSON_COUNT_PLACEHOLDER = "{lessons}";

    /** The levels of difficulty of scenarios, the easiest first. */
    private static final List<String> LEVELS = List.of("first", "second", "advanced");

    public SiteView {
        course = course.replace(LESSON_COUNT_PLACEHOLDER, Counts.of(lessons(chapters), "lesson"));
        chapters = List.copyOf(chapters);
        advice = List.copyOf(advice);
        sayings = List.copyOf(sayings);
        families = List.copyOf(families);
    }

    /** A "Break it" exercise. */
    public record BreakIt(String name, String file, String title, String task) {}

    /** The page of a scenario's own sweep. */
    public record Experiment(String file, String question, String story) {}

    /** A part of the course. */
    public record Chapter(String title, List<Step> steps) {
        public Chapter {
            steps = List.copyOf(steps);
        }
    }

    /**
     * A lesson.
     *
     * @param number the lesson's place in the course, from 1
     * @param teaches what readers know afterwards
     * @param tasks the lesson's exercises
     * @param exercises the page on which they are done; empty if there is none
     * @param questions for an exam or an interview
     */
    public record Step(
            int number,
            Entry entry,
            String title,
            String address,
            String teaches,
            List<String> tasks,
            String exercises,
            List<Question> questions) {
        public Step {
            questions = List.copyOf(questions);
            tasks = List.copyOf(tasks);
        }
    }

    /** A question, its answer, and the run that proves it. */
    public record Question(String ask, String answer, Link proof) {}

    /** A kind of data, and the level that it needs. */
    public record Advice(String data, String need, String level) {}

    /**
     * A sentence of a course text.
     *
     * @param links the scenarios that put it to the test
     * @param result what comes out
     */
    public record Saying(String text, List<Link> links, String result) {
        public Saying {
            links = List.copyOf(links);
        }
    }

    /** A page with its name. */
    public record Link(String name, String address) {}

    /** Scenarios that belong together. */
    public record Family(String name, List<Entry> entries) {
        public Family {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A scenario.
     *
     * @param file the scenario's page
     * @param family the family that it belongs to
     * @param level its difficulty, in a word
     * @param story the stories of the scenario and of its variants
     */
    public record Entry(
            String file,
            String family,
            String level,
            String name,
            String question,
            String answer,
            String story,
            String seed,
            List<String> tags,
            List<VariantRow> verdicts,
            Thumbnail thumbnail) {
        private static final int VERDICTS_AT_MOST = 6;
        private static final int ANSWER_AT_MOST = 170;

        /** The first sentences of the answer. */
        public String brief() {
            return Texts.opening(answer, ANSWER_AT_MOST);
        }

        private String searched() {
            return Stream.of(
                            Stream.of(name, family, question, answer, story),
                            tags.stream(),
                            verdicts.stream().map(VariantRow::name))
                    .flatMap(texts -> texts)
                    .collect(Collectors.joining(" "));
        }

        /**
         * The verdicts for which a card has space. The card also shows the number of the others.
         */
        public List<VariantRow> shown() {
            boolean all = verdicts.size() <= VERDICTS_AT_MOST;
            return all ? verdicts : verdicts.subList(0, VERDICTS_AT_MOST - 1);
        }

        /**
         * The place of a variant on the scenario's page; the page itself if there is no such
         * variant.
         */
        public Link link(String variant) {
            return verdicts.stream()
                    .filter(row -> row.name().equals(variant))
                    .findFirst()
                    .map(row -> new Link(name + ", " + variant, file + "#" + row.anchor()))
                    .orElseGet(() -> new Link(name, file));
        }

        /** The scenario of that page. */
        public static Entry of(String family, String level, List<String> tags, PageView page) {
            List<VariantRow> rows =
                    page.variants().stream().map(VariantView::row).toList();
            String stories = Stream.concat(
                            Stream.of(page.story()), rows.stream().map(VariantRow::story))
                    .collect(Collectors.joining(" "));
            return new Entry(
                    page.imprint().scenario() + ".html",
                    family,
                    level,
                    page.imprint().scenario(),
                    page.question(),
                    page.answer(),
                    stories,
                    page.imprint().seed(),
                    tags,
                    rows,
                    Thumbnail.of(page));
        }
    }

    /**
     * A small picture.
     *
     * @param scene the scenario's own picture, as SVG; empty if nothing is to be seen in its runs
     * @param data a chart in its place, as an address; empty if there is none
     * @param alt for readers who cannot see it
     */
    public record Thumbnail(String scene, String data, String alt) {
        private static final int WIDTH = 480;

        /** What SVG needs in a file of its own, and not in a page. */
        private static final String XMLNS = " xmlns=\"http://www.w3.org/2000/svg\"";

        /** The most informative charts, the best first. */
        private static final List<String> PREFERRED_CHARTS = List.of(
                "staleness-distribution",
                "clock-error",
                "leaders",
                ElectionsChart.NAME,
                "operations");

        static Thumbnail of(PageView page) {
            String scene = page.shown().glance().narrow();
            return scene.isEmpty() ? chart(page) : new Thumbnail(scene.replace(XMLNS, ""), "", "");
        }

        private static Thumbnail chart(PageView page) {
            Stream<Picture> charts =
                    page.variants().stream().flatMap(variant -> variant.charts().stream());
            // A chart without data has a notice instead.
            List<Picture> all = Stream.concat(page.shownPictures().stream(), charts)
                    .filter(picture -> picture.figure().heading().notice().isEmpty())
                    .toList();
            return page.shownPictures().stream()
                    .findFirst()
                    .or(() -> PREFERRED_CHARTS.stream()
                            .flatMap(name -> named(all, name))
                            .findFirst())
                    .filter(picture -> Pictures.canPaint())
                    .map(picture -> of(picture.figure()))
                    .orElse(new Thumbnail("", "", ""));
        }

        private static Stream<Picture> named(List<Picture> all, String name) {
            return all.stream().filter(picture -> picture.name().equals(name));
        }

        private static Thumbnail of(Figure figure) {
            byte[] png = Png.render(figure.drawing(), WIDTH);
            String data = Base64.getEncoder().encodeToString(png);
            return new Thumbnail("", "data:image/png;base64," + data, figure.alt());
        }
    }

    /**
     * Groups the entries by family in alphabetical order; in each, the easiest scenarios come
     * first.
     */
    public static List<Family> families(List<Entry> entries) {

        Comparator<Entry> byLevel = Comparator.comparingInt(entry -> LEVELS.indexOf(entry.level()));
        var families = new TreeMap<>(Grouping.by(entries.stream().sorted(byLevel), Entry::family));
        return families.entrySet().stream()
                .map(family -> new Family(family.getKey(), family.getValue()))
                .toList();
    }

    /** The scenario of that name, if the site has it. */
    public static Optional<Entry> find(List<Entry> entries, String name) {
        return entries.stream().filter(entry -> entry.name().equals(name)).findFirst();
    }

    /** The text in which the search looks for a scenario. */
    public String searched(Entry entry) {
        return entry.searched() + " " + topics.getOrDefault(entry.name(), "");
    }

    /** The most frequent tags, as examples of what the search finds in this site. */
    public String examples() {
        return families.stream()
                .flatMap(family -> family.entries().stream())
                .flatMap(entry -> entry.tags().stream())
                .collect(Collectors.groupingBy(tag -> tag, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(3)
                .map(tag -> tag.getKey().replace('-', ' '))
                .collect(Collectors.joining(", "));
    }

    public boolean isIndex() {
        return file.equals(INDEX);
    }

    public boolean isCatalogue() {
        return file.equals(catalogue);
    }

    public String title() {
        return isIndex() && !course.isEmpty() ? course : scenarios() + " consistency experiments";
    }

    public int scenarios() {
        return families.stream().mapToInt(family -> family.entries().size()).sum();
    }

    /** The levels of the site's scenarios, if they differ. */
    public List<String> levels() {
        List<String> levels = LEVELS.stream()
                .filter(level -> families.stream()
                        .flatMap(family -> family.entries().stream())
                        .anyMatch(entry -> entry.level().equals(level)))
                .toList();
        return levels.size() > 1 ? levels : List.of();
    }

    /** Whether any lesson has questions. */
    public boolean asks() {
        return chapters.stream()
                .flatMap(chapter -> chapter.steps().stream())
                .anyMatch(step -> !step.questions().isEmpty());
    }

    public int lessons() {
        return lessons(chapters);
    }

    private static int lessons(List<Chapter> chapters) {
        return chapters.stream().mapToInt(chapter -> chapter.steps().size()).sum();
    }
}
