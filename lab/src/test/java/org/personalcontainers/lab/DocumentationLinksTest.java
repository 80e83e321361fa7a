package org.personalcontainers.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the relative links of all Markdown files. It does not request external links. */
class DocumentationLinksTest {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern LINK = Pattern.compile("]\\(([^):#\\s]*)(?:#([^)\\s]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

  @Test
  void everyLinkHasItsFileAndAnchor() throws IOException {
    List<Path> pages = pages(Path.of(".."));
    assertTrue(pages.contains(Path.of("../docs/tutorial.md")));
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void indexListsEveryGuide() throws IOException {
    Path docs = Path.of("../docs");
    String index = Files.readString(docs.resolve("README.md"));
    for (Path guide : pages(docs.resolve("guides"))) {
      assertTrue(index.contains("(" + docs.relativize(guide) + ")"), guide::toString);
    }
  }

  @Test
  void reportsMissingFileAndAnchor(@TempDir Path directory) throws IOException {
    String text = "# Use `a.yml`\n```\n# code\n```\n[a](a.md#use-ayml) [b](b.md) [c](#code)";
    assertEquals(
        List.of("b.md", "#code"), brokenLinks(Files.writeString(directory.resolve("a.md"), text)));
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    Matcher link = LINK.matcher(withoutCode(page));
    while (link.find()) {
      String file = link.group(1);
      String anchor = link.group(2);
      Path target = file.isEmpty() ? page : page.resolveSibling(file);
      if (!Files.exists(target)) {
        broken.add(file);
      } else if (anchor != null && !anchors(target).contains(anchor)) {
        broken.add(file + "#" + anchor);
      }
    }
    return broken;
  }

  /** Derives the anchors from the headings as GitHub does. */
  private static List<String> anchors(Path page) throws IOException {
    return HEADING
        .matcher(withoutCode(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static String withoutCode(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }

  private static List<Path> pages(Path directory) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        String name = String.valueOf(entry.getFileName());
        if (name.endsWith(".md")) {
          pages.add(entry);
        } else if (Files.isDirectory(entry) && !name.matches("\\..*|node_modules|src|target")) {
          pages.addAll(pages(entry));
        }
      }
    }
    return pages;
  }
}
