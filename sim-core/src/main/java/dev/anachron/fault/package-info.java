/**
 * The faults that a scenario can inject, with one package for each family.
 *
 * <p>Read in this order:
 *
 * <ol>
 * <li>{@code Fault}: {@code inject} begins a fault, and returns a {@code Strike} that can end it.
 * <li>{@code World}: all that a fault can do to the network, processes, disks and clocks.
 * <li>{@code partition.Partition}: a fault that installs a rule in the network.
 * <li>{@code process.Crash} and {@code process.Pause}: faults of a process.
 * <li>{@code link.LinkFault}: a {@code Filter} selects messages, and a {@code LinkEffect} such as
 *     {@code Delay} changes them.
 * <li>{@code FaultKind}: how a scenario names a fault and its settings. {@code Faults} lists all
 *     kinds.
 * <li>{@code trace.FaultType}: the noun and the traits by which checkers and reports know a fault.
 * </ol>
 *
 * <p>A fault begins at a time, or at a {@code Trigger}. The package {@code engine.faults} does
 * that, and implements {@code World}. Skip the calls of {@code withSentences} and {@code labelled},
 * which only supply words for reports.
 */
@NullMarked
package dev.anachron.fault;

import org.jspecify.annotations.NullMarked;
