package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApprovalList;
import org.personalcontainers.core.api.NoBody;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster approvals}. */
final class ClusterApprovalsCommand implements ApiGetCommand<ApprovalList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl cluster approvals [--output FORMAT]",
        List.of(
            "An approval is valid only for one step, the listed resources and the current revision"
                + " of cluster.yml."),
        List.of("pcctl cluster approvals", "pcctl cluster approvals --output json"));
  }

  @Override
  public ApiCall<NoBody, ApprovalList> request(ParseResult args) {
    return ApiEndpoints.LIST_APPROVALS.call();
  }

  @Override
  public List<TextTable> tables(ApprovalList response) {
    if (response.approvals().isEmpty()) {
      return List.of(new TextTable(List.of(List.of("No pending approvals."))));
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ID", "STATUS", "STEP"));
    for (ApprovalList.Approval approval : response.approvals()) {
      String status = StateLabels.ofConstant(approval.state().name());
      rows.add(List.of(approval.id().value(), status, approval.text()));
    }
    return List.of(new TextTable(rows));
  }
}
