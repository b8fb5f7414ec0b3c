package dev.minos.checker.benchmark;

/** A keyword in EDN, and a string in JSON. */
record Keyword(String name) {}
