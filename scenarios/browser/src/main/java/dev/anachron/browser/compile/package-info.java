/** Changes the code while TeaVM compiles it for the page. */
package dev.anachron.browser.compile;
