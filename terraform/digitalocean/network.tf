locals {
  everyone = ["0.0.0.0/0", "::/0"]

  inbound_rules = concat(
    [
      { protocol = "tcp", ports = "22", sources = var.ssh_sources },
      { protocol = "tcp", ports = "7670", sources = var.api_sources },
      { protocol = "icmp", ports = null, sources = local.everyone },
    ],
    [for port in var.public_ports : { protocol = split("/", port)[1], ports = split("/", port)[0], sources = local.everyone }],
    [for protocol in ["tcp", "udp"] : { protocol = protocol, ports = "1-65535", sources = [digitalocean_vpc.cluster.ip_range] }],
  )
}

resource "digitalocean_vpc" "cluster" {
  name   = var.cluster
  region = var.region
}

resource "digitalocean_tag" "node" {
  name = "personal-containers-${var.cluster}"
}

# Selects droplets by tag, so that it applies from their first boot.
resource "digitalocean_firewall" "nodes" {
  name = digitalocean_tag.node.name
  tags = [digitalocean_tag.node.id]

  dynamic "inbound_rule" {
    for_each = [for rule in local.inbound_rules : rule if length(rule.sources) > 0]

    content {
      protocol         = inbound_rule.value.protocol
      port_range       = inbound_rule.value.ports
      source_addresses = inbound_rule.value.sources
    }
  }

  dynamic "outbound_rule" {
    for_each = ["tcp", "udp", "icmp"]

    content {
      protocol              = outbound_rule.value
      port_range            = outbound_rule.value == "icmp" ? null : "1-65535"
      destination_addresses = local.everyone
    }
  }
}

resource "digitalocean_reserved_ip" "ingress" {
  region     = var.region
  droplet_id = local.droplets[var.reserved_ip_node - 1].id
}

resource "digitalocean_domain" "ingress" {
  count = var.domain == null ? 0 : 1

  name = var.domain
}

resource "digitalocean_record" "ingress" {
  for_each = var.domain == null ? {} : {
    "@" = { type = "A", value = digitalocean_reserved_ip.ingress.ip_address }
    "*" = { type = "A", value = digitalocean_reserved_ip.ingress.ip_address }
    www = { type = "CNAME", value = "${var.domain}." }
  }

  domain = digitalocean_domain.ingress[0].name
  name   = each.key
  type   = each.value.type
  value  = each.value.value
  ttl    = 300
}
