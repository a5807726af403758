package dev.anachron.load.document;

import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.knob.KnobsReader;
import dev.anachron.load.nemesis.NemesisReader;
import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.FinalReadsReader;
import dev.anachron.load.section.Limit;
import dev.anachron.load.section.MeasureReader;
import dev.anachron.load.section.NetworkReader;
import dev.anachron.load.section.ScriptReader;
import dev.anachron.load.section.SlidesReader;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares all top-level keys of a scenario, and reads its head: the name, question, tags and seed,
 * and the list of variants with their changes.
 */
public final class ScenarioReader {
    /** The key for the story of the scenario as written, beside those of its variants. */
    public static final String BASE_STORY = "base-story";

    public static final String PARAMETERS = "parameters";
    public static final String SOMETIMES_SEED = "sometimes-seed";
    public static final String WRITTEN_FOR = "written-for";

    /** The key for the paths whose values do not matter for the truth of the answer. */
    public static final String ANSWER_SURVIVES = "answer-survives";

    /** The keys of the head, which is the same for all variants. */
    private static final List<Key> HEAD = List.of(
            new Key(
                    "name",
                    "Any text. Results and pages use a form that is safe for folders: Uebung-3 for Übung 3."
                            + " Default: the name of the file."),
            new Key("question", "The question that the scenario answers, in one sentence."),
            new Key(
                    ToldReader.ANSWER,
                    Syntax.any(),
                    "The answer in sentences, with measured values in braces: {stale-reads}. By default it is derived from the run."),
            new Key(
                    ToldReader.ABOUT,
                    Syntax.single(),
                    "The measure or promise that the question is about.",
                    "latency.read.p99"),
            new Key("story", "A paragraph for the reader."),
            new Key(
                    ToldReader.QUESTIONS,
                    Syntax.oneOrMore(ToldReader.questionSyntax()),
                    "Questions in which readers predict what happens."),
            new Key(
                    ToldReader.SLIDES,
                    Syntax.oneOrMore(Syntax.keys(SlidesReader.DECLARED)),
                    "Pictures of chosen requests, elections or moments, written as charts/slide-1.png and so on.",
                    "[{ title: The election, arrows: [election 0s] }]"),
            new Key("tags", Syntax.words(), "Words by which 'anachron list' finds the scenario."),
            new Key("seed", "A whole number from which all randomness comes. Default: 1."));

    /** The keys that variants cannot change. */
    private static final List<String> FIXED = List.of(
            "name",
            "question",
            ToldReader.ANSWER,
            ToldReader.ABOUT,
            ToldReader.QUESTIONS,
            ToldReader.SLIDES,
            "tags",
            "seed");

    /** The names of files in a result beside the folders of its variants. */
    private static final List<String> RESULT_FILES =
            List.of("charts", "report.html", "report.json", "result.json", "scenario.yaml");

    /** The keys that variants can change. */
    static final List<Key> SETUP = List.of(
            new Key("duration", "How long the run lasts, for example 10s. Required."),
            new Key(
                    "cluster",
                    Syntax.keys(ClusterReader.DECLARED),
                    "The nodes and their protocol. Required.",
                    "{ protocol: raft, nodes: 3 }"),
            new Key(
                    "network",
                    Syntax.keys(NetworkReader.DECLARED),
                    "The links. Default: 1ms, no loss.",
                    "{ latency: 5ms }"),
            new Key(
                    "clients",
                    Syntax.listOf(Syntax.keys(ClientsReader.DECLARED)),
                    "The clients, which send operations.",
                    "[{ name: c, workload: register, rate: 20/s }]"),
            new Key(
                    "script",
                    Syntax.removable(Syntax.keys(ScriptReader.DECLARED)),
                    "Single operations at exact moments.",
                    "[{ at: 1s, client: c, write: { x: 1 } }]"),
            new Key(
                    "faults",
                    Syntax.removable(Defined.FAULT),
                    "The faults, each with its moment.",
                    "[{ at: 1s, for: 500ms, crash: n1 }]"),
            new Key(
                    FinalReadsReader.KEY,
                    Syntax.keys(FinalReadsReader.DECLARED),
                    "Ends the load and all faults, waits, and reads at every node."),
            new Key(
                    MeasureReader.KEY,
                    Syntax.keys(MeasureReader.DECLARED),
                    "The time that is measured, and the deadline for availability.",
                    "{ from: 1s }"),
            new Key("nemesis", Syntax.keys(NemesisReader.DECLARED), "Draws faults from the seed."),
            new Key(
                    "expect",
                    Defined.EXPECT,
                    "Promises that must hold or break, and bounds for measures. They decide the exit code."),
            new Key(
                    "published",
                    Defined.PUBLISHED,
                    "Numbers from the literature, with their 'source'. The transcript shows each"
                            + " beside the run's own, and demands nothing."));

