package org.personalcontainers.lab.install;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.lab.real.BuiltPackages;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.HostCommand;

/** Runs the built pcctl package on the host, as on a laptop without a context. */
record PackagedPcctl(Path root) {
  static PackagedPcctl unpackInto(Path root) {
    Path file =
        BuiltPackages.fromCheckout().files().stream()
            .filter(deb -> deb.getFileName().toString().startsWith("pcctl_"))
            .findFirst()
            .orElseThrow();
    HostCommand.of("dpkg-deb", "--extract", file.toString(), root.toString()).runChecked();
    return new PackagedPcctl(root);
  }

  CommandResult run(String input, List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "INPUT=" + input,
                "PCCTL_ROOT=" + root,
                "PCCTL_CHECKOUT=" + Checkout.file(""),
                "XDG_CONFIG_HOME=" + root,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                "-c",
                "echo \"$INPUT\" | \"$PCCTL_ROOT/usr/bin/pcctl\" \"$@\"",
                "sh"));
    command.addAll(arguments);
    return HostCommand.of(command).withTimeout(Duration.ofMinutes(40)).run();
  }
}
