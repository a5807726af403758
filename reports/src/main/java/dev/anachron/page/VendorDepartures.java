package dev.anachron.page;

import java.util.List;

/** How a variant's system differs from its vendor's defaults, in sentences with code between backticks. */
public record VendorDepartures(List<String> sentences) {}
