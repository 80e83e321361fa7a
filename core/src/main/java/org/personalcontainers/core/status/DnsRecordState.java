package org.personalcontainers.core.status;

/** The state of a name after an update by dynamic DNS. */
public enum DnsRecordState {
  CURRENT,
  /** It has a CNAME record, which is left unchanged. */
  ALIAS,
  /** It has a record that the cluster neither created nor adopted. */
  NOT_OWNED
}
