package dev.anachron.export;

/** A run has parts that a format cannot express. The message names them. */
public final class NotExportableException extends Exception {

    NotExportableException(String message) {
        super(message);
    }
}
