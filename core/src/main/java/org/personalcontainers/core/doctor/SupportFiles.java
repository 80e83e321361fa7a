package org.personalcontainers.core.doctor;

import java.util.SortedMap;
import org.personalcontainers.core.value.SortedCopies;

/**
 * Files for a support bundle, without secrets.
 *
 * @param files the text of each file, by name
 */
public record SupportFiles(SortedMap<String, String> files) {
  public SupportFiles {
    files = SortedCopies.copy(files);
  }
}
