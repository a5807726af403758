package dev.anachron.step;

import dev.anachron.trace.TraceEvent.Noted;

/** Checks some rules in one group of nodes, and reports to that group. */
interface StepCheck {
    /** A node notes a fact, which its log does not show yet. */
    default void noted(Noted noted, NodeSteps node) {}

    /** A handler that noted facts has ended. Only now must they fit together. */
    default void ended(NodeSteps node) {}
}
