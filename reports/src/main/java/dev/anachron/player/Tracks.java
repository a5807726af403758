package dev.anachron.player;

/** Makes the tracks of one film, which share its windows and its table of words. */
record Tracks(RecordingWindows windows, WordTable words) {
    Track create(int columns) {
        return new Track(windows, words, columns);
    }
}
