terraform {
  required_version = ">= 1.6"
}

locals {
  # "pcctl node install" uses the same template and script.
  files = "${path.module}/../../cli/src/main/resources/org/personalcontainers/cli/install"

  join_file = yamlencode({
    cluster  = var.cluster
    key      = var.join_key
    managers = coalescelist(var.managers, ["THIS_NODE"])
  })

  user_data = templatefile("${local.files}/user-data.tftpl", {
    join_file      = indent(6, chomp(local.join_file))
    repository_key = indent(6, chomp(var.repository_key))
    script         = indent(6, chomp(file("${local.files}/install-node.sh")))
    options = join(" ", concat(
      ["--repository", trimsuffix(var.repository_url, "/")],
      var.subnet == null ? [] : ["--subnet", var.subnet],
    ))
  })
}
