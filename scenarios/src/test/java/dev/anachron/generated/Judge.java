package dev.anachron.generated;

/**
 * Looks for defects in a result. It uses none of the code that computed the part that it judges.
 */
@FunctionalInterface
interface Judge {
    void judge(Result result, Findings findings);
}
