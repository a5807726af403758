package dev.anachron.picture.view.messages;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A part of a bar's text in several wordings, the longest first, so that a narrow bar can take a
 * shorter one. An empty wording omits the part.
 */
public record Phrase(List<String> forms) {
    static final int FORMS = 4;

    static Phrase of(String... forms) {
        return new Phrase(List.of(forms));
    }

    String form(int index) {
        return forms.get(Math.min(index, forms.size() - 1));
    }

    Phrase map(UnaryOperator<String> change) {
        return new Phrase(forms.stream().map(change).toList());
    }
}
