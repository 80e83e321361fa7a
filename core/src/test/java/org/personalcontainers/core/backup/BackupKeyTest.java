package org.personalcontainers.core.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class BackupKeyTest {
  private static final BackupKey KEY = new BackupKey("abcde-fghjk");

  /** The sample is from: printf secret | openssl enc -aes-256-ctr -iter 1 -k abcde-fghjk -a */
  @Test
  void usesFormatOfOpenssl() {
    byte[] plain = "secret".getBytes(StandardCharsets.UTF_8);

    assertArrayEquals(
        plain, KEY.decrypt(Base64.getDecoder().decode("U2FsdGVkX18sPeBSnFDIRP97t2SqHg==")));
    assertArrayEquals(plain, KEY.decrypt(KEY.encrypt(plain, 7)));
    assertFalse(Arrays.equals(plain, KEY.forDump("1", "db.sql").decrypt(KEY.encrypt(plain, 7))));
  }
}
