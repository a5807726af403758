/** The results, sweeps and tests that people stored still open. */
package dev.anachron.compat;
