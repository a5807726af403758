package dev.anachron.subject;

/**
 * The words of one promise, for readers who may not know its key. A part is empty if the promise
 * needs no words of its own for it.
 *
 * @param noun the name in sentences, if the key is an adjective
 */
record PromiseWording(String noun, String kept, String broken, String mark) {
    static PromiseWording words() {
        return new PromiseWording("", "", "", "");
    }

    PromiseWording noun(String text) {
        return new PromiseWording(text, kept, broken, mark);
    }

    PromiseWording kept(String clause) {
        return new PromiseWording(noun, clause, broken, mark);
    }

    PromiseWording broken(String clause) {
        return new PromiseWording(noun, kept, clause, mark);
    }

    PromiseWording mark(String label) {
        return new PromiseWording(noun, kept, broken, label);
    }
}
