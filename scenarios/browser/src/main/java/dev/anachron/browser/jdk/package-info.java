/** Classes of the JDK that TeaVM lacks. */
package dev.anachron.browser.jdk;
