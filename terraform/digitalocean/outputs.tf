locals {
  logins = [for droplet in local.droplets : "root@${droplet.ipv4_address}"]
}

output "ingress_address" {
  description = "The reserved IP address, to which the DNS records point."
  value       = digitalocean_reserved_ip.ingress.ip_address
}

output "nodes" {
  description = "The public and private address of each droplet."
  value = {
    for droplet in local.droplets : droplet.name => { public = droplet.ipv4_address, private = droplet.ipv4_address_private }
  }
}

output "registry" {
  description = "The prefix of image names in the container registry."
  value       = one(digitalocean_container_registry.images[*].endpoint)
}

output "next_commands" {
  description = "The commands that create the cluster."
  value = concat(
    var.repository_url == null
    ? ["pcctl node install ${join(" ", local.logins)} --new-cluster ${var.cluster} --subnet ${digitalocean_vpc.cluster.ip_range}"]
    : [for login in local.logins : "ssh ${login} cloud-init status --wait"],
    ["ssh ${local.logins[0]} -t pcctl cluster bootstrap"],
  )
}
