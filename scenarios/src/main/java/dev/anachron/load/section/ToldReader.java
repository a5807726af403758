package dev.anachron.load.section;

import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.AimedSlide;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Sentence.Blank;
import dev.anachron.scenario.Sentence.Named;
import dev.anachron.scenario.Sentence.Part;
import dev.anachron.scenario.Sentence.Words;
import dev.anachron.scenario.Told;
import dev.anachron.scenario.Told.Question;
import dev.anachron.text.Nearest;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a scenario's author tells readers: {@code answer:} (sentences with <i>blanks</i> for
 * measured values, such as <code>{stale-reads}</code>), {@code about:}, {@code questions:} and
 * {@code slides:}. Parts about variants that were not selected are left out.
 */
public final class ToldReader {
    public static final String ANSWER = "answer";
    public static final String ABOUT = "about";
    public static final String QUESTIONS = "questions";
    public static final String SLIDES = "slides";

    private static final List<Key> QUESTION = List.of(
            new Key("ask", Syntax.any(), "The question."),
            new Key("answer", Syntax.any(), "The right choice."),
            new Key("reason", Syntax.any(), "Why it is right."),
            new Key("choices", Syntax.any(), "A list of answers. Default: Yes and No."),
            new Key(
                    "variant",
                    Syntax.any(),
                    "The variant that it is about. Default: the scenario as written."),
            new Key("at", Syntax.any(), "When it is asked. Default: when a promise is violated."),
            new Key(
                    "decided-at",
                    Syntax.any(),
                    "Where the lesson stops after the answer. Default: when the promise has been violated, or else at the end of the next operation."));

    private static final List<String> KEYS = Key.names(QUESTION);

    private static final String YES = "Yes";
    private static final String NO = "No";

    private static final Pattern BLANK = Pattern.compile("\\{([^{}]*)\\}");
    private static final Pattern BLANK_CONTENT =
            Pattern.compile("\\s*(\\S+)(?:\\s+of\\s+(\\S+))?(?:\\s++((?:.*\\S)?))?\\s*");

    private static final Pattern VARIANT_LAST =
            Pattern.compile("(.*\\s|)(?:of|in|with|for)\\s+(\\S+)");

    private final Fields top;
    private final Problems problems;
    private final List<String> variants;
    private final Collection<String> selected;
    private final Catalogues catalogues;

    /**
     * Prepares the reader.
     *
     * @param variants all names, with that of the scenario as written first
     * @param selected the variants that run
     */
    public ToldReader(
            Fields top, List<String> variants, Collection<String> selected, Catalogues catalogues) {
        this.top = top;
        this.problems = top.problems();
        this.variants = variants;
        this.selected = selected;
        this.catalogues = catalogues;
    }

    public Told read() {
        List<Sentence> answer = readSelected(ANSWER, this::sentence, this::ran);
        List<Question> questions = readSelected(QUESTIONS, this::question, this::ran);
        Limit.SLIDES.check(items(SLIDES).size(), top.placeOf(SLIDES), problems);
        List<AimedSlide> slides = readSelected(SLIDES, this::slide, this::ran);
        return new Told(
                answer, SubjectNames.parse(about()), questions, List.of(), List.of(), slides);
    }

    /** The items under a key that can be read, and whose variants ran. */
    private <T> List<T> readSelected(
            String key, Function<Tree, @Nullable T> reader, Predicate<T> ran) {
        return Fields.readEach(items(key), reader).stream().filter(ran).toList();
    }

    /**
     * Checks the names in the slides. A change may have removed a client, which is no mistake of
     * the file.
     *
     * @param isUserFile whether to say which slides are left out
     */
    public void checkSlides(List<Variant> running, List<String> changed, boolean isUserFile) {
        for (Tree item : items(SLIDES)) {
            AimedSlide slide = slide(item);
            if (slide == null || slide.variants().stream().anyMatch(changed::contains)) {
                continue;
            }
            if (ran(slide)) {
                List<Variant> shown = running.stream()
                        .filter(variant -> slide.variants().contains(storedName(variant.name())))
                        .toList();
                SlidesReader.checkNames((Mapping) item, shown, problems);
            } else if (isUserFile) {
                problems.notice(
                        item.place(),
                        "this slide is left out, since its variant does not run; name one that does in its 'variants'");
            }
        }
    }

