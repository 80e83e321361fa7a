package org.personalcontainers.core.api.cluster;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.FINGERPRINT;
import static org.personalcontainers.core.api.ApiParameters.JOIN_KEY;
import static org.personalcontainers.core.api.ApiParameters.NODE;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.spec.MaintenanceSpec;

/** The endpoints for bootstrap, nodes, networks, maintenance and recovery. */
public final class ClusterApi {
  public static final ApiEndpoint<NoBody, Object> GET_OPENAPI =
      declare("GET", "/v1/openapi.json", "Get the OpenAPI document of this API")
          .role(VIEWER)
          .routing(Routing.LOCAL)
          .returns(Object.class);

  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Preview>
      PLAN_BOOTSTRAP =
          declare(
                  "POST",
                  "/v1/bootstrap/plan",
                  "Preview a bootstrap; generates cluster.yml if the request has none")
              .role(ADMIN)
              .routing(Routing.SOCKET)
              .body(BootstrapMessages.Request.class)
              .returns(BootstrapMessages.Preview.class);

  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Result> BOOTSTRAP =
      declare(
              "POST",
              "/v1/bootstrap",
              "Create a cluster; 409 if a node is already claimed or in a cluster; after a 503,"
                  + " repeat the request to resume")
          .role(ADMIN)
          .routing(Routing.SOCKET)
          .body(BootstrapMessages.Request.class)
          .returns(BootstrapMessages.Result.class);

  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Preview>
      PLAN_ADOPTION =
          declare(
                  "POST",
                  "/v1/adoption/plan",
                  "Preview the adoption of an existing swarm and its volumes; derives cluster.yml if the request has none")
              .role(ADMIN)
              .routing(Routing.SOCKET)
              .body(BootstrapMessages.Request.class)
              .returns(BootstrapMessages.Preview.class);

  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Result> ADOPT =
      declare(
              "POST",
              "/v1/adoption",
              "Create a cluster from an existing swarm and its volumes; after a 503, repeat the request to resume")
          .role(ADMIN)
          .routing(Routing.SOCKET)
          .body(BootstrapMessages.Request.class)
          .returns(BootstrapMessages.Result.class);

  public static final ApiEndpoint<NoBody, ClusterInfo> GET_CLUSTER =
      declare("GET", "/v1/cluster", "Get the cluster's identity and leader")
          .role(VIEWER)
          .returns(ClusterInfo.class);

  public static final ApiEndpoint<NoBody, DynamicDnsStatus> GET_DYNAMIC_DNS =
      declare("GET", "/v1/dynamic-dns", "Get the public address and the state of its DNS records")
          .role(VIEWER)
          .routing(Routing.LEADER_IF_CONNECTED)
          .returns(DynamicDnsStatus.class);

  public static final ApiEndpoint<NoBody, MaintenanceStatus> GET_MAINTENANCE =
      declare("GET", "/v1/maintenance", "Get the maintenance window and the pending updates")
          .role(VIEWER)
          .returns(MaintenanceStatus.class);

  public static final ApiEndpoint<MaintenanceStatus.Request, MaintenanceStatus.Started>
      START_MAINTENANCE =
          declare("POST", "/v1/maintenance", "Reboot or upgrade one node at a time")
              .role(ADMIN)
              .parameters(DRY_RUN)
              .body(MaintenanceStatus.Request.class)
              .returns(MaintenanceStatus.Started.class);

  public static final ApiEndpoint<NoBody, MaintenanceStatus.Started> REBALANCE =
      declare("POST", "/v1/rebalance", "Spread tasks and block volumes across the nodes")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(MaintenanceStatus.Started.class);

  public static final ApiEndpoint<ShutdownRequest, MaintenanceStatus.Started> SHUT_DOWN =
      declare(
              "POST",
              "/v1/shutdown",
              "Stop all stacks and power off all nodes; the operation ends after the next start")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .idempotent()
          .body(ShutdownRequest.class)
          .returns(MaintenanceStatus.Started.class);

  public static final ApiEndpoint<NoBody, MaintenanceStatus.Started> START_SELF_TEST =
      declare(
              "POST",
              "/v1/selftest",
              "Measure the disks and the network, and move a temporary block volume across the nodes")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(MaintenanceStatus.Started.class);

  public static final ApiEndpoint<NoBody, DiagnosticReport> GET_SELF_TEST =
      declare("GET", "/v1/selftest", "Get the results of the running or last self-test")
          .role(VIEWER)
          .returns(DiagnosticReport.class);

  public static final ApiEndpoint<MaintenanceSpec, ApplySpecResult> SET_MAINTENANCE =
      declare("PUT", "/v1/spec/maintenance", "Set the maintenance section of cluster.yml")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .body(MaintenanceSpec.class)
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<NoBody, NodeSafety> CHECK_NODE_SAFETY =
      declare("GET", "/v1/nodes/{node}/safety", "Check whether a node can be powered off now")
          .role(VIEWER)
          .parameters(NODE)
          .returns(NodeSafety.class);

  public static final ApiEndpoint<NoBody, NetworkList> LIST_NETWORKS =
      declare("GET", "/v1/networks", "List the networks in the spec")
          .role(VIEWER)
          .returns(NetworkList.class);

