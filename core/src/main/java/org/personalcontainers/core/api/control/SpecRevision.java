package org.personalcontainers.core.api.control;

/** A cluster.yml as the user wrote it, with its revision number. */
public record SpecRevision(long revision, String yaml) {}
