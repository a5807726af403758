package dev.anachron.page;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.page.SiteView.Link;
import dev.anachron.page.generated.JtemanualGenerated;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A page of the manual. Paths begin at the manual's folder.
 *
 * @param headings the links to its own sections
 * @param body the page's content in HTML
 * @param download the example file that it shows; empty for none
 * @param inSite whether the folder above the manual's has a course
 */
public record ManualPage(
        String version,
        String file,
        String title,
        List<Group> navigation,
        List<Link> headings,
        String body,
        String download,
        boolean inSite) {
    /** The manual's folder in a site. */
    public static final String FOLDER = "manual/";

    public ManualPage {
        navigation = List.copyOf(navigation);
        headings = List.copyOf(headings);
    }

    /** Pages that belong together. */
    public record Group(String label, List<Link> links) {
        public Group {
            links = List.copyOf(links);
        }
    }

    /**
     * The files that all pages load. The index is a script, since a page from the disk may not
     * fetch data.
     */
    public static Map<String, String> sharedFiles(JsonArray sections) {
        return Map.of(
                "manual.css", Inlined.resource("manual.css"),
                "manual.js", ScriptLinker.link("manual.js"),
                "sections.js", "var MANUAL_SECTIONS = " + sections.pretty().strip() + ";\n");
    }

    /** The way from a file up to the manual's folder. */
    public static String root(String file) {
        return "../".repeat(file.split("/").length - 1);
    }

    /** The page to read after this one. */
    public Optional<Link> next() {
        boolean first = file.equals(SiteView.INDEX);
        return navigation.stream()
                .flatMap(group -> group.links().stream())
                .dropWhile(link -> !first && !link.address().equals(file))
                .filter(link -> !link.address().equals(file) && !link.address().contains("#"))
                .findFirst();
    }

    public String html() {
        return ReportPage.rendered(out -> JtemanualGenerated.render(out, null, this, root(file)));
    }
}
