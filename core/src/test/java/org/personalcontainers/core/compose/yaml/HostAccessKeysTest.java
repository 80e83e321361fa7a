package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.StackName;

class HostAccessKeysTest {
  private static final ServiceName APP = new ServiceName("app");

  private static RenderedStack render(String keys, String topLevel) {
    var result =
        ComposeYaml.parse(
            "-", "services: {app: {image: a, " + keys + "}}\n" + topLevel, VariableValues.NONE);
    ComposeFile file =
        assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString).file();
    return ((RenderResult.Ready) ComposeYaml.render(file, new StackName("home"), Map.of())).stack();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /dev/dri/ | /dev/dri | /dev/dri | true
          "/dev/a:r" | /dev/a | /dev/a | false
          "/dev/serial/by-id/usb-ab:cd-if00:/dev/b:rw" | /dev/serial/by-id/usb-ab:cd-if00 | /dev/b | true
          {source: /dev/a, target: /dev/b, permissions: r} | /dev/a | /dev/b | false
          """)
  void readsDevice(String entry, String source, String target, boolean writable) {
    var device = new HostAccess.Device(new DevicePath(source), new DevicePath(target), writable);
    assertEquals(
        Map.of(APP, new HostAccess(List.of(device), Optional.empty())),
        HostAccessKeys.of(render("devices: [" + entry + "]", "")));
  }

  @Test
  void emptySettingsDoNotChangeService() {
    assertEquals(
        render("init: true", ""),
        render("init: true, devices: ['${A:-}'], x-lan-address: '${B:-}'", ""));
  }

  @Test
  void restoredCopyGetsNeitherDeviceNorAddress() {
    assertEquals(
        Map.of(),
        HostAccessKeys.of(
            render("devices: [/dev/a], x-lan-address: 10.0.0.9", "x-isolated: true")));
  }

  @Test
  void stopsOldTaskBeforeNewOneTakesAddress() {
    assertTrue(render("init: true", "").compose().contains("start-first"));
    assertFalse(render("x-lan-address: 10.0.0.9", "").compose().contains("start-first"));
  }
}
