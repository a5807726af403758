package dev.anachron.teach.manual;

import dev.anachron.page.ManualPage.Group;
import dev.anachron.page.SiteView;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Link;

/** Reads the contents from the README's table under "Documentation": each row has a label, then links. */
final class Navigation {
    private Navigation() {}

    static List<Group> of(ManualSources sources) {
        Markdown readme = new Markdown(sources.text(ManualSources.README));
        return readme.sections().stream()
                .filter(section -> section.title().equals("Documentation"))
                .flatMap(section -> section.blocks().stream())
                .flatMap(block -> Markdown.all(block, TableRow.class).stream())
                .map(row -> new Group(Markdown.text(row.getFirstChild()), links(row, sources)))
                .filter(group -> !group.links().isEmpty())
                .toList();
    }

    private static List<SiteView.Link> links(TableRow row, ManualSources sources) {
        return Markdown.all(row, Link.class).stream()
                .flatMap(link -> Target.of(ManualSources.README, link.getDestination()).stream()
                        .filter(target -> sources.has(target.path()))
                        .map(target -> new SiteView.Link(
                                Markdown.text(link),
                                sources.page(target.path()) + target.fragment())))
                .toList();
    }
}