    /** The keys that name, describe and select variants. */
    private static final List<Key> SELECTION = List.of(
            new Key(
                    "base",
                    "The name of the scenario as written, beside its variants. Default: base."),
            new Key(BASE_STORY, "What the scenario as written does, in a sentence."),
            new Key(
                    PARAMETERS,
                    Syntax.mapOf(Syntax.mapOf(Syntax.mapOf(Syntax.any()))),
                    "Choices that --set takes by name. Each choice is a map of paths and values."
                            + " The first is the default."),
            new Key(
                    KnobsReader.KEY,
                    Syntax.listOf(Syntax.keys(KnobsReader.DECLARED)),
                    "The settings that readers of the report can change. Default: the length of"
                            + " the first fault, how reads are answered, and the latency."),
            new Key("run", Syntax.words(), "The variants to run. Default: all."),
            new Key(
                    ANSWER_SURVIVES,
                    Syntax.words(),
                    "Changes after which the answer is still true."),
            new Key(
                    SOMETIMES_SEED,
                    "The seed that must meet expectations with 'sometimes'. Default: 'seed'."),
            new Key(WRITTEN_FOR, "Fingerprints of the set-ups that the text is about."),
            new Key(
                    "variants",
                    Syntax.mapOf(Defined.VARIANT),
                    "The same scenario with changes, by name. All run with the same seed."),
            new Key(
                    SweepSection.KEY,
                    Syntax.keys(SweepSection.DECLARED),
                    "The experiment that 'anachron sweep' runs: seeds, and values of settings.",
                    "{ seeds: 1..20, vary: { cluster.nodes: [3, 5] } }"));

    /** All top-level keys, in the order of the resolved file. */
    public static final List<Key> DECLARED =
            Stream.of(HEAD, SETUP, SELECTION).flatMap(List::stream).toList();

    public static final List<String> KEYS = Key.names(DECLARED);

    public static final long SEED = 1;
    private static final String BASE = "base";

    private final Fields top;
    private final Problems problems;

    /** The top-level keys of a scenario. Unknown ones are reported. */
    public static Fields top(Mapping root, Problems problems) {
        return Fields.checked(root, KEYS, problems);
    }

    /** Prepares the reader, and reports unknown top-level keys. */
    public ScenarioReader(Mapping root, Problems problems) {
        this.top = top(root, problems);
        this.problems = problems;
    }

    /** The top-level keys, for the readers of other sections. */
    public Fields fields() {
        return top;
    }

    /**
     * A variant as written.
     *
     * @param name the variant's name
     * @param tree the variant's changes by path; null for the scenario as written
     */
    public record Plan(String name, @Nullable Entry tree) {
        public boolean isBase() {
            return tree == null;
        }

        public List<Entry> changes() {
            return tree == null ? List.of() : Tree.entriesOf(tree.value());
        }
    }

    public String name() {
        return top.read("name", text -> text, "");
    }

    public String text(String key) {
        return top.text(key);
    }

    /** The question on one line, since pictures, pages and the terminal wrap it themselves. */
    public String questionInOneLine() {
        return text("question").replaceAll("\\s+", " ");
    }

    /** The question. If it has no question mark, a {@code #} may have cut it off. */
    public String question() {
        String question = questionInOneLine();
        Tree written = top.find("question");
        if (written != null && !question.isEmpty() && !question.matches("(?s).*[?？؟;。].*")) {
            problems.notice(
                    written.place(),
                    Text.quoted(question)
                            + " has no question mark; if a # cut it off, put the question in quotes");
        }
        return question;
    }