  public static final ApiEndpoint<SetVipRequest, ApplySpecResult> SET_VIP =
      declare("PUT", "/v1/spec/vip", "Set or remove the floating address in cluster.yml")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .body(SetVipRequest.class)
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<SetDomainRequest, ApplySpecResult> SET_DOMAIN =
      declare(
              "PUT",
              "/v1/spec/domain",
              "Set up the domain, its DNS records, certificates and the ingress; 409 if a record"
                  + " would be overwritten")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .body(SetDomainRequest.class)
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<NoBody, RecoveryResult> RECOVER =
      declare(
              "POST",
              "/v1/recovery",
              "Resume a manager whose data is older than the state that the nodes have seen; 409 if"
                  + " there is nothing to recover")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(RecoveryResult.class);

  public static final ApiEndpoint<NoBody, RecoveryDiagnosis> DIAGNOSE_RECOVERY =
      declare(
              "GET",
              "/v1/recovery",
              "Show what a recovery on this manager would do; 409 if it is not needed or not safe")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .returns(RecoveryDiagnosis.class);

  public static final ApiEndpoint<RecoveryDiagnosis.Confirmation, RecoveryDiagnosis.Rebuilt>
      REBUILD_STORE =
          declare(
                  "POST",
                  "/v1/recovery/store",
                  "Start a new Raft group from this manager's data, without the lost nodes; only on the Unix socket; 409 if the diagnosis has changed")
              .role(ADMIN)
              .routing(Routing.LOCAL)
              .body(RecoveryDiagnosis.Confirmation.class)
              .returns(RecoveryDiagnosis.Rebuilt.class);

  public static final ApiEndpoint<NoBody, NodeList> LIST_NODES =
      declare("GET", "/v1/nodes", "List nodes and pending join requests")
          .role(VIEWER)
          .returns(NodeList.class);

  public static final ApiEndpoint<NoBody, NodeDetails> GET_NODE =
      declare("GET", "/v1/nodes/{node}", "Get the details of a node")
          .role(VIEWER)
          .parameters(NODE)
          .returns(NodeDetails.class);

  public static final ApiEndpoint<NoBody, NodeTasks> LIST_NODE_TASKS =
      declare("GET", "/v1/nodes/{node}/tasks", "List the current tasks of all stacks on a node")
          .role(VIEWER)
          .parameters(NODE)
          .returns(NodeTasks.class);

  public static final ApiEndpoint<NoBody, NoBody> ADMIT_NODE =
      declare(
              "POST",
              "/v1/nodes/{node}/admit",
              "Admit a pending node, regardless of the state of its join key")
          .role(ADMIN)
          .parameters(NODE, FINGERPRINT)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, NoBody> REPLACE_NODE =
      declare(
              "POST",
              "/v1/nodes/{node}/replace",
              "Replace a member with the pending node of the same name; 409 while the member is"
                  + " reachable")
          .role(ADMIN)
          .idempotent()
          .parameters(NODE, FINGERPRINT)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, NodeReplacementResult> REPLACE_NODE_WITH =
      declare(
              "POST",
              "/v1/nodes/{node}/replace-with/{successor}",
              "Start an operation that moves a node's bricks and labels to another member and then removes the node; 409 without a good copy or enough space")
          .role(ADMIN)
          .parameters(NODE, ApiParameters.SUCCESSOR, DRY_RUN)
          .returns(NodeReplacementResult.class);

  public static final ApiEndpoint<NodeLabelChange, ApplySpecResult> LABEL_NODE =
      declare("POST", "/v1/nodes/{node}/label", "Set and remove node labels")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .body(NodeLabelChange.class)
          .idempotent()
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<NoBody, ApplySpecResult> DRAIN_NODE =
      declare(
              "POST",
              "/v1/nodes/{node}/drain",
              "Drain a node; the plan lists services that cannot run elsewhere; 409 if no other"
                  + " node is known to be active")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .idempotent()
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<NoBody, ApplySpecResult> ACTIVATE_NODE =
      declare("POST", "/v1/nodes/{node}/activate", "Allow tasks to run on a node again")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .idempotent()
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<NoBody, ApplySpecResult> REMOVE_NODE =
      declare(
              "DELETE",
              "/v1/nodes/{node}",
              "Remove a node from the cluster; the plan lists data that exists only on this node;"
                  + " 409 if removal is not safe now, 422 if cluster.yml needs the node")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<NoBody, JoinKeyList> LIST_JOIN_KEYS =
      declare("GET", "/v1/keys", "List join keys, without their secrets")
          .role(ADMIN)
          .returns(JoinKeyList.class);

  public static final ApiEndpoint<JoinKeyList.CreateRequest, JoinKeyList.Created> CREATE_JOIN_KEY =
      declare("POST", "/v1/keys", "Create a join key; the secret is returned only once")
          .role(ADMIN)
          .body(JoinKeyList.CreateRequest.class)
          .returns(JoinKeyList.Created.class);

  public static final ApiEndpoint<NoBody, NoBody> REVOKE_JOIN_KEY =
      declare(
              "DELETE",
              "/v1/keys/{key}",
              "Revoke a join key; nodes that have already joined are not affected")
          .role(ADMIN)
          .parameters(JOIN_KEY)
          .returns(NoBody.class);

  private ClusterApi() {}
}
