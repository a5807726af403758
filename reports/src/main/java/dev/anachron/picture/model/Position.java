package dev.anachron.picture.model;

/** A place in a drawing; y grows downwards. */
public record Position(double x, double y) {}
