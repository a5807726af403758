package dev.anachron.teach.manual;

import dev.anachron.page.ManualPage.Group;
import dev.anachron.page.SiteView;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Link;

/**
 * Builds the manual's menu from the table of contents, in which each row has a label, then links.
 */
final class Navigation {
    private static final String CONTENTS = "docs/contents.md";

    private Navigation() {}

    static List<Group> of(ManualSources sources) {
        if (!sources.has(CONTENTS)) {
            return List.of();
        }
        return new Markdown(sources.text(CONTENTS))
                .sections().stream()
                        .flatMap(section -> section.blocks().stream())
                        .flatMap(block -> Markdown.all(block, TableRow.class).stream())
                        .map(row ->
                                new Group(Markdown.text(row.getFirstChild()), links(row, sources)))
                        .filter(group -> !group.links().isEmpty())
                        .toList();
    }

    private static List<SiteView.Link> links(TableRow row, ManualSources sources) {
        return Markdown.all(row, Link.class).stream()
                .flatMap(link -> Target.of(CONTENTS, link.getDestination()).stream()
                        .filter(target -> sources.has(target.path()))
                        .map(target -> new SiteView.Link(
                                Markdown.text(link),
                                sources.page(target.path()) + target.fragment())))
                .toList();
    }
}
