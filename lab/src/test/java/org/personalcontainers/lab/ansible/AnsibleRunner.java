package org.personalcontainers.lab.ansible;

import java.nio.file.Path;
import java.util.List;
import org.personalcontainers.lab.real.PythonEnvironment;

/** Runs Ansible and ansible-lint from a cached Python virtual environment. */
record AnsibleRunner(PythonEnvironment python) {
  private static final Path PLAYBOOK = Path.of("../ansible").toAbsolutePath().normalize();
  private static final List<String> REQUIREMENTS =
      List.of("ansible-core==2.22.1", "ansible-lint==27.1.0");

  static AnsibleRunner install() throws Exception {
    return new AnsibleRunner(PythonEnvironment.install("ansible", REQUIREMENTS));
  }

  void lint() throws Exception {
    python.run(
        PLAYBOOK, "ansible-lint", List.of("--offline", "--nocolor", "--profile", "production"));
  }

  /** Runs the playbook and returns its output, which ends with the change counts. */
  String play(Path inventory) throws Exception {
    return python.run(
        PLAYBOOK, "ansible-playbook", List.of("-i", inventory.toString(), "site.yml"));
  }
}
