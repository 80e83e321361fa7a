package org.personalcontainers.core.operation;

/** A background job that exists on a node. */
public record JobReport(JobId id, JobStatus status) {}