    public List<String> tags() {
        return top.list("tags", NameFormats::title);
    }

    public long seed() {
        return top.read("seed", Quantities::whole, SEED);
    }

    public long sometimesSeed() {
        return top.read(SOMETIMES_SEED, Quantities::whole, seed());
    }

    /** The scenario as written, followed by its variants. */
    public List<Plan> plans() {
        List<Plan> plans = new ArrayList<>();
        plans.add(new Plan(top.read("base", NameFormats::title, BASE), null));
        Set<String> names = new TreeSet<>();
        names.add(plans.getFirst().name().toLowerCase(Locale.ROOT));
        Tree tree = top.find("variants");
        if (tree instanceof Mapping mapping) {
            for (Entry entry : mapping.entries()) {
                if (isVariant(entry, names)) {
                    plans.add(new Plan(entry.key(), entry));
                }
            }
            if (mapping.entries().size() > Limit.VARIANTS.most()) {
                Limit.VARIANTS.check(mapping.entries().size(), tree.place(), problems);
                return plans.subList(0, 1);
            }
        } else if (tree != null) {
            String expected = "a map such as { lease: { cluster.settings.reads: lease } }";
            problems.wrongKind(tree, "'variants'", expected);
        }
        return plans;
    }

    private boolean isVariant(Entry entry, Set<String> names) {
        if (Fields.key(entry, NameFormats::title, problems) == null) {
            return false;
        }
        if (RESULT_FILES.contains(entry.key().toLowerCase(Locale.ROOT))) {
            problems.add(
                    entry.place(),
                    "a variant cannot be called '" + entry.key()
                            + "', which is a file of the result; expected another name");
            return false;
        }
        // Variants become folders, and some file systems ignore upper and lower case.
        if (!names.add(entry.key().toLowerCase(Locale.ROOT))) {
            problems.add(
                    entry.place(),
                    "the variant name '" + entry.key() + "' is taken; the scenario as written is"
                            + " called '" + top.read("base", text -> text, BASE) + "'");
            return false;
        }
        if (!(entry.value() instanceof Mapping mapping)) {
            if (!entry.value().isNothing()) {
                problems.wrongKind(
                        entry.value(),
                        "a variant",
                        "a map of paths and"
                                + " values, for example { cluster.settings.reads: lease }");
            }
            return entry.value().isNothing();
        }
        mapping.entries().forEach(this::checkPath);
        Changes.noticeLosses(mapping.entries(), problems);
        return true;
    }

    private void checkPath(Entry change) {
        String first = Changes.split(change.key()).getFirst();
        if (FIXED.contains(first) || Key.names(SELECTION).contains(first)) {
            problems.add(
                    change.place(),
                    "a variant cannot change '" + first + "'; expected one of "
                            + String.join(", ", Key.names(SETUP)));
        }
    }

    /** The plans to run, in the order of the file. Unknown names are reported. */
    public List<Plan> selected(List<Plan> plans, List<String> wanted) {
        List<Fields.Word> words = new ArrayList<>();
        for (String name : wanted) {
            words.add(new Fields.Word(SourcePosition.option("--variant " + name), name));
        }
        if (wanted.isEmpty()) {
            words.addAll(Fields.words(top.find("run"), problems));
        }
        List<String> names = plans.stream().map(Plan::name).toList();
        Set<String> chosen = new TreeSet<>();
        for (Fields.Word word : words) {
            chosen.add(word.text());
            problems.checkName(word.place(), "variant", word.text(), names);
        }
        return chosen.isEmpty()
                ? plans
                : plans.stream().filter(plan -> chosen.contains(plan.name())).toList();
    }

    /**
     * Reports a {@code --set} for keys that name or select variants. The option may only add a
     * variant, or change what one says.
     */
    public static boolean settable(Entry change, Problems problems) {
        List<String> path = Changes.split(change.key());
        String first = path.getFirst();
        boolean ofVariant = first.equals("variants") && path.size() >= 2;
        if (Key.names(SELECTION).contains(first) && !ofVariant) {
            problems.add(
                    change.place(),
                    "--set cannot change '" + first + "'; it changes what all variants start from");
            return false;
        }
        return true;
    }
}
