package dev.anachron.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.MemberList;
import dev.anachron.base.OralMessage;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.spi.SessionMessage;
import dev.anachron.subject.Subject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may see whom: the floors that ARCHITECTURE.md shows. */
@Tag("long")
@Tag("brief")
class WallsTest {
    private static final String[] SIM_CORE = packages(
            "base guest spi subject protocol network storage history trace client workload fault check scenario"
                    + " step observation engine explain");
    private static final String[] REPORTS = packages(
            "codec report comparison picture player answer page store result export sweep");
    private static final String[] SCENARIOS = packages(
            "text load library plugin program histories run search teach lab host rewrite cli browser wasm");

    private static final JavaClasses HOUSE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.anachron");

    /**
     * The JDK and the annotations for nullness; what sim-core may not use of the JDK stands in its
     * {@code src/build/forbidden.txt}.
     */
    private static final List<String> GROUND = List.of("java..", "org.jspecify.annotations..");

    @ParameterizedTest(name = "{0} does not know: {1}")
    @CsvSource({
        "ProvenLosses, Losses|CommitTimes|Staleness|WrongAnswers|Durability",
        "Losses,       CommitTimes|Staleness|WrongAnswers|Durability",
        "CommitTimes,  Staleness|WrongAnswers|Durability",
        "Staleness,    WrongAnswers|Durability",
        "WrongAnswers, Durability",
    })
    void lossesAndStalenessDependOneWay(String lower, String higher) {
        assertNoDependency(
                simpleName(lower), describe(higher, one -> one.getSimpleName().matches(higher)));
    }

    @ParameterizedTest(name = "{0} sees only: {1}")
    @CsvSource(
            nullValues = "nothing",
            value = {
                "base,     nothing",
                "guest,    nothing",
                "spi,      base",
                "subject,  base spi",
                "protocol, base spi",
                "host,     base spi rewrite",
                "network,  base spi",
                "storage,  base",
                "history,  base",
                "trace,    base spi subject",
                "client,   base spi history workload",
                "workload, base spi history",
                "fault,    base network storage spi trace",
                "check,    base history trace spi subject",
                "explain,  base history trace spi subject check",
                "scenario, base spi subject network client workload fault storage",
                "step,     base spi fault trace scenario",
                "observation, base spi fault history trace",
                "engine,   base spi subject network storage client workload fault history trace scenario step observation",
            })
    void aFloorSeesOnlyWhatIsBelow(String floor, @Nullable String seen) {
        List<String> allowed = new ArrayList<>(GROUND);
        allowed.addAll(List.of(packages(floor + (seen == null ? "" : " " + seen))));
        assertNoDependency(
                resideInAPackage("dev.anachron." + floor + ".."),
                not(resideInAnyPackage(allowed.toArray(String[]::new))));
    }

    @ParameterizedTest(name = "{0} sees only: {1}")
    @CsvSource({
        "codec,     codec",
        "store,     store",
        "report,    sweep",
        "comparison, report",
        "sweep,     report comparison",
        "player,    codec report picture",
        "picture,   report comparison sweep player",
        "answer,    report comparison sweep picture",
        "page,      codec report comparison sweep picture player answer",
        "result,    codec report comparison sweep picture player answer page",
        "export,    codec report comparison sweep result",
        "text,      text",
        "rewrite,   rewrite",
        "wasm,      wasm",
        "program,   text",
        "load,      text program",
        "histories, text load",
        "library,   text load",
        "plugin,    text program rewrite",
        "run,       text program load histories plugin",
        "search,    text program load plugin run",
        "teach,     text load plugin run search",
        "lab,       text program rewrite load histories run search",
        "browser,   text load run teach",
        "cli,       text program rewrite load histories library plugin run search teach",
    })
    void aFloorOfReportsOrScenariosSeesOnlyWhatIsBelow(String floor, String seen) {
        String[] module = List.of(REPORTS).contains(packages(floor)[0]) ? REPORTS : SCENARIOS;
        assertNoDependency(
                resideInAnyPackage(packages(floor)),
                resideInAnyPackage(module)
                        .and(not(resideInAnyPackage(packages(floor + " " + seen)))));
    }

    /**
     * A page lays out what the summary chose and the answer worded, so the terminal needs nothing
     * of it.
     */
    @Test
    void aPageOnlyMakesHtml() {
        assertNoDependency(
                resideInAnyPackage(
                                packages(
                                        "run.blame run.replay search.shrink search.odds cli.search cli.terminal"))
                        .or(nameMatching(".*(Transcript|ResultJson|PromiseArgument|Judgement)")),
                resideInAnyPackage(packages("page")));
        assertNoDependency(
                resideInAnyPackage(packages("page")),
                resideInAnyPackage(packages("explain.text"))
                        .or(nameMatching(".*\\.(Harm|Gravity|LongestOutage|MeasureSentences)")));
        assertThat(subjectMethodsUsedBy("page"))
                .doesNotContain("kept", "broken", "clause", "gravity");
        assertThat(HOUSE.that(resideInAnyPackage(packages("page answer picture"))).stream()
                        .flatMap(one -> one.getCodeUnitAccessesFromSelf().stream())
                        .map(access -> access.getTarget().getFullName()))
                .noneMatch(
                        name -> name.matches(
                                ".*(ViolationRanking.mostTelling|Judged.showing|Stories.explainedNumber|RunSummary.of)\\(.*"));
    }

