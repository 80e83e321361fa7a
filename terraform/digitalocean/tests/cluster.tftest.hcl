mock_provider "digitalocean" {
  mock_resource "digitalocean_vpc" {
    defaults = { ip_range = "10.114.0.0/20" }
  }

  mock_resource "digitalocean_droplet" {
    defaults = { id = "2", ipv4_address = "203.0.113.2", ipv4_address_private = "10.114.0.3" }
  }

  mock_resource "digitalocean_reserved_ip" {
    defaults = { ip_address = "198.51.100.1" }
  }
}

override_resource {
  target = digitalocean_droplet.first
  values = { id = "1", ipv4_address = "203.0.113.1", ipv4_address_private = "10.114.0.2" }
}

variables {
  region          = "fra1"
  ssh_public_keys = { laptop = "ssh-ed25519 AAAA laptop" }
}

run "rejects_two_nodes" {
  command = plan

  variables {
    node_count = 2
  }

  expect_failures = [var.node_count]
}

run "requires_ssh_key" {
  command = plan

  variables {
    ssh_public_keys = {}
  }

  expect_failures = [digitalocean_droplet.first]
}

run "creates_one_server_for_ssh_installation" {
  assert {
    condition     = keys(output.nodes) == ["home-1"] && length(digitalocean_record.ingress) == 0 && output.registry == null
    error_message = "Expected one droplet, no DNS records and no registry."
  }

  assert {
    condition     = output.next_commands[0] == "pcctl node install root@203.0.113.1 --new-cluster home --subnet 10.114.0.0/20"
    error_message = "The installation must use the VPC."
  }

  assert {
    condition = toset([
      for rule in digitalocean_firewall.nodes.inbound_rule : rule.port_range
      if rule.protocol != "icmp" && contains(rule.source_addresses, "0.0.0.0/0")
    ]) == toset(["22", "80", "443"])
    error_message = "Only SSH, HTTP and HTTPS may be public."
  }
}

run "creates_three_servers_with_cloud_init" {
  variables {
    node_count       = 3
    reserved_ip_node = 2
    domain           = "example.org"
    registry_name    = "example"
    repository_url   = "https://apt.example.org"
    join_key         = "pc-0000-0000-0000-0000-0000-0000-0000"
  }

  assert {
    condition     = keys(output.nodes) == ["home-1", "home-2", "home-3"] && digitalocean_reserved_ip.ingress.droplet_id == 2
    error_message = "Expected three droplets, with the reserved IP address on the second."
  }

  assert {
    condition = { for name, record in digitalocean_record.ingress : name => record.value } == {
      "@" = "198.51.100.1", "*" = "198.51.100.1", www = "example.org."
    }
    error_message = "The domain, www and the wildcard must resolve to the reserved IP address."
  }

  assert {
    condition = yamldecode(yamldecode(module.other_user_data[0].user_data).write_files[0].content) == {
      cluster = "home", key = var.join_key, managers = ["10.114.0.2"]
    }
    error_message = "The other droplets must join through the private address of the first."
  }

  assert {
    condition     = strcontains(module.first_user_data[0].user_data, "install --repository https://apt.example.org --subnet 10.114.0.0/20")
    error_message = "The first droplet must use its address in the VPC."
  }

  assert {
    condition     = digitalocean_container_registry.images[0].name == "example"
    error_message = "Expected a registry."
  }
}
