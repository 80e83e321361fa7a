package org.personalcontainers.agent.network;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.personalcontainers.agent.system.ConcurrentFileChangeException;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/**
 * Manages the agent's block in the hosts file, between two marker lines. Other lines are preserved
 * byte for byte, with two exceptions. If a line maps another node to a wrong address (an old one,
 * or this machine after a rename), that name is removed, because Gluster would connect there. If a
 * line maps this machine to a wrong address, it gets the address from the cluster spec, because
 * Gluster rejects connections from any other.
 */
public final class HostsFile {
  private static final String BEGIN =
      "# personal-containers begin: the nodes of the cluster, written by the agent";
  private static final String END = "# personal-containers end";
  private static final String HOSTNAME_FILE = "/proc/sys/kernel/hostname";
  private static final int MAX_ATTEMPTS = 5;

  private final NodeFileSystem files;
  private final String path;
  private volatile Cached cache = new Cached("", new TreeMap<>());

  /** The parsed entries and the file stamp that they were read at. */
  private record Cached(String stamp, SortedMap<NodeName, IpAddress> hosts) {}

  public HostsFile(NodeFileSystem files, String path) {
    this.files = files;
    this.path = path;
  }

  /**
   * Returns the managed entries. If another line conflicts with them, this machine's entry is
   * omitted, so that the planner rewrites the file. The other entries are still returned, because
   * they may be the only record of a node's address. The result is cached until the file changes,
   * because ad-blocking hosts files can have 100,000 lines.
   */
  public SortedMap<NodeName, IpAddress> read() throws IOException {
    Optional<String> hostname = localHostname();
    Optional<String> stamp = files.stamp(path).map(changed -> changed + " on " + hostname);
    Cached previous = cache;
    if (stamp.equals(Optional.of(previous.stamp()))) {
      return previous.hosts();
    }
    SortedMap<NodeName, IpAddress> hosts = read(hostname);
    cache = new Cached(stamp.orElse(""), hosts);
    return hosts;
  }

  private SortedMap<NodeName, IpAddress> read(Optional<String> hostname) throws IOException {
    Sections sections = lines();
    SortedMap<NodeName, IpAddress> hosts = hosts(sections.managed);
    Set<String> others = others(hosts, hostname);
    if (sections.hasConflicts(new NodeAddresses(hosts, others))) {
      hosts.keySet().removeIf(name -> !others.contains(name.value()));
    }
    return hosts;
  }

  /** Returns the managed entries, ignoring conflicts with other lines. */
  public SortedMap<NodeName, IpAddress> managedEntries() throws IOException {
    return hosts(lines().managed);
  }

  /** Returns this machine's managed entry. */
  public Optional<Entry> localEntry() throws IOException {
    String hostname = localHostname().orElse("");
    return lines().managed.stream()
        .flatMap(line -> entry(line).stream())
        .filter(entry -> entry.name().value().equals(hostname))
        .findFirst();
  }

  private Sections lines() throws IOException {
    return Sections.of(files.read(path).orElse(""));
  }

  /**
   * Retries on a concurrent change, because other programs can write the file at any time without
   * locking.
   */
  public void write(SortedMap<NodeName, IpAddress> hosts) throws IOException {
    for (int remaining = MAX_ATTEMPTS; ; remaining--) {
      try {
        writeOnce(hosts);
        return;
      } catch (ConcurrentFileChangeException e) {
        if (remaining == 1) {
          throw e;
        }
      }
    }
  }

  private void writeOnce(SortedMap<NodeName, IpAddress> hosts) throws IOException {
    Optional<String> previous = files.read(path);
    files.writeUnlessChanged(
        path, render(previous.orElse(""), hosts, others(hosts, localHostname())), previous);
  }

  /** Returns this machine's host name, or empty if the kernel does not report it. */
  Optional<String> localHostname() throws IOException {
    return files.read(HOSTNAME_FILE).map(String::strip).map(NodeName::withoutDomain);
  }

  private static Set<String> others(
      SortedMap<NodeName, IpAddress> hosts, Optional<String> hostname) {
    return hostname.isEmpty()
        ? Set.of()
        : hosts.keySet().stream()
            .map(NodeName::value)
            .filter(name -> !name.equals(hostname.get()))
            .collect(Collectors.toSet());
  }

  /**
   * Streams the new content line by line, because the agent's heap has no room for another copy of
   * a large file.
   */
  public static Stream<String> render(
      String text, SortedMap<NodeName, IpAddress> hosts, Set<String> others) {
    Sections sections = Sections.of(text);
    NodeAddresses nodes = new NodeAddresses(hosts, others);
    Stream<String> before = sections.before().map(nodes::corrected).map(HostsFile::withNewline);
    Stream<String> after = sections.after().map(nodes::corrected);
    return Stream.concat(Stream.concat(before, Stream.of(block(hosts))), after);
  }

  private static String withNewline(String line) {
    return line.isEmpty() || line.endsWith("\n") ? line : line + "\n";
  }

  private static String block(SortedMap<NodeName, IpAddress> hosts) {
    StringBuilder block = new StringBuilder(BEGIN).append('\n');
    hosts.forEach((name, address) -> block.append(line(name, address)));
    return block.append(END).append('\n').toString();
  }

  private static String line(NodeName name, IpAddress address) {
    return address + "\t" + name + "\n";
  }

  private static SortedMap<NodeName, IpAddress> hosts(List<String> lines) {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    for (String line : lines) {
      entry(line).ifPresent(entry -> hosts.put(entry.name(), entry.address()));
    }
    return hosts;
  }

