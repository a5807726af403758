package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.anachron.text.Resources;
import java.util.ArrayList;
import java.util.List;

/**
 * A page on the screen. Whatever goes wrong behind the reader's back is kept: an error, a dialog, a
 * request to anywhere. {@link #close} finds there was nothing of the kind.
 */
final class Opened implements AutoCloseable {
    /** Whether the page shows all that its address and its reader asked for. */
    static final String RESTED = "window.Anachron?.experiment && !Anachron.experiment.running"
            + " && (Anachron.takenOver ? Anachron.takenOver.run?.isCurrent() : !Anachron.place.arriving)";

    private final BrowserContext context;
    private final Page page;
    private final List<String> troubles = new ArrayList<>();

    private Opened(BrowserContext context) {
        this.context = context;
        this.page = context.newPage();
        context.setDefaultTimeout(300_000);
    }

    /** A page with a simulator: the one that its own would be, but on this machine's Java. */
    static Opened running(BrowserContext context, String address) {
        Simulator.in(context);
        return of(context, address);
    }

    static Opened of(BrowserContext context, String address) {
        Opened opened = new Opened(context);
        opened.watch(address.replaceFirst("#.*", ""));
        opened.page.navigate(address);
        return opened;
    }

    private void watch(String address) {
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") || message.type().equals("warning")) {
                troubles.add("console: " + message.text());
            }
        });
        page.onPageError(error -> troubles.add("exception: " + error));
        page.onDialog(dialog -> {
            troubles.add("dialog: " + dialog.message());
            dialog.dismiss();
        });
        context.onPage(other -> troubles.add("a new page: " + other.url()));
        context.route("**/*", route -> {
            String url = route.request().url().replaceFirst("#.*", "");
            if (url.equals(address)
                    || url.matches("(file|http://localhost):.*/site\\.(js|css)\\?\\w+")) {
                route.resume();
            } else {
                troubles.add("request: " + url);
                route.abort();
            }
        });
    }

    Page page() {
        return page;
    }

    List<String> troubles() {
        return troubles;
    }

    /** Waits until the player stands. */
    Opened ready() {
        page.locator("html[data-ready=true]").waitFor();
        settle();
        return this;
    }

    /** Waits until the page has run the latest change, or the latest action of a take-over. */
    Opened rested() {
        ready();
        until(RESTED);
        page.evaluate("Anachron.experiment.packing"); // the address may follow the run
        return this;
    }

    Opened reload() {
        page.reload();
        return rested();
    }

    /** Clicks the button or summary with this text, in the take-over if one is open. */
    Opened click(String text) {
        page.locator(page.locator(".takeover").count() > 0 ? ".takeover" : "body")
                .locator(":is(button, summary):text-is('" + text + "'):visible")
                .first()
                .click();
        settle();
        return this;
    }

    /** Lets the page draw. */
    void settle() {
        page.evaluate("() => new Promise(done => requestAnimationFrame("
                + "() => requestAnimationFrame(() => setTimeout(done))))");
    }

    /** Waits for something to be so; the page's policy forbids to wait within the page. */
    void until(String condition) {
        for (int turn = 0; turn < 15_000; turn++) {
            if (Boolean.TRUE.equals(page.evaluate(condition))) {
                settle();
                return;
            }
            page.waitForTimeout(20);
        }
        throw new AssertionError("never came: " + condition);
    }

    void press(String... keys) {
        for (String key : keys) {
            page.keyboard().press(key);
        }
        settle();
    }

    /** What the playhead says, {@code 2.210605s}. */
    String time() {
        return requireNonNull(page.locator("output.time").textContent());
    }

    double seconds() {
        String time = time();
        return Double.parseDouble(time.substring(0, time.length() - 1));
    }

    /** What the bar says is chosen, or has just happened. */
    String now() {
        return requireNonNull(page.locator(".transport .now span").textContent());
    }

    Locator in(int variant, String selector) {
        return page.locator("#variant-" + variant + " " + selector);
    }

    /** A view of the chosen variant, unfolded, brought on the screen and drawn. */
    Locator view(int variant, String name) {
        Locator view = in(variant, ".view[data-view=" + name + "]");
        view.evaluate(
                "view => { for (let up = view; up; up = up.parentElement) if (up.matches('details')) up.open = true; }");
        view.scrollIntoViewIfNeeded();
        settle();
        return view;
    }

    /** All views of the chosen variant and of the comparison have been on the screen once. */
    void seeAll() {
        page.evaluate(
                "() => document.querySelectorAll('main .fold, .player > details').forEach(one => one.open = true)");
        for (Locator view :
                page.locator(":is(.chosen, #comparison) :not([hidden]) > .view").all()) {
            view.scrollIntoViewIfNeeded();
            settle();
        }
    }

    void openAllDetails() {
        page.evaluate("() => document.querySelectorAll('details').forEach(one => one.open = true)");
        settle();
    }

    @Override
    public void close() {
        settleIfPossible();
        context.close();
        assertThat(troubles).as("errors, dialogs and requests").isEmpty();
    }

    /**
     * What is under way may still go wrong. A page without scripts has nothing under way, and would
     * never settle.
     */
    private void settleIfPossible() {
        if (!page.isClosed() && Boolean.TRUE.equals(page.evaluate("!!window.Anachron"))) {
            page.evaluate("Anachron.experiment && Anachron.experiment.cancel.abort()");
            until("!window.anachron || !window.anachron.open");
            page.waitForTimeout(50);
        }
    }

    /** Nothing on the page as it is now is a serious or critical barrier for axe-core. */
    void isAccessible() {
        page.evaluate(Resources.text(Opened.class, "/axe.min.js") + "; 0");
        assertThat((List<?>) page.evaluate("""
    axe.run({ preload: false, resultTypes: ['violations'], rules: { 'label-content-name-mismatch': { enabled: true } } })
      .then(all => all.violations.filter(one => ['serious', 'critical'].includes(one.impact))
        .map(one => one.id + ': ' + one.nodes.slice(0, 3).map(node => node.html.slice(0, 120))))""")).as(page.url()).isEmpty();
    }
}