    private @Nullable AimedSlide slide(Tree item) {
        return SlidesReader.read(item, variants, problems);
    }

    private boolean ran(@Nullable AimedSlide slide) {
        return slide != null
                && slide.variants().stream()
                        .allMatch(name ->
                                selected.contains(name.isEmpty() ? variants.getFirst() : name));
    }

    /**
     * Reports the questions about a variant that come after the end of its run, so that no reader
     * sees them.
     */
    public void checkMoments(String variant, long durationNanos, Problems variantProblems) {
        for (Tree item : items(QUESTIONS)) {
            Question question = question(item);
            if (question != null
                    && question.variant().equals(storedName(variant))
                    && question.atNanos() > durationNanos
                    && item instanceof Mapping keys
                    && keys.value("at") instanceof Tree.Scalar at) {
                variantProblems.add(
                        at.place(),
                        "this is after the end of the run; expected at most its duration of "
                                + SimTime.span(durationNanos));
            }
        }
    }

    /** The form of a question, for the schema. */
    public static Syntax questionSyntax() {
        return Syntax.keys(QUESTION);
    }

    /** The scenario, reduced to the parts that {@link #read} returns. */
    public Mapping within(Mapping root) {
        Mapping kept = within(root, ANSWER, item -> ran(sentence(item)));
        kept = within(kept, SLIDES, item -> ran(slide(item)));
        return within(kept, QUESTIONS, item -> ran(question(item)));
    }

    private Mapping within(Mapping root, String key, Predicate<Tree> wanted) {
        Tree written = root.value(key);
        List<Tree> all = items(key);
        List<Tree> kept = all.stream().filter(wanted).toList();
        if (written == null || kept.size() == all.size()) {
            return root;
        }
        return kept.isEmpty()
                ? root.without(key)
                : root.with(key, new Items(written.place(), kept));
    }

    private boolean ran(@Nullable Sentence sentence) {
        return sentence != null && sentence.variants().stream().allMatch(this::ran);
    }

    private boolean ran(@Nullable Question question) {
        return question != null && ran(question.variant());
    }

    /**
     * Whether a variant runs. The scenario as written, with its empty name, always counts, since it
     * stays in the stored file.
     */
    private boolean ran(String variant) {
        return variant.isEmpty() || selected.contains(variant);
    }

    private List<Tree> items(String key) {
        return Tree.itemsOf(top.find(key));
    }

    private String about() {
        List<String> names = subjects();
        Tree tree = top.find(ABOUT);
        String about = top.text(ABOUT);
        if (tree != null
                && !about.isEmpty()
                && !names.contains(about)
                && Measures.named(about).isEmpty()) {
            MeasureReader.unknown(tree.place(), "measure or promise", about, names, problems);
        }
        return about;
    }

    private List<String> subjects() {
        return Stream.concat(
                        catalogues.measures().stream().map(Measure::key),
                        catalogues.checkers().stream()
                                .map(checker -> checker.promise().key()))
                .toList();
    }

    private @Nullable Sentence sentence(Tree tree) {
        return Fields.scalar(tree, text -> sentence(tree.place(), text.strip()), problems);
    }

    private Sentence sentence(SourcePosition place, String text) throws Malformed {
        List<Part> parts = new ArrayList<>();
        Matcher blank = BLANK.matcher(text);
        int end = 0;
        while (blank.find()) {
            words(text.substring(end, blank.start()), parts);
            Matcher content = BLANK_CONTENT.matcher(blank.group(1));
            if (!content.matches()) {
                throw new Malformed(
                        blank.group(),
                        "names nothing; expected for"
                                + " example {stale-reads} or {stale-reads stale reads}");
            }
            parts.add(part(place, content));
            end = blank.end();
        }
        words(text.substring(end), parts);
        return new Sentence(parts);
    }

    private static void words(String text, List<Part> parts) throws Malformed {
        if (text.indexOf('{') >= 0 || text.indexOf('}') >= 0) {
            throw new Malformed("a brace in " + Text.quoted(text.strip())
                    + " has no partner; expected for example {stale-reads}");
        }
        if (!text.isEmpty()) {
            parts.add(new Words(text));
        }
    }