  private static Optional<Entry> entry(String line) {
    String[] fields = line.strip().split("\t", -1);
    if (fields.length != 2) {
      return Optional.empty();
    }
    return InvalidValueException.ifValid(
        () -> new Entry(new NodeName(fields[1]), new IpAddress(fields[0])));
  }

  /** A line of the managed block. */
  public record Entry(NodeName name, IpAddress address) {}

  /**
   * The file split into the managed block and the text before and after it. If the end marker was
   * removed, the block ends at the first line that is not in the agent's format.
   *
   * @param begin the offset of the begin marker
   * @param end the offset of the first line after the block
   */
  private record Sections(String text, int begin, int end, List<String> managed) {
    static Sections of(String text) {
      int begin = 0;
      while (begin < text.length() && !isAt(text, begin, BEGIN)) {
        begin = next(text, begin);
      }
      List<String> managed = new ArrayList<>();
      int end = next(text, begin);
      while (entry(line(text, end)).isPresent()) {
        managed.add(line(text, end));
        end = next(text, end);
      }
      return new Sections(text, begin, isAt(text, end, END) ? next(text, end) : end, managed);
    }

    private static boolean isAt(String text, int start, String marker) {
      return line(text, start).strip().equals(marker);
    }

    private static String line(String text, int start) {
      return text.substring(start, next(text, start));
    }

    private static int next(String text, int start) {
      int newline = text.indexOf('\n', start);
      return newline < 0 ? text.length() : newline + 1;
    }

    Stream<String> before() {
      return lines(0, begin);
    }

    Stream<String> after() {
      return lines(end, text.length());
    }

    private Stream<String> lines(int from, int to) {
      return IntStream.iterate(from, start -> start < to, start -> next(text, start))
          .mapToObj(start -> line(text, start));
    }

    boolean hasConflicts(NodeAddresses nodes) {
      return Stream.concat(before(), after())
          .anyMatch(line -> !nodes.conflictingNames(line).isEmpty());
    }
  }

  /**
   * The addresses that the nodes must resolve to.
   *
   * @param others the names of all nodes except this machine
   */
  private record NodeAddresses(SortedMap<NodeName, IpAddress> hosts, Set<String> others) {
    /** Returns the line, corrected if it maps a node to a wrong address. */
    String corrected(String line) {
      String result = withoutLoopbackNames(line, others);
      for (NodeName conflicting : conflictingNames(result)) {
        result = isOther(conflicting) ? without(result, conflicting.value()) : result;
      }
      for (NodeName hostname : conflictingNames(result)) {
        result = moveToSpecAddress(result, hostname);
      }
      return result;
    }

    private boolean isOther(NodeName name) {
      return others.contains(name.value());
    }

    /**
     * Moves all of this machine's names to the right address, because its line also defines its
     * domain.
     */
    private String moveToSpecAddress(String line, NodeName hostname) {
      List<String> names =
          fields(line).stream()
              .skip(1)
              .filter(name -> NodeName.withoutDomain(name).equals(hostname.value()))
              .toList();
      String remaining = line;
      for (String name : names) {
        remaining = without(remaining, Pattern.quote(name));
      }
      IpAddress specAddress = Objects.requireNonNull(hosts.get(hostname));
      return specAddress + " " + String.join(" ", names) + "\n" + remaining;
    }

    /** Cheap if the line contains no node name, which matters for ad-blocking hosts files. */
    List<NodeName> conflictingNames(String line) {
      String lowerCase = line.toLowerCase(Locale.ROOT);
      return hosts.keySet().stream()
          .filter(name -> lowerCase.contains(name.value()) && conflicts(name, fields(lowerCase)))
          .toList();
    }

    private boolean conflicts(NodeName name, List<String> fields) {
      return fields.subList(1, fields.size()).contains(name.value())
          && !isAllowedAddress(name, fields.getFirst());
    }

    /**
     * This machine's name can also map to a loopback address. A line without a valid address never
     * conflicts.
     */
    private boolean isAllowedAddress(NodeName name, String address) {
      try {
        return new IpAddress(address).equals(hosts.get(name))
            || (!isOther(name) && InetAddress.ofLiteral(address).isLoopbackAddress());
      } catch (InvalidValueException e) {
        return true;
      }
    }

    /**
     * Removes the name. If no name is left and the line has a comment, the whole line is commented
     * out.
     */
    private static String without(String line, String name) {
      String entry = line.split("#", 2)[0];
      String comment = line.substring(entry.length());
      String remaining = entry.replaceAll("(?i)\\s+" + name + "(?!\\S)", "");
      if (fields(remaining).size() > 1) {
        return remaining + comment;
      }
      return comment.isEmpty() ? "" : "# " + line;
    }

    private static List<String> fields(String line) {
      return List.of(line.split("#", 2)[0].stripLeading().split("\\s+"));
    }
  }

  /**
   * Returns a loopback line without the given names, or an empty string if no name remains. Other
   * lines are returned unchanged.
   */
  private static String withoutLoopbackNames(String line, Set<String> others) {
    String[] parts = line.split("#", 2);
    List<String> fields = List.of(parts[0].strip().split("\\s+"));
    List<String> names = fields.subList(1, fields.size());
    List<String> remainingNames = names.stream().filter(name -> !isOneOf(others, name)).toList();
    if (!fields.getFirst().startsWith("127.") || remainingNames.size() == names.size()) {
      return line;
    }
    String comment = parts.length == 2 ? " #" + parts[1] : "\n";
    return remainingNames.isEmpty()
        ? ""
        : fields.getFirst() + "\t" + String.join(" ", remainingNames) + comment;
  }

  private static boolean isOneOf(Set<String> others, String name) {
    return others.contains(NodeName.withoutDomain(name));
  }
}
