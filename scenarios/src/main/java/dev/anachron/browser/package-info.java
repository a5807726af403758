/**
 * The simulator for pages that run scenarios, with texts as input and output. The module
 * {@code scenarios/browser} compiles this package, and all that it uses, for web browsers.
 *
 * <p>After a knob is turned, the whole page is rebuilt, so it equals what the command line writes.
 * Scripts that update single numbers would duplicate the code that draws the page. Warm-up runs let
 * the browser compile the simulator before the first turn. The URL keeps the changes after its
 * {@code #}, a part that servers never receive.
 *
 * <p>An engine from older sources is never used, since its results could differ. So the compiled
 * engine is not committed, where it would become outdated unnoticed. It is not built in the
 * background either, since a page would change while it is read. Single reports hold it only as
 * WebAssembly, since the JavaScript version is too large.
 *
 * <p>{@code StandIns} in {@code scenarios/browser} replaces the JDK methods that TeaVM lacks or
 * gets wrong. {@code base/PureMath} computes powers and logarithms, since those of browsers may
 * differ in the last bit.
 */
@NullMarked
package dev.anachron.browser;

import org.jspecify.annotations.NullMarked;
