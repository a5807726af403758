package dev.anachron.adapter.jgroupsraft;

import java.util.concurrent.Callable;

/** Calls methods of the library that declare {@code throws Exception}. */
final class Unchecked {
    private Unchecked() {}

    static <T> T call(Callable<T> code) {
        try {
            return code.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
