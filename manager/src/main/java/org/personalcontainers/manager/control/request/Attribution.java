package org.personalcontainers.manager.control.request;

import java.time.Instant;

/** The author and time of a change, as recorded in the history. */
public record Attribution(String by, Instant at) {}
