package org.personalcontainers.manager.stack;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.util.Optional;
import org.personalcontainers.core.compose.BasicAuthLogin;

/** Hashes passwords with the system's libcrypt, which every Debian installation has. */
final class BcryptHasher {
  /** Traefik computes the hash for every request, so a higher cost would slow down each one. */
  private static final String PREFIX = "$2y$08$";

  private static final int SALT_CHARACTERS = 22;
  private static final int HASH_CHARACTERS = 60;

  private BcryptHasher() {}

  /** Returns the previous hash if it matches the password, and otherwise a new one. */
  static String hash(String password, Optional<String> previous) {
    return previous
        .filter(hash -> hash.startsWith(PREFIX) && BasicAuthLogin.isHash(hash))
        .filter(hash -> crypt(password, hash).equals(hash))
        .orElseGet(() -> crypt(password, PREFIX + StackPasswords.randomText(SALT_CHARACTERS)));
  }

  /** Synchronized, because crypt(3) returns a static buffer. */
  @SuppressWarnings("restricted")
  private static synchronized String crypt(String password, String salt) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment hash =
          (MemorySegment)
              Linker.nativeLinker()
                  .downcallHandle(
                      SymbolLookup.libraryLookup("libcrypt.so.1", arena).findOrThrow("crypt"),
                      FunctionDescriptor.of(
                          ValueLayout.ADDRESS, ValueLayout.ADDRESS, ValueLayout.ADDRESS))
                  .invokeExact(arena.allocateFrom(password), arena.allocateFrom(salt));
      String text = hash.address() == 0 ? "" : hash.reinterpret(HASH_CHARACTERS + 1).getString(0);
      if (!text.startsWith(PREFIX)) {
        throw new IllegalStateException("libcrypt does not support bcrypt");
      }
      return text;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot hash a password: " + e.getMessage(), e);
    }
  }
}