    @Test
    void aSweepHoldsOnlyStatistics() {
        assertNoDependency(
                resideInAnyPackage(packages("sweep")),
                resideInAnyPackage(packages("check.words explain"))
                        .or(nameMatching(
                                ".*\\.(Counts|Enumerations|Texts|LoadNotices|MeasureWording)")));
        assertThat(subjectMethodsUsedBy("sweep"))
                .doesNotContain(
                        "noun", "nouns", "label", "kept", "broken", "mark", "words", "clause");
    }

    /** Promises and measures carry their own words, so the rules about words name methods. */
    private static List<String> subjectMethodsUsedBy(String floor) {
        return HOUSE.that(resideInAnyPackage(packages(floor))).stream()
                .flatMap(one -> one.getCodeUnitAccessesFromSelf().stream())
                .filter(access -> access.getTargetOwner().isAssignableTo(Subject.class))
                .map(access -> access.getTarget().getName())
                .distinct()
                .toList();
    }

    @Test
    void noPackagesOfScenariosFormACycle() {
        slices().matching("dev.anachron.(**)")
                .should()
                .beFreeOfCycles()
                .check(HOUSE.that(resideInAnyPackage(SCENARIOS)));
    }

    @Test
    void aPartOfTheEngineSeesOnlyThoseBeforeIt() {
        String allowed = "";
        for (String part :
                List.of("loop", "recording", "process", "transport", "cluster", "faults")) {
            allowed = (allowed + " engine." + part).strip();
            assertNoDependency(
                    resideInAnyPackage(packages("engine." + part)),
                    resideInAnyPackage(packages("engine"))
                            .and(not(resideInAnyPackage(packages(allowed)))));
        }
        assertNoDependency(
                not(resideInAnyPackage(packages("engine"))), resideInAnyPackage(packages(allowed)));
    }

    @Test
    void noPackagesOfStoriesFormACycle() {
        slices().matching("dev.anachron.explain.(*)").should().beFreeOfCycles().check(HOUSE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"check.order", "report"})
    void noPartsOfAPackageFormACycle(String whole) {
        slices().matching("dev.anachron.(**)")
                .should()
                .beFreeOfCycles()
                .check(HOUSE.that(resideInAnyPackage(packages(whole))));
    }

