package org.personalcontainers.core.json;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.core.value.CaCertificate;
import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.GitUrl;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareUrl;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.TimeZoneName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * Generates values of any serialized type. A value depends only on the seed and on the component
 * names in its path, so adding a sibling component does not change it.
 */
final class ValueGenerator {
  private static final Map<Class<?>, List<String>> TEXTS =
      Map.ofEntries(
          Map.entry(NodeName.class, List.of("pi1", "pi2", "pi3")),
          Map.entry(IpAddress.class, List.of("192.168.1.11", "192.168.1.12", "fd00::11")),
          Map.entry(DevicePath.class, List.of("/dev/dri", "/dev/net/tun")),
          Map.entry(InterfaceName.class, List.of("eth0", "eth0.20")),
          Map.entry(HostPath.class, List.of("/opt/docker", "/gluster/volumes/docker")),
          Map.entry(DomainName.class, List.of("example.org")),
          Map.entry(CertificateDomain.class, List.of("blog.example.org", "*.example.org")),
          Map.entry(EmailAddress.class, List.of("me@example.org")),
          Map.entry(AlertUrl.class, List.of("https://example.org/abc", "secret:url")),
          Map.entry(CaCertificate.class, List.of(resource("/ca.pem"))),
          Map.entry(ContentHash.class, List.of("0".repeat(64), "1".repeat(64))),
          Map.entry(RepositoryUrl.class, List.of("/mnt/backups", "s3:s3.example.org/home")),
          Map.entry(ShareUrl.class, List.of("smb://nas/photos", "nfs://nas/media")),
          Map.entry(GitUrl.class, List.of("https://git.example.org/stacks", "git@nas:stacks")),
          Map.entry(TimeZoneName.class, List.of("UTC", "Europe/Berlin")),
          Map.entry(CronSchedule.class, List.of("0 3 * * *", "never")),
          Map.entry(MaintenanceSpec.Window.class, List.of("Sun 04:00")),
          Map.entry(BackupId.class, List.of("4f2a91c7")));

  /** Valid for all other names and IDs. */
  private static final List<String> NAMES = List.of("a1", "b2", "c3");

  private static final List<String> NUMBERS = List.of("1", "2", "3");

  private static final List<String> EDGE_CASES =
      List.of(
          "", "true", "\"\\/\b\f\n\r\t\u0000\u007f", "é€\ud83d\ude00", "\ud800", "\udc00x", "a b");

  private static final int MAX_TRIES = 100;

  private final long seed;
  private final Random random;
  private final List<String> freeTexts;

  private ValueGenerator(long seed, List<String> freeTexts) {
    this.seed = seed;
    this.random = new Random(seed);
    this.freeTexts = freeTexts;
  }

  private ValueGenerator at(String name) {
    return new ValueGenerator(seed * 31 + name.hashCode(), freeTexts);
  }

  /** Returns a generator of readable values. */
  static ValueGenerator plain(long seed) {
    return new ValueGenerator(seed, List.of("first", "second"));
  }

  /** Returns a generator of edge cases. */
  static ValueGenerator edgeCases(long seed) {
    return new ValueGenerator(seed, EDGE_CASES);
  }

  Object of(Type type) {
    return type instanceof ParameterizedType generic
        ? ofGeneric(generic)
        : ofClass((Class<?>) type);
  }

  private Object ofGeneric(ParameterizedType type) {
    Type first = type.getActualTypeArguments()[0];
    Type raw = type.getRawType();
    if (raw == Fact.class) {
      return random.nextInt(4) > 0 ? Fact.known(of(first)) : Fact.unknown(text(freeTexts));
    } else if (raw == Optional.class) {
      return random.nextBoolean() ? Optional.of(of(first)) : Optional.empty();
    } else if (raw == List.class) {
      return randomList(first);
    } else if (raw == SortedSet.class) {
      return new TreeSet<>(randomList(first));
    } else if (raw == SortedMap.class) {
      return map(first, type.getActualTypeArguments()[1]);
    }
    throw new IllegalArgumentException("cannot generate values of " + type);
  }

