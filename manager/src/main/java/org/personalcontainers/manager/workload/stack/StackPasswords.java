package org.personalcontainers.manager.workload.stack;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Generates and looks up the values of a stack's password settings. They are stored in its
 * revisions. If a removed stack leaves data behind, a separate document keeps them, because a
 * database accepts only the password with which it was initialized.
 */
public record StackPasswords(StackRepository repository, StackName stack) {
  private static final String KIND = "stack-passwords";
  private static final JsonCodec<Retained> CODEC = JsonCodec.stored(Retained.class);
  private static final String CHARACTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final int LENGTH = 24;

  /** Traefik computes the hash for every request, so a higher cost would slow down each one. */
  private static final int BCRYPT_COST = 8;

  /** Limits the time for hashing. */
  private static final int MAX_PASSWORDS = 32;

  private static final SecureRandom RANDOM = new SecureRandom();

  /**
   * What a new deployment needs to use the data of a removed stack.
   *
   * @param storage the value of {@link VariableName#STORAGE}
   */
  public record Retained(SortedMap<VariableName, String> passwords, Optional<String> storage) {
    public Retained {
      passwords = SortedCopies.copy(passwords);
    }

    @Override
    public String toString() {
      return "Retained" + passwords.keySet();
    }
  }

  /**
   * The passwords of one deployment.
   *
   * @param values the passwords, and the hashes that the file uses
   */
  public record Resolved(
      VariableValues values, SortedMap<VariableName, String> generated, List<String> warnings) {
    @Override
    public String toString() {
      return "Resolved" + values.byName().keySet();
    }
  }

  /**
   * Takes each password from the given values, an earlier revision or the removed stack, or else
   * generates it.
   */
  public Resolved resolve(String text, VariableValues given, Optional<StackRevision> previous) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>();
    SortedMap<VariableName, String> generated = new TreeMap<>();
    List<String> warnings = new ArrayList<>();
    VariableValues before = previous.map(StackRevision::values).orElse(VariableValues.NONE);
    for (StackSetting setting : applicable(text, given)) {
      VariableName name = setting.name();
      Optional<String> old = find(before, name).or(() -> earlier(name));
      String password = find(given, name).or(() -> old).orElseGet(() -> randomText(LENGTH));
      if (find(given, name).isEmpty() && old.isEmpty()) {
        generated.put(name, password);
      } else if (old.isPresent() && !old.get().equals(password)) {
        warnings.add(
            name
                + " changes, but a program that stored the old password in its data may keep it;"
                + " see the stack's documentation");
      } else if (find(given, name).isEmpty() && previous.isEmpty()) {
        warnings.add(
            "%s keeps the value that it had before the stack was removed; to show it, run: pcctl stack password %s"
                .formatted(name, stack));
      }
      values.put(name, new VariableValue.Secret(password));
      // The parser rejects a longer password.
      if (text.contains(setting.hashName().value())
          && password.length() <= StackSetting.MAX_PASSWORD_BYTES) {
        String hash = hash(password, find(before, setting.hashName()));
        values.put(setting.hashName(), new VariableValue.Secret(hash));
      }
    }
    return new Resolved(new VariableValues(values), generated, warnings);
  }

  /**
   * Keeps the previous hash if it matches, because a new salt would restart the services. A hash
   * with another cost is replaced, because checking it could take hours.
   */
  public static String hash(String password, Optional<String> previous) {
    char[] characters = password.toCharArray();
    return previous
        .filter(hash -> hash.matches("\\$2[aby]\\$%02d\\$.*".formatted(BCRYPT_COST)))
        .filter(hash -> BCrypt.verifyer().verify(characters, hash).verified)
        .orElseGet(
            () -> BCrypt.with(BCrypt.Version.VERSION_2Y).hashToString(BCRYPT_COST, characters));
  }

  private static List<StackSetting> applicable(String text, VariableValues given) {
    List<StackSetting> settings = ComposeYaml.settings(text, given);
    if (settings.stream().noneMatch(StackSetting::isPassword)) {
      return List.of();
    }
    // A password whose condition is false stays empty.
    VariableValues all = ComposeYaml.withDefaults(text, given);
    List<StackSetting> passwords =
        settings.stream()
            .filter(StackSetting::isPassword)
            .filter(setting -> find(all, setting.name()).isPresent())
            .toList();
    if (passwords.size() > MAX_PASSWORDS) {
      throw ApiException.badRequest(
          "the stack has more than " + MAX_PASSWORDS + " passwords",
          "split it into several stacks");
    }
    return passwords;
  }

  private static Optional<String> find(VariableValues values, VariableName name) {
    return values.find(name).map(VariableValue::reveal).filter(text -> !text.isEmpty());
  }

  /** A revision that was rolled back may already have initialized a database. */
  private Optional<String> earlier(VariableName name) {
    return repository.revisions(stack).stream()
        .flatMap(revision -> find(revision.values(), name).stream())
        .findFirst()
        .or(() -> Optional.ofNullable(retained().get(name)));
  }

  private static String randomText(int length) {
    return RANDOM
        .ints(length, 0, CHARACTERS.length())
        .mapToObj(index -> CHARACTERS.substring(index, index + 1))
        .collect(Collectors.joining());
  }

  /** Returns the passwords of the revision, or those of the removed stack if there is none. */
  public SortedMap<VariableName, String> of(Optional<StackRevision> revision) {
    if (revision.isEmpty()) {
      return retained();
    }
    VariableValues values = revision.get().values();
    SortedMap<VariableName, String> passwords = new TreeMap<>();
    for (StackSetting setting : ComposeYaml.settings(revision.get().text(), values)) {
      find(values, setting.name())
          .filter(_ -> setting.isPassword())
          .ifPresent(password -> passwords.put(setting.name(), password));
    }
    return passwords;
  }

  private SortedMap<VariableName, String> retained() {
    return document()
        .map(stored -> CODEC.read(stored.content().bytes()).passwords())
        .orElseGet(Collections::emptySortedMap);
  }

  private Optional<StoredDocument> document() {
    return Optional.ofNullable(repository.documents().get(DocumentName.of(KIND, stack)));
  }

  /** Returns the values that the next deployment keeps, from the revision or the removed stack. */
  public VariableValues keptValues(Optional<StackRevision> revision) {
    return revision
        .map(StackRevision::settingValues)
        .orElseGet(() ->
            document()
                .flatMap(stored -> CODEC.read(stored.content().bytes()).storage())
                .map(storage -> VariableValues.plain(Map.of(VariableName.STORAGE.value(), storage)))
                .orElse(VariableValues.NONE));
  }

  /** Returns the write that keeps the revision's passwords and storage choices, if it has any. */
  public List<DocumentWrite> retain(StackRevision revision) {
    SortedMap<VariableName, String> passwords = of(Optional.of(revision));
    Optional<String> storage = find(revision.values(), VariableName.STORAGE);
    return passwords.isEmpty() && storage.isEmpty()
        ? List.of()
        : List.of(
            new DocumentWrite.Put(
                DocumentName.of(KIND, stack),
                document().map(StoredDocument::revision).orElse(DocumentWrite.ABSENT),
                DocumentContent.of(CODEC.write(new Retained(passwords, storage)))));
  }
}
