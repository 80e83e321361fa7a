package org.personalcontainers.agent.network;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/**
 * Stops cloud-init from reverting the host name and the hosts file. On Raspberry Pi OS and most
 * cloud images it resets both at every boot. A cluster member must keep its name, and must resolve
 * the other nodes before any manager runs.
 */
public record CloudInitConfig(NodeFileSystem files) {
  private static final String CONFIG_DIRECTORY = "/etc/cloud/cloud.cfg.d";
  private static final String CONFIG_FILE = CONFIG_DIRECTORY + "/99-personal-containers.cfg";
  private static final String HOSTS_TEMPLATE = "/etc/cloud/templates/hosts.debian.tmpl";
  private static final String PRESERVE_HOSTNAME =
      """
      # Written by the Personal Containers agent: the cluster identifies this node by its host name.
      preserve_hostname: true
      """;

  public void update(SortedMap<NodeName, IpAddress> hosts) throws IOException {
    if (files.isDirectory(CONFIG_DIRECTORY)
        && !files.read(CONFIG_FILE).equals(Optional.of(PRESERVE_HOSTNAME))) {
      files.write(CONFIG_FILE, PRESERVE_HOSTNAME);
    }
    if (files.exists(HOSTS_TEMPLATE)) {
      HostsFile template = new HostsFile(files, HOSTS_TEMPLATE);
      Optional<String> hostname = template.localHostname();
      if (hostname.isPresent()) {
        setTemplateHostname(hostname.get());
      }
      template.write(hosts);
    }
  }

  /**
   * cloud-init supplies the domain, but knows only the host name that the disk image was written
   * with.
   */
  private void setTemplateHostname(String hostname) throws IOException {
    String names = hostname + "{{fqdn.partition('.')[1:]|join}} " + hostname;
    String text = files.read(HOSTS_TEMPLATE).orElse("");
    String updated = text.replaceAll("\\S*\\{\\{fqdn.*", Matcher.quoteReplacement(names));
    if (!updated.equals(text)) {
      files.write(HOSTS_TEMPLATE, updated);
    }
  }
}
