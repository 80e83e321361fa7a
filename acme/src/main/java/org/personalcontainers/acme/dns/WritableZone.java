package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.util.List;

/**
 * A DNS zone whose records can be changed. The methods are idempotent and can block for several
 * seconds. Exception messages are written for users.
 */
public interface WritableZone {
  /** Adds the record and keeps other records of the same name. */
  void add(ChallengeRecord challenge) throws IOException, InterruptedException;

  /** Removes only this record, if it exists. */
  void remove(ChallengeRecord challenge) throws IOException, InterruptedException;

  /** Returns whether all responding authoritative servers serve the record. */
  boolean isPropagated(ChallengeRecord challenge) throws IOException, InterruptedException;

  /** Returns whether all names of the zone have the same address and the same TXT record. */
  default boolean sharesRecords() {
    return false;
  }

  /** The types of record that dynamic DNS uses. */
  enum RecordType {
    A,
    CNAME,
    TXT
  }

  /** Returns the values of the records with exactly this name, so a wildcard does not count. */
  List<String> read(String name, RecordType type) throws IOException, InterruptedException;

  /** Makes this the only record of its name and type. */
  void write(String name, RecordType type, String value) throws IOException, InterruptedException;
}
