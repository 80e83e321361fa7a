locals {
  image    = "debian-13-x64"
  ssh_keys = concat(var.ssh_key_fingerprints, [for key in digitalocean_ssh_key.root : key.fingerprint])
  droplets = concat([digitalocean_droplet.first], digitalocean_droplet.other)
}

resource "digitalocean_ssh_key" "root" {
  for_each = var.ssh_public_keys

  name       = "${var.cluster}-${each.key}"
  public_key = each.value
}

module "first_user_data" {
  source = "../cloud-init"
  count  = var.repository_url == null ? 0 : 1

  cluster        = var.cluster
  join_key       = var.join_key
  subnet         = digitalocean_vpc.cluster.ip_range
  repository_url = var.repository_url
  repository_key = var.repository_key
}

# The other droplets need this droplet's address, which is not known until it exists.
resource "digitalocean_droplet" "first" {
  name      = "${var.cluster}-1"
  image     = local.image
  region    = var.region
  size      = var.size
  vpc_uuid  = digitalocean_vpc.cluster.id
  ssh_keys  = local.ssh_keys
  tags      = [digitalocean_tag.node.id]
  user_data = one(module.first_user_data[*].user_data)

  depends_on = [digitalocean_firewall.nodes]

  lifecycle {
    # A change to one of these would replace the droplet and delete its data.
    ignore_changes = [image, ssh_keys, user_data]

    precondition {
      condition     = length(local.ssh_keys) > 0
      error_message = "Set ssh_public_keys or ssh_key_fingerprints."
    }
  }
}

module "other_user_data" {
  source = "../cloud-init"
  count  = var.repository_url == null ? 0 : 1

  cluster        = var.cluster
  join_key       = var.join_key
  managers       = [digitalocean_droplet.first.ipv4_address_private]
  repository_url = var.repository_url
  repository_key = var.repository_key
}

resource "digitalocean_droplet" "other" {
  count = var.node_count - 1

  name      = "${var.cluster}-${count.index + 2}"
  image     = local.image
  region    = var.region
  size      = var.size
  vpc_uuid  = digitalocean_vpc.cluster.id
  ssh_keys  = local.ssh_keys
  tags      = [digitalocean_tag.node.id]
  user_data = one(module.other_user_data[*].user_data)

  depends_on = [digitalocean_firewall.nodes]

  lifecycle {
    ignore_changes = [image, ssh_keys, user_data]
  }
}
