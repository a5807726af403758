package dev.anachron.teach.manual;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.page.ManualPage;
import dev.anachron.page.SiteView;
import dev.anachron.result.Content;
import dev.anachron.teach.manual.Markdown.Section;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.commonmark.node.Code;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Paragraph;
import org.commonmark.node.Text;

/**
 * Renders the manual: pages, pictures, examples and the index for the search. It needs no server.
 */
public final class Manual {
    private final ManualSources sources;
    private final String version;
    private final boolean inSite;
    private final Map<String, SiteView.Link> lessons;
    private final List<ManualPage.Group> navigation;
    private final SortedMap<String, Content> files = new TreeMap<>();
    private final JsonArray index = new JsonArray();

    /** The paths that need a page. */
    private final Deque<String> pending = new ArrayDeque<>();

    private Manual(
            ManualSources sources,
            String version,
            boolean inSite,
            Map<String, SiteView.Link> lessons) {
        this.inSite = inSite;
        this.lessons = lessons;
        this.sources = sources;
        this.version = version;
        this.navigation = Navigation.of(sources);
    }

    /** All files, by their paths in the manual's folder; {@code index.html} is the README. */
    public static SortedMap<String, Content> files(ManualSources sources, String version) {
        return new Manual(sources, version, false, Map.of()).render();
    }

    /**
     * The files of the manual for its folder in a site, with links to the site's course.
     *
     * @param lessons by scenario, with their addresses in the site
     */
    public static SortedMap<String, Content> inSite(
            ManualSources sources, String version, Map<String, SiteView.Link> lessons) {
        return new Manual(sources, version, true, lessons).render();
    }

    private SortedMap<String, Content> render() {
        for (String path : sources.paths()) {
            if (ManualSources.isMarkdown(path)) {
                pending.add(path);
            } else {
                files.put(ManualSources.copy(path), Content.of(sources.bytes(path)));
            }
        }
        while (!pending.isEmpty()) {
            String path = pending.remove();
            if (!files.containsKey(sources.page(path))) {
                addPage(path);
            }
        }
        ManualPage.sharedFiles(index).forEach((name, text) -> files.put(name, Content.of(text)));
        return files;
    }

    private void addPage(String path) {
        String file = sources.page(path);
        Markdown markdown = new Markdown(sources.markdown(path));
        List<Section> sections = markdown.sections();
        String title = sections.isEmpty() ? path : sections.getFirst().title();
        if (ManualSources.isMarkdown(path)) {
            addToIndex(file, title, sources.isWritten(path), sections);
        }
        redirectLinks(markdown, path, ManualPage.root(file));
        List<SiteView.Link> headings = sections.stream()
                .filter(section -> section.level() == 2)
                .map(section -> new SiteView.Link(section.title(), "#" + section.anchor()))
                .toList();
        boolean example = sources.isFile(path) && !ManualSources.isMarkdown(path);
        String download = example ? ManualSources.copy(path) : "";
        ManualPage page = new ManualPage(
                version, file, title, navigation, headings, markdown.html(), download, inSite);
        files.put(file, Content.of(page.html()));
    }

    private void addToIndex(String file, String page, boolean written, List<Section> sections) {
        for (Section section : sections) {
            String text =
                    section.blocks().stream().map(Markdown::text).collect(Collectors.joining(" "));
            index.addObject()
                    .put("file", file)
                    .put("anchor", section.anchor())
                    .put("page", page)
                    .put("title", section.title())
                    .put("written", written)
                    .put("text", text);
        }
    }

    private void redirectLinks(Markdown markdown, String path, String root) {
        for (Link link : markdown.all(Link.class)) {
            Target.of(path, link.getDestination())
                    .ifPresent(target -> redirect(link, target, root));
        }
        for (Image image : markdown.all(Image.class)) {
            Target.of(path, image.getDestination()).ifPresent(target -> {
                image.setDestination(root + ManualSources.copy(target.path()));
                linkLesson(image, target, root);
            });
        }
    }

    /**
     * Adds a link to the lesson below a picture of the gallery, whose file is named after the
     * lesson's scenario.
     */
    private void linkLesson(Image image, Target picture, String root) {
        lessons.forEach((scenario, lesson) -> {
            if (picture.path().equals("docs/pictures/gallery/" + scenario + ".svg")) {
                Link link = new Link(root + "../" + lesson.address(), null);
                link.appendChild(new Text(lesson.name()));
                Paragraph paragraph = new Paragraph();
                paragraph.appendChild(link);
                image.getParent().insertAfter(paragraph);
            }
        });
    }

    private void redirect(Link link, Target target, String root) {
        if (!sources.has(target.path())) {
            replaceByPath(link, target.path());
        } else if (ManualSources.isPicture(target.path())) {
            link.setDestination(root + ManualSources.copy(target.path()));
        } else {
            link.setDestination(root + sources.page(target.path()) + target.fragment());
            pending.add(target.path());
        }
    }

    /**
     * Replaces a link to a file outside the manual by its text and the file's path, since the
     * repository has no known address.
     */
    private static void replaceByPath(Link link, String path) {
        while (link.getFirstChild() != null) {
            link.insertBefore(link.getFirstChild());
        }
        link.insertBefore(new Text(" ("));
        link.insertBefore(new Code(path));
        link.insertBefore(new Text(" in the repository)"));
        link.unlink();
    }
}
