package dev.anachron.teach.manual;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * A parsed page, with GitHub's tables and anchors. Comments are left out, and other HTML is text.
 */
final class Markdown {
    private static final List<Extension> TABLES = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(TABLES).build();

    /** Code of this length fits a phone, so it need not break at a hyphen. */
    private static final int SHORT_CODE = 26;

    private final Node document;
    private final IdentityHashMap<Node, String> anchors = new IdentityHashMap<>();

    /** A heading, and the blocks up to the next one. */
    record Section(int level, String title, String anchor, List<Node> blocks) {}

    Markdown(String text) {
        document = PARSER.parse(text);
        all(Node.class).stream().filter(Markdown::isComment).forEach(Node::unlink);
        IdGenerator ids = IdGenerator.builder().build();
        all(Heading.class).forEach(heading -> anchors.put(heading, ids.generateId(text(heading))));
    }

    private static boolean isComment(Node node) {
        return (node instanceof HtmlBlock || node instanceof HtmlInline)
                && literal(node).startsWith("<!--");
    }

    List<Section> sections() {
        List<Section> sections = new ArrayList<>();
        List<Node> blocks = new ArrayList<>();
        for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading) {
                blocks = new ArrayList<>();
                sections.add(new Section(
                        heading.getLevel(),
                        text(heading),
                        anchors.getOrDefault(heading, ""),
                        blocks));
            } else {
                blocks.add(node);
            }
        }
        return sections;
    }

    String html() {
        return HtmlRenderer.builder()
                .extensions(TABLES)
                .escapeHtml(true)
                .attributeProviderFactory(context -> (node, tag, attributes) -> {
                    if (anchors.containsKey(node)) {
                        attributes.put("id", anchors.get(node));
                    } else if (node instanceof Code code
                            && code.getLiteral().length() <= SHORT_CODE) {
                        attributes.put("class", "short");
                    } else if (node instanceof Paragraph && node.getFirstChild() instanceof Image) {
                        attributes.put("class", "picture");
                        attributes.put("tabindex", "0");
                    }
                })
                .build()
                .render(document);
    }

    <T extends Node> List<T> all(Class<T> type) {
        return all(document, type);
    }

    /** The nodes of a type in this tree, in the order of the text. */
    static <T extends Node> List<T> all(Node root, Class<T> type) {
        List<T> found = new ArrayList<>();
        if (type.isInstance(root)) {
            found.add(type.cast(root));
        }
        for (Node child = root.getFirstChild(); child != null; child = child.getNext()) {
            found.addAll(all(child, type));
        }
        return found;
    }

    /** The words without markup, on one line. */
    static String text(Node root) {
        StringBuilder text = new StringBuilder();
        for (Node node : all(root, Node.class)) {
            if (node instanceof TableCell && !text.isEmpty()) {
                text.append(" · ");
            } else if (node instanceof Block
                    || node instanceof SoftLineBreak
                    || node instanceof HardLineBreak) {
                text.append(text.isEmpty() ? "" : " ");
            }
            text.append(literal(node));
        }
        return text.toString().replaceAll("\\s+", " ").strip();
    }

    private static String literal(Node node) {
        return switch (node) {
            case Text text -> text.getLiteral();
            case Code code -> code.getLiteral();
            case FencedCodeBlock code -> code.getLiteral();
            case IndentedCodeBlock code -> code.getLiteral();
            case HtmlInline html -> html.getLiteral();
            case HtmlBlock html -> html.getLiteral();
            default -> "";
        };
    }
}
