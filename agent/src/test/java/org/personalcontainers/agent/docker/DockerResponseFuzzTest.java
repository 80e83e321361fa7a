package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.agent.docker.stack.StackServiceJson;
import org.personalcontainers.agent.docker.stack.TaskErrors;
import org.personalcontainers.agent.docker.swarm.DockerNetworkMapper;
import org.personalcontainers.agent.docker.swarm.JoiningNodeTracker;
import org.personalcontainers.agent.docker.swarm.SwarmMembershipParser;
import org.personalcontainers.agent.docker.swarm.SwarmNodeMapper;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;

/** Fuzzes the parsers of Docker's responses, which contain user-defined labels and names. */
class DockerResponseFuzzTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NODES =
      """
      [{"ID":"0123456789abcdefghijklmno","Version":{"Index":21},
        "Spec":{"Labels":{"media":"true"},"Role":"manager","Availability":"active"},
        "Description":{"Hostname":"pi1"},"Status":{"State":"ready","Addr":"192.168.1.11"},
        "ManagerStatus":{"Leader":true,"Reachability":"reachable","Addr":"192.168.1.11:2377"}},
       {"ID":"1123456789abcdefghijklmno","Version":{"Index":9},"Spec":{"Role":"worker","Availability":"drain"},
        "Description":{},"Status":{"State":"unknown","Addr":"0.0.0.0"}}]
      """;
  private static final String NETWORKS =
      """
      [{"Name":"proxy","Id":"a1","Scope":"swarm","Driver":"overlay","Attachable":true,"Ingress":false,
        "IPAM":{"Config":[{"Subnet":"10.0.1.0/24"}]},"Options":{"encrypted":""}},
       {"Name":"lan","Scope":"swarm","Driver":"macvlan","ConfigFrom":{"Network":"lan-config"}},
       {"Name":"lan-config","Scope":"local","Driver":"null","ConfigOnly":true,
        "IPAM":{"Config":[{"Subnet":"192.168.1.0/24","Gateway":"192.168.1.1","IPRange":"192.168.1.64/28"}]},
        "Options":{"parent":"eth0"}}]
      """;
  private static final String SERVICES =
      """
      [{"ID":"s1","Version":{"Index":41},"Spec":{"Name":"blog_web","Labels":{
          "com.docker.stack.namespace":"blog","org.personalcontainers.content":"v1"},
          "TaskTemplate":{"ContainerSpec":{"Image":"blog:1@sha256:0"}},
          "Mode":{"ReplicatedJob":{"TotalCompletions":2}}},
        "UpdateStatus":{"State":"paused","Message":"update paused"},
        "ServiceStatus":{"RunningTasks":1,"DesiredTasks":2,"CompletedTasks":1}}]
      """;
  private static final String TASKS =
      """
      [{"ServiceID":"s1","NodeID":"0123456789abcdefghijklmno",
        "Spec":{"ContainerSpec":{"Image":"blog:1@sha256:0"}},
        "Status":{"Timestamp":"2026-11-29T10:00:07.25Z","State":"failed",
          "Err":"task: non-zero exit (1)","ContainerStatus":{"ExitCode":1}}}]
      """;
  private static final String INFO =
      """
      {"Name":"pi1","Swarm":{"NodeID":"0123456789abcdefghijklmno","LocalNodeState":"active",
        "ControlAvailable":true,"Error":"","RemoteManagers":[{"Addr":"192.168.1.11:2377"}],
        "Cluster":{"ID":"abcdefghijklmnopqrstuvwxy"}}}
      """;

  private interface Reader {
    void read() throws IOException;
  }

  private static void readOrReject(Reader reader) {
    try {
      reader.read();
    } catch (IOException | IllegalArgumentException _) {
      // Jackson or a value type rejected the input. The client treats both as an invalid response.
    }
  }

  static Stream<byte[]> responses() {
    return Stream.of(
            NODES,
            NETWORKS,
            SERVICES,
            TASKS,
            INFO,
            "{\"message\":\"no such network\"}",
            "{\"message\":7}",
            "plain")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("responses")
  @FuzzTest
  void parsesNodes(byte[] bytes) {
    readOrReject(() ->
        SwarmNodeMapper.parseAll(
            new JoiningNodeTracker(() -> 0).adjustStates(JSON.readTree(bytes))));
  }

  @MethodSource("responses")
  @FuzzTest
  void parsesNetworks(byte[] bytes) {
    readOrReject(() -> {
      JsonNode list = JSON.readTree(bytes);
      DockerNetworkMapper.swarmNetworks(list);
      DockerNetworkMapper.ranges(list);
    });
  }

  @MethodSource("responses")
  @FuzzTest
  void parsesServices(byte[] bytes) {
    readOrReject(() -> {
      TaskErrors errors =
          new TaskErrors(JSON.readTree(TASKS), JSON.readTree(NODES), _ -> Optional.empty());
      StackServiceJson.parseAll(JSON.readTree(bytes))
          .forEach(service -> service.with(errors.latestError(service), Optional.empty()));
    });
  }

  @MethodSource("responses")
  @FuzzTest
  void parsesTasks(byte[] bytes) {
    readOrReject(() -> {
      JsonNode tasks = TaskListReader.read(new ByteArrayInputStream(bytes));
      TaskErrors errors = new TaskErrors(tasks, JSON.readTree(NODES), _ -> Optional.empty());
      StackServiceJson.parseAll(JSON.readTree(SERVICES)).forEach(errors::latestError);
    });
  }

  @MethodSource("responses")
  @FuzzTest
  void parsesMembership(byte[] bytes) {
    readOrReject(() -> {
      Fact<SwarmMembership> fact =
          SwarmMembershipParser.parse(JSON.readTree(bytes), Path.of("/nowhere"));
      assertFalse(fact.toString().isBlank());
    });
  }

  @MethodSource("responses")
  @FuzzTest
  void parsesErrorMessages(byte[] bytes) {
    assertNotNull(DockerApiClient.message(new String(bytes, StandardCharsets.UTF_8)));
  }
}
