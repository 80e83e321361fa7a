package org.personalcontainers.manager.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.value.NodeName;

/** Tests the total limits, which no single commit can reach, and the name formats. */
class DocumentSetTest {
  private static final DocumentContent BIG =
      DocumentContent.of(new byte[DocumentSet.MAX_DOCUMENT_BYTES]);

  @Test
  void enforcesTotalSizeLimit() {
    DocumentSet full = DocumentSet.EMPTY;
    int count = DocumentSet.MAX_TOTAL_BYTES / DocumentSet.MAX_DOCUMENT_BYTES;
    for (int i = 1; i <= count; i++) {
      full = full.apply(i, List.of(put("history/" + i, 0, BIG))).documents();
    }
    DocumentSet.Applied over = full.apply(99, List.of(put("cluster", 0, DocumentContent.of("{}"))));
    assertInstanceOf(StoreResult.TooLarge.class, over.result());
    assertEquals(full, over.documents());
    DocumentSet.Applied swapped =
        full.apply(
            99,
            List.of(
                new DocumentWrite.Delete(new DocumentName("history/1"), 1),
                put("cluster", 0, DocumentContent.of("{}"))));
    assertEquals(new StoreResult.Committed(99), swapped.result());
  }

  @Test
  void enforcesDocumentCountLimit() {
    DocumentSet full = DocumentSet.EMPTY;
    for (int i = 0; i < DocumentSet.MAX_DOCUMENTS; i += DocumentSet.MAX_COMMIT_WRITES) {
      List<DocumentWrite> writes =
          IntStream.range(i, i + DocumentSet.MAX_COMMIT_WRITES)
              .mapToObj(n -> put("key/" + n, 0, DocumentContent.of("")))
              .toList();
      full = full.apply(i + 1, writes).documents();
    }
    assertEquals(DocumentSet.MAX_DOCUMENTS, full.all().size());
    assertInstanceOf(
        StoreResult.TooLarge.class,
        full.apply(9999, List.of(put("one/more", 0, DocumentContent.of("")))).result());
  }

  @Test
  void rejectsTooManyWritesInOneCommit() {
    List<DocumentWrite> writes =
        IntStream.rangeClosed(0, DocumentSet.MAX_COMMIT_WRITES)
            .mapToObj(n -> put("key/" + n, 0, DocumentContent.of("")))
            .toList();
    assertEquals(true, DocumentSet.validate(writes).isPresent());
    assertEquals(false, DocumentSet.validate(writes.subList(1, writes.size())).isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/", "a/", "/a", "a//b", "../x", "a/..", "a b", ".a", "a\n"})
  void rejectsInvalidDocumentName(String name) {
    assertThrows(IllegalArgumentException.class, () -> new DocumentName(name));
  }

  @Test
  void formatsAndParsesMemberIdAndAddress() {
    MemberId member = new MemberId(new NodeName("pi1"), "0123abcd");
    assertEquals("pi1.0123abcd", member.toString());
    assertEquals(member, MemberId.parse("pi1.0123abcd"));
    for (String bad : List.of("pi1", "pi1.", "pi1.xyz", ".0123abcd", "pi1.0123ABCD")) {
      assertThrows(IllegalArgumentException.class, () -> MemberId.parse(bad), bad);
    }
    MemberAddress address = new MemberAddress("::1", 7673);
    assertEquals(address, MemberAddress.parse(address.toString()));
  }

  private static DocumentWrite put(String name, long expected, DocumentContent content) {
    return new DocumentWrite.Put(new DocumentName(name), expected, content);
  }
}
