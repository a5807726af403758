package dev.anachron.teach.grade;

/** A graded run has not come to its end; the message is the hint for the student. */
final class NoEndException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoEndException(String message) {
        super(message);
    }
}
