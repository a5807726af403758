package dev.anachron.guest;

/**
 * Runs programs of one kind inside this JVM, with access only to their input, output, clocks and
 * random numbers. Implementations are found by {@link java.util.ServiceLoader}.
 */
public interface Sandbox {
    /**
     * Prepares a program, which is then started any number of times, by several threads at once.
     *
     * @param content the bytes of the program's file
     * @throws MisbehavedProgramException if it is not such a program, or needs what no sandbox has
     */
    Opened open(byte[] content);

    /** A program that is ready to be started. */
    interface Opened {
        /**
         * Starts one instance of the program.
         *
         * @param name the node's name, for the program's list of arguments and for messages
         * @param seed the seed of its random numbers
         * @param patienceNanos how long it may run without waiting before it counts as hung
         */
        Guest start(String name, long seed, long patienceNanos);
    }
}
