package dev.anachron.picture.model;

/** The look of a mark or a text. */
public sealed interface Style {
    /** A colour and its application. Such a picture needs no page. */
    record Paint(Role role, Pen pen) implements Style {
        /** A fill on which a text is legible. The colours of values are pale already. */
        public static Paint behindText(Role role) {
            return new Paint(role, Role.OF_VALUES.contains(role) ? Pen.FULL : Pen.PALE);
        }
    }

    /** Classes of the page's style sheet, which the player and stored pages use, too. */
    record Classes(String names) implements Style {
        public Classes and(Classes more) {
            return new Classes(names + " " + more.names);
        }
    }
}
