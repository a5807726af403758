package dev.anachron.cli;

import dev.anachron.answer.Answer.Part;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.check.SubjectNames;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.page.VariantView.MeasureView;
import dev.anachron.page.VariantView.VerdictView;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a page says the same everywhere: in its answer, its marks, its stories and its tables.
 */
final class Agreement {
    private static final Pattern NAMED = Pattern.compile("‘([^’]+)’");
    private static final Pattern COUNT = Pattern.compile("^(\\d+)\\b");
    private static final Pattern OUTAGE = Pattern.compile("an outage of .*");
    private static final String HELD = "Why it held";

    private final PageView page;
    private final List<String> problems = new ArrayList<>();

    private Agreement(PageView page) {
        this.page = page;
    }

    /** Each contradiction in a sentence. */
    static List<String> problems(PageView page) {
        Agreement agreement = new Agreement(page);
        agreement.answer();
        page.variants().forEach(agreement::variant);
        return agreement.problems;
    }

    private void answer() {
        expect(
                page.answer().equals(page.reply().text()),
                "the page's answer is not the one in its head");
        List<String> names =
                page.variants().stream().map(variant -> variant.row().name()).toList();
        Matcher named = NAMED.matcher(page.answer());
        while (named.find()) {
            expect(names.contains(named.group(1)), "the answer speaks of " + named.group());
        }
        for (Part part : page.reply().parts()) {
            Matcher count = COUNT.matcher(part.text());
            if (part.role().equals("wrong") && count.find()) {
                expect(
                        page.variants().stream()
                                .flatMap(variant -> variant.measures().stream())
                                .anyMatch(measure -> measure.value().equals(count.group(1))),
                        "no table has the answer's " + part.text());
            }
        }
        boolean first = page.variants().get(0).row().mark().wrong();
        expect(
                !first || !page.reply().word().startsWith("Not in "),
                "it says that nothing happened, and the first mark that something did");
    }

    /** Of the failure, which is the shown variant or else the first with the error. */
    private boolean theFailureViolated(String promise) {
        return Stream.concat(Stream.of(page.shown()), page.variants().stream())
                .filter(one -> one.row().mark().wrong())
                .limit(1)
                .flatMap(one -> one.verdicts().stream())
                .anyMatch(one -> SubjectNames.parse(one.name()).noun().equals(promise)
                        && one.badge().style().equals("bad"));
    }

    private void variant(VariantView variant) {
        VariantHeadline mark = variant.row().mark();
        String name = "‘" + variant.row().name() + "’ ";
        String title = variant.why().title();
        Map<String, String> verdicts = variant.verdicts().stream()
                .collect(Collectors.toMap(VerdictView::name, one -> one.badge().style()));
        Map<String, String> numbers = variant.measures().stream()
                .collect(Collectors.toMap(MeasureView::name, MeasureView::value));
        String subject = page.subject().name();

        expect(!title.isEmpty(), name + "does not say why it came out as " + mark.text());
        expect(
                !mark.wrong() || !title.equals(HELD),
                name + "is marked " + mark.text() + ", and tells " + title);
        String told = variant.why().heading().split(":", 2)[0];
        boolean cured = "0".equals(numbers.get(subject)) || "good".equals(verdicts.get(subject));
        // A good mark names a violation unless the failure has it, too. An outage is no violation.
        expect(
                !mark.good()
                        || !(mark.but().isEmpty() || OUTAGE.matcher(mark.but()).matches())
                        || title.equals(HELD)
                        || (cured && theFailureViolated(told)),
                name + "is marked " + mark.text() + ", and tells " + title);
        boolean held = verdicts.containsKey(told)
                ? "good".equals(verdicts.get(told))
                : "0".equals(numbers.get(told)); // of errors that are counted
        expect(
                title.isEmpty() || title.equals(HELD) == held,
                name + "tells " + title + ", and the table has " + told + " "
                        + verdicts.getOrDefault(told, numbers.get(told)));
        boolean back = mark.what().contains("older than before");
        if (back && mark.value().equals("0")) {
            expect(
                    !variant.glance().wide().contains("older than before"),
                    name + "is marked " + mark.text() + ", and its picture shows one");
        } else if (back) { // which no measure counts
            expect(
                    // Only lanes, which have captions, count the errors of the whole run.
                    variant.glance().captions().isEmpty()
                            || variant.glance().wide().contains(mark.brief()),
                    name + "is marked " + mark.text() + ", which its picture does not say");
        } else if (COUNT.matcher(mark.value()).matches()) {
            // This promise is marked with the measure that counts its violations.
            String counted =
                    numbers.get(subject.equals("cursor-stability") ? "lost-updates" : subject);
            expect(
                    mark.value().equals(counted),
                    name + "is marked " + mark.text() + ", and the table has " + counted);
        }
        if (verdicts.containsKey(subject)) {
            expect(
                    mark.style().equals(verdicts.get(subject)) || !mark.but().isEmpty(),
                    name + "is marked " + mark.text() + ", and the table has "
                            + verdicts.get(subject));
        }
        if (subject.equals("stale-reads") && !back) {
            String stale = numbers.get(subject);
            expect(
                    (mark.wrong() && mark.value().isEmpty() ? "0" : mark.value()).equals(stale),
                    name + "has " + stale + " stale reads in the table and is marked "
                            + mark.text());
        }
    }

    private void expect(boolean so, String otherwise) {
        if (!so) {
            problems.add(page.imprint().scenario() + ": " + otherwise);
        }
    }
}
