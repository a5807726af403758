package dev.anachron.page;

import dev.anachron.page.generated.JtebodyGenerated;
import dev.anachron.page.generated.JtelessonGenerated;
import dev.anachron.page.generated.JterealGenerated;
import dev.anachron.page.generated.JtereportGenerated;
import dev.anachron.page.generated.JteretiredGenerated;
import dev.anachron.page.generated.JtesidebysideGenerated;
import dev.anachron.page.generated.JtesiteGenerated;
import dev.anachron.page.generated.JtesweepGenerated;
import dev.anachron.report.real.RealComparison;

import gg.jte.html.HtmlTemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import gg.jte.output.Utf8ByteOutput;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Renders every kind of HTML page (report, sweep, lesson, site) by calling the compiled templates,
 * and supplies the scripts that a site's pages share.
 */
public final class ReportPage {
    public static final String BEGINNING = "<!doctype html>";

    /** The file with the simulator, which the pages of a site share. */
    public static final String ENGINE = "simulator.js";

    /** The file with the simulator for browsers without WebAssembly GC. */
    public static final String ENGINE_IN_JAVASCRIPT = "simulator-javascript.js";

    private ReportPage() {}

    /**
     * The place of a page in a site.
     *
     * @param index the file that lists all scenarios; empty without a site
     * @param site the address of the site, which ends with a slash; empty if it is not known. The
     *     previews of shared links need it, since Open Graph takes only whole addresses
     * @param file the file of the page
     * @param links the links within its course
     */
    public record Place(String index, String site, String file, LessonLinks links) {
        public static final Place NONE = new Place("", "", "", LessonLinks.NONE);
    }

    /**
     * The page at its place.
     *
     * @param request the data with which it runs the scenario itself, as JSON; empty if it cannot
     * @param lesson whether it stops before decisive moments and asks
     */
    public static String html(PageView page, String request, Place place, boolean lesson) {
        return rendered(template(page, request, place, lesson));
    }

    /**
     * The page of a result folder in UTF-8. As one text, it would be copied several times with its
     * films and engine.
     */
    public static byte[] bytes(PageView page, String request, boolean lesson) {
        Utf8ByteOutput bytes = new Utf8ByteOutput();
        template(page, request, Place.NONE, lesson).accept(new OwaspHtmlTemplateOutput(bytes));
        return bytes.toByteArray();
    }

    private static Consumer<HtmlTemplateOutput> template(
            PageView page, String request, Place place, boolean lesson) {
        boolean shared = !place.file().isEmpty() && !request.isEmpty() && runs();
        Inlined inlined = !place.file().isEmpty()
                ? Inlined.beside("./")
                : request.isEmpty() ? Inlined.load() : Inlined.running();
        return out -> JtereportGenerated.render(
                out,
                null,
                page,
                inlined,
                body(page, place.index()),
                Boolean.toString(lesson),
                scriptSafe(request),
                shared ? ENGINE : "",
                place.site(),
                place.file(),
                place.links());
    }

    /** Whether this installation has the simulator, so that pages can run scenarios. */
    public static boolean runs() {
        return EngineFile.WEBASSEMBLY.isThere();
    }

    /**
     * The files beside the pages of a site, by name: style, script, and the simulator in two forms.
     */
    public static Map<String, String> engineScripts() {
        Map<String, String> scripts = new LinkedHashMap<>();
        scripts.put(Inlined.STYLE_FILE, Inlined.load().style());
        scripts.put(Inlined.SCRIPT_FILE, Inlined.load().script());
        if (runs()) {
            boolean both = EngineFile.JAVASCRIPT.isThere();
            String instead = "  holder.dataset.instead = '" + ENGINE_IN_JAVASCRIPT + "';\n";
            scripts.put(
                    ENGINE,
                    engineLoaderScript(EngineFile.WEBASSEMBLY, "wasm", both ? instead : ""));
            if (both) {
                scripts.put(
                        ENGINE_IN_JAVASCRIPT,
                        engineLoaderScript(EngineFile.JAVASCRIPT, "javascript", ""));
            }
        }
        return scripts;
    }

    private static String engineLoaderScript(EngineFile engine, String kind, String more) {
        return "(function () {\n"
                + "  var holder = document.createElement('script');\n"
                + "  holder.type = 'text/plain';\n"
                + "  holder.dataset.engine = '" + kind + "';\n"
                + more
                + "  holder.textContent = '" + engine.letters() + "';\n"
                + "  document.body.appendChild(holder);\n"
                + "}());\n";
    }

    /** The JSON without character sequences that could end its element. */
    private static String scriptSafe(String json) {
        return json.replace("<", "\\u003c");
    }

    /**
     * The content of the page without head, films and scripts. A page that runs a scenario replaces
     * its own content by it.
     */
    public static String body(PageView page) {
        return body(page, "");
    }

    private static String body(PageView page, String index) {
        return Glossary.explained(rendered(out -> JtebodyGenerated.render(out, null, page, index)));
    }

    /**
     * The index or the catalogue of a site.
     *
     * @param playground the page on which readers write scenarios; empty for none
     */
    public static String html(SiteView page, String playground) {
        Inlined inlined = Inlined.beside("./");
        return rendered(out -> JtesiteGenerated.render(out, null, page, inlined, playground));
    }

    /** A page with several results. */
    public static String html(SideBySideView page) {
        return rendered(out -> JtesidebysideGenerated.render(out, null, page, Inlined.load()));
    }

    /** The page of a sweep. */
    public static String html(SweepView page) {
        return rendered(out -> JtesweepGenerated.render(out, null, page, Inlined.load()));
    }

    /** The page with real runs beside simulated ones. */
    public static String html(RealComparison page) {
        return rendered(out -> JterealGenerated.render(out, null, page, Inlined.load()));
    }

    public static String html(LessonView page) {
        return rendered(out -> JtelessonGenerated.render(
                out, null, page, scriptSafe(page.steps()), Inlined.beside("./")));
    }

    /** The page that an old link opens if its target has left the course. */
    public static String retired(String instead) {
        return rendered(out -> JteretiredGenerated.render(out, null, instead));
    }

    /** The page of a sweep, one folder below the index of a site. */
    public static String inSite(SweepView page) {
        return rendered(out -> JtesweepGenerated.render(out, null, page, Inlined.beside("../")));
    }

    static String rendered(Consumer<HtmlTemplateOutput> template) {
        StringOutput text = new StringOutput();
        template.accept(new OwaspHtmlTemplateOutput(text));
        return text.toString();
    }

    /** Reads the style and the scripts ahead of the first page. */
    public static void prepare() {
        Inlined.load();
    }
}
