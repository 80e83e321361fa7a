package org.personalcontainers.core.compose.rendered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.value.StackName;

class ContentHashedNameTest {
  private static final StackName STACK = new StackName("blog");
  private static final ContentHash ONE = hash("one");

  private static ContentHash hash(String content) {
    return ContentHash.of(content.getBytes(StandardCharsets.UTF_8));
  }

  private static String name(String key, ContentHash content) {
    return ContentHashedName.of(STACK, new ResourceName(key), content).value();
  }

  @Test
  void endsWithContentHash() {
    assertEquals("blog_site-7692c3ad3540", name("site", ONE));
    assertNotEquals(name("site", ONE), name("site", hash("two")));
    assertEquals("site-7692c3ad3540", ContentHashedName.of(new ResourceName("site"), ONE).value());
  }

  @Test
  void neverExceedsSwarmLimit() {
    for (int length = 1; length <= 64; length++) {
      assertTrue(name("a".repeat(length), ONE).length() <= ContentHashedName.MAX_LENGTH);
    }
  }

  @Test
  void keepsLongNamesWithCommonPrefixDistinct() {
    String long1 = "a".repeat(60) + "b";
    String long2 = "a".repeat(60) + "c";
    assertNotEquals(name(long1, ONE), name(long2, ONE));
  }
}