    private Part part(SourcePosition place, Matcher content) throws Malformed {
        String name = content.group(1);
        String variant = content.group(2) == null ? "" : variant(place, content.group(2));
        String noun = content.group(3) == null ? "" : content.group(3);
        List<String> values = Stream.concat(
                        catalogues.measures().stream().map(Measure::key),
                        Stream.of(Sentence.CLIENT, Sentence.SERVER))
                .toList();
        if (values.contains(name)) {
            return blank(place, name, content.group(2) == null ? null : variant, noun);
        }
        if (content.group(2) == null && content.group(3) == null && variants.contains(name)) {
            return new Named(storedName(name));
        }
        List<String> possible =
                Stream.concat(values.stream(), variants.stream()).toList();
        problems.unknown(place, "measure or variant", name, possible);
        return new Words("");
    }

    /**
     * A value, whose variant may also follow the noun: {@code {stale-reads old values of lease}}.
     */
    private Blank blank(SourcePosition place, String name, @Nullable String variant, String noun)
            throws Malformed {
        Matcher after = VARIANT_LAST.matcher(noun);
        if (variant == null && after.matches() && variants.contains(after.group(2))) {
            return withNoun(name, storedName(after.group(2)), after.group(1).strip());
        }
        String last = noun.substring(noun.lastIndexOf(' ') + 1);
        String meant = after.matches() ? Nearest.of(last, variants) : last;
        if (variant == null && meant != null && variants.contains(meant)) {
            problems.notice(
                    place,
                    Text.quoted(noun) + " is read as a noun, after the number of "
                            + Text.quoted(variants.getFirst())
                            + "; for the number of a variant, write {"
                            + name + " of " + meant + "}");
        }
        return withNoun(name, variant == null ? "" : variant, noun);
    }

    /** The noun is a plural, or has both forms: {@code child|children}. */
    private static Blank withNoun(String name, String variant, String noun) throws Malformed {
        if (!noun.contains("|")) {
            return new Blank(name, variant, Singular.of(noun), noun);
        }
        String[] forms = noun.split("\\|", -1);
        if (forms.length != 2 || forms[0].isBlank() || forms[1].isBlank()) {
            throw new Malformed(
                    noun, "is not a singular and a plural; expected for example child|children");
        }
        return new Blank(name, variant, forms[0].strip(), forms[1].strip());
    }

    private String variant(SourcePosition place, String name) {
        problems.checkName(place, "variant", name, variants);
        return storedName(name);
    }

    /**
     * The name under which a variant is stored. That of the scenario as written is empty, so that
     * references to it survive a new name.
     */
    private String storedName(String variant) {
        return variant.equals(variants.getFirst()) ? "" : variant;
    }

    private @Nullable Question question(Tree item) {
        int before = problems.count();
        Fields fields = Fields.ofMap(
                item,
                "a question",
                KEYS,
                "such as { ask: Does the storage take the write?, answer: Yes, reason: Nothing"
                        + " compares tokens. }",
                problems);
        if (fields == null) {
            return null;
        }
        String ask = fields.requireText("ask", "Does the storage take it?");
        String right = fields.requireText("answer", YES);
        String reason = fields.requireText("reason", "Nothing checks it.");
        Tree variant = fields.find("variant");
        String name = fields.text("variant");
        Question question = new Question(
                variant == null ? "" : variant(variant.place(), name),
                fields.has("at") ? fields.read("at", Quantities::moment, 0L) : Question.DECISIVE,
                ask,
                choices(fields, right),
                right,
                reason,
                fields.read("decided-at", Quantities::moment, Question.DECISIVE));
        if (question.decidedNanos() >= 0 && question.decidedNanos() <= question.atNanos()) {
            fields.refuse(
                    "decided-at",
                    "the answer would come before the question; expected a moment after 'at'");
        }
        return problems.count() == before ? question : null;
    }

    private List<String> choices(Fields fields, String right) {
        List<String> choices =
                fields.has("choices") ? fields.list("choices", text -> text) : List.of(YES, NO);
        if (!right.isEmpty() && !choices.contains(right)) {
            fields.refuse(
                    "answer",
                    Text.quoted(right) + " is not among the choices; expected one of "
                            + String.join(", ", choices));
        }
        return choices;
    }
}