  private List<Object> randomList(Type type) {
    List<Object> values = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      values.add(of(type));
    }
    return values;
  }

  private Map<Object, Object> map(Type key, Type value) {
    TreeMap<Object, Object> map = new TreeMap<>();
    randomList(key).forEach(each -> map.put(each, of(value)));
    // JSON keys must be valid Unicode.
    map.keySet().removeIf(each -> !StandardCharsets.UTF_8.newEncoder().canEncode(each.toString()));
    return map;
  }

  private Object ofClass(Class<?> type) {
    if (type == String.class) {
      return text(freeTexts);
    } else if (type == long.class || type == Long.class) {
      return random.nextInt(8) == 0 ? random.nextLong() : (long) random.nextInt(1000);
    } else if (type == int.class || type == Integer.class) {
      return 1 + random.nextInt(9);
    } else if (type == boolean.class || type == Boolean.class) {
      return random.nextBoolean();
    } else if (type == Duration.class) {
      return Duration.ofMillis(1 + random.nextInt(100_000));
    } else if (type == Instant.class) {
      return Instant.ofEpochSecond(random.nextInt());
    } else if (type == URI.class) {
      return URI.create("https://ca.example.org/directory");
    } else if (type == Gfid.class) {
      return new Gfid("48c6da7a-3706-4364-95f5-31c6c24869a2");
    } else if (type == VolumeFilePath.class) {
      return new VolumeFilePath("/config/caf\\xe9.yml");
    } else if (type == DataLocation.Shared.class) {
      return new DataLocation.Shared(new HostPath("/opt/docker"), new HostPath("/opt/docker/wiki"));
    } else if (type == ShareSpec.class) {
      return new ShareSpec(
          new ShareUrl("smb://nas/photos"),
          Optional.of("anna"),
          Optional.of(new SecretName("nas")),
          Optional.of("uid=33"));
    } else if (type == Subnet.class) {
      return Subnet.parse(text(List.of("192.168.1.0/24", "192.168.1.208/28", "fd00::/8")));
    }
    return ofDeclaredType(type);
  }

  private Object ofDeclaredType(Class<?> type) {
    if (type.isEnum()) {
      return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
    } else if (type.isSealed()) {
      List<Class<?>> leaves = CodecFactory.leaves(type);
      return of(leaves.get(random.nextInt(leaves.size())));
    }
    return ofRecord(type);
  }

  /** Retries if the constructor rejects the components, as for a cluster without nodes. */
  private Object ofRecord(Class<?> type) {
    for (int i = 0; i < MAX_TRIES; i++) {
      Optional<Object> value = at("try " + i).tryCreate(type);
      if (value.isPresent()) {
        return value.get();
      }
    }
    throw new IllegalStateException(
        "no valid value found for " + type + ": add sample strings to ValueGenerator");
  }

  private Optional<Object> tryCreate(Class<?> type) {
    try {
      return Optional.of(type.getConstructor(types(type)).newInstance(parts(type)));
    } catch (InvocationTargetException invalid) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Class<?>[] types(Class<?> type) {
    return Arrays.stream(type.getRecordComponents())
        .map(RecordComponent::getType)
        .toArray(Class<?>[]::new);
  }

  private Object[] parts(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    boolean isWrapper =
        components.length == 1
            && components[0].getName().equals("value")
            && components[0].getType() == String.class;
    return isWrapper
        ? new Object[] {text(TEXTS.getOrDefault(type, type == OperationId.class ? NUMBERS : NAMES))}
        : Arrays.stream(components).map(this::part).toArray();
  }

  private Object part(RecordComponent component) {
    return at(component.getName()).of(component.getGenericType());
  }

  private String text(List<String> texts) {
    return texts.get(random.nextInt(texts.size()));
  }

  private static String resource(String name) {
    try (InputStream in =
        Objects.requireNonNull(ValueGenerator.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
