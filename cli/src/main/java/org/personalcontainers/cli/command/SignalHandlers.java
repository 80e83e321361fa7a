package org.personalcontainers.cli.command;

import java.lang.reflect.Proxy;

/** Installs handlers for Unix signals. A signal is named without its prefix, such as "INT". */
public final class SignalHandlers {
  private SignalHandlers() {}

  /** Returns a handler that runs the action on a new thread. */
  public static Object handler(Runnable action) {
    return invoke(() ->
        Proxy.newProxyInstance(
            SignalHandlers.class.getClassLoader(),
            new Class<?>[] {Class.forName("sun.misc.SignalHandler")},
            (_, _, _) -> {
              action.run();
              return null;
            }));
  }

  /** Installs a signal handler and returns the previous one. */
  public static Object setHandler(String name, Object handler) {
    return invoke(() ->
        signal()
            .getMethod("handle", signal(), Class.forName("sun.misc.SignalHandler"))
            .invoke(null, signal(name), handler));
  }

  public static void raise(String name) {
    invoke(() -> signal().getMethod("raise", signal()).invoke(null, signal(name)));
  }

  private static Object signal(String name) throws ReflectiveOperationException {
    return signal().getConstructor(String.class).newInstance(name);
  }

  private static Class<?> signal() throws ReflectiveOperationException {
    return Class.forName("sun.misc.Signal");
  }

  private interface ReflectiveCall {
    Object get() throws ReflectiveOperationException;
  }

  /**
   * Uses reflection, because direct use of sun.misc causes a compiler warning, which fails the
   * build.
   */
  private static Object invoke(ReflectiveCall call) {
    try {
      return call.get();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JVM does not support signal handlers", e);
    }
  }
}