    @Test
    void noTwoFilesInCheckShareAName() {
        assertThat(HOUSE.that(resideInAnyPackage(packages("check"))).stream()
                        .filter(JavaClass::isTopLevelClass)
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info")))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    /**
     * The package {@code check} holds both what all checkers use and their catalogues, so the rule
     * is about files.
     */
    @Test
    void noFilesInCheckFormACircle() {
        assertNoCircleOfFiles("check");
    }

    @Test
    void noFilesInReportFormACircle() {
        assertNoCircleOfFiles("report");
    }

    /** A sealed type must name its cases, so that is no dependency. */
    private static void assertNoCircleOfFiles(String floor) {
        Map<JavaClass, Set<JavaClass>> uses = new HashMap<>();
        for (JavaClass type : HOUSE.that(resideInAnyPackage(packages(floor)))) {
            JavaClass file = fileOf(type);
            Set<JavaClass> used = uses.computeIfAbsent(file, _ -> new HashSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> fileOf(dependency.getTargetClass()))
                    .filter(target -> !target.equals(file) && !isCaseOf(file, target))
                    .forEach(used::add);
        }
        List<String> inCircles = new ArrayList<>();
        uses.forEach((file, used) -> used.stream()
                .filter(target -> reachable(target, uses).contains(file))
                .forEach(target -> inCircles.add(file.getName() + " -> " + target.getName())));
        assertThat(uses).isNotEmpty();
        assertThat(inCircles).isEmpty();
    }

    private static boolean isCaseOf(JavaClass type, JavaClass other) {
        return type.getSubclasses().contains(other) && type.reflect().isSealed();
    }

    /** The top-level class in whose file a type is declared. */
    private static JavaClass fileOf(JavaClass type) {
        JavaClass element = type.getBaseComponentType();
        return element.getEnclosingClass().map(WallsTest::fileOf).orElse(element);
    }

    private static Set<JavaClass> reachable(JavaClass start, Map<JavaClass, Set<JavaClass>> uses) {
        Set<JavaClass> reached = new HashSet<>();
        Deque<JavaClass> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            uses.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached;
    }

    @Test
    void everyPackageHasAPlaceInThePicture() {
        List<String> known = new ArrayList<>(List.of(SIM_CORE));
        known.addAll(List.of(REPORTS));
        known.addAll(List.of(SCENARIOS));
        classes().should().resideInAnyPackage(known.toArray(String[]::new)).check(HOUSE);
    }

    @Test
    void protocolsDoNotSeeEachOther() {
        slices().matching("dev.anachron.protocol.(*)..")
                .should()
                .notDependOnEachOther()
                .check(HOUSE);
    }

    @Test
    void simCoreSeesNothingAboveIt() {
        assertNoDependency(
                resideInAnyPackage(SIM_CORE),
                resideInAnyPackage(REPORTS).or(resideInAnyPackage(SCENARIOS)));
    }

    @Test
    void reportsSeeNoScenariosAndNoProtocolAndRunNothing() {
        assertNoDependency(
                resideInAnyPackage(REPORTS),
                resideInAnyPackage(SCENARIOS)
                        .or(resideInAPackage("dev.anachron.protocol.."))
                        .or(simpleName("Simulation"))
                        .or(simpleName("SecondLook")));
    }

    /** Neither a user of the library nor the engine for browsers has commonmark-java. */
    @Test
    void onlyTwoCommandsReachTheManual() {
        assertNoDependency(
                not(nameMatching(
                        ".*\\.(teach\\.manual\\..*|cli\\.teach\\.SiteCommand|cli\\.ManualFiles)")),
                resideInAnyPackage("org.commonmark..", "dev.anachron.teach.manual"));
    }

    /** Before a type joins these, {@code store/Tokens} or {@code ClientMessages} must keep it. */
    @Test
    void readersOfTracesAskOnlyForTypesThatTheDiskKeeps() {
        List<Class<?>> kept = List.of(
                Fact.class,
                Fact.Served.UnderLease.class,
                Value.class,
                Command.class,
                Statement.class,
                Request.class,
                Response.class,
                Routed.class,
                SessionMessage.Connect.class,
                SessionMessage.Alive.class,
                OralMessage.class,
                MemberList.class);
        var readers = resideInAnyPackage(
                packages("trace check explain report picture player answer page result export"));
        var traced = HOUSE.get(Described.class).getAllSubclasses().stream()
                .flatMap(type -> type.getAllClassesSelfIsAssignableTo().stream())
                .filter(resideInAnyPackage(packages("base spi client")))
                .filter(type -> !type.isEquivalentTo(Described.class))
                .filter(type -> kept.stream().noneMatch(type::isAssignableTo))
                .toList();
        for (JavaClass reader : HOUSE.that(readers)) {
            assertThat(reader.getInstanceofChecks())
                    .noneMatch(check -> traced.contains(check.getRawType()));
            assertThat(reader.getReferencedClassObjects())
                    .noneMatch(literal -> traced.contains(literal.getRawType()));
        }
    }

    @Test
    void writingAResultRunsNothing() {
        assertNoDependency(
                simpleName("ResultWriter"),
                simpleName("Runs").or(simpleName("Simulation")).or(simpleName("SecondLook")));
    }

    @Test
    void onlyTheCommandLineUsesJacksonsMapper() {
        assertNoDependency(not(nameMatching(".*\\.ReportJson(\\$.*)?")), simpleName("JsonMapper"));
        noClasses()
                .that(not(simpleName("ReportCommand")
                        .or(simpleName("SideBySide"))
                        .or(nameMatching(".*\\.ReportJson(\\$.*)?"))))
                .should()
                .accessClassesThat(simpleName("ReportJson"))
                .because("the mapper fails beside a project's own Jackson 2")
                .check(HOUSE);
    }

    @Test
    void onlyTheCommandLineNeedsPicocli() {
        assertNoDependency(
                not(resideInAPackage("dev.anachron.cli..")), resideInAPackage("picocli.."));
    }

    /**
     * Asks once for each class. ArchUnit's own rules would write a message for every allowed
     * dependency, too.
     */
    private static void assertNoDependency(
            Predicate<? super JavaClass> from, Predicate<? super JavaClass> to) {
        List<JavaClass> origins = HOUSE.stream().filter(from).toList();
        Map<JavaClass, Boolean> forbidden = new HashMap<>();
        assertThat(origins).isNotEmpty();
        assertThat(origins.stream()
                        .flatMap(one -> one.getDirectDependenciesFromSelf().stream())
                        .filter(one -> forbidden.computeIfAbsent(one.getTargetClass(), to::test))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    private static String[] packages(String names) {
        return Arrays.stream(names.split(" ", -1))
                .map(name -> "dev.anachron." + name + "..")
                .toArray(String[]::new);
    }
}
