package org.personalcontainers.core.operation;

/**
 * A background job that exists on a node.
 *
 * @param disrupting whether the job is disruptive and still running
 */
public record JobReport(JobId id, JobStatus status, boolean disrupting) {}
