package dev.anachron.picture.view.summary;

/**
 * A short stretch of a run that a {@link LanePicture} enlarges, with its caption.
 *
 * @param atNanos the time of its main event
 * @param caption the event
 * @param title the event in fewer words, if the picture shows the rest
 * @param end the rest of the title if there is room, such as {@code " at n1"}; often empty
 * @param wrong the words for its error; empty for none
 */
record Panel(
        long fromNanos,
        long toNanos,
        long atNanos,
        String caption,
        String title,
        String end,
        String wrong) {
    boolean meets(FilmRecords.DrawnOperation call) {
        return call.meets(fromNanos, toNanos);
    }

    boolean has(long nanos) {
        return nanos >= fromNanos && nanos <= toNanos;
    }
}
