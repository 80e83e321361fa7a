variable "cluster" {
  description = "Name of the cluster. The droplets are named CLUSTER-1, CLUSTER-2 and so on."
  type        = string
  default     = "home"

  validation {
    condition     = can(regex("^[a-z][a-z0-9-]{0,59}$", var.cluster))
    error_message = "Use lowercase letters, digits and hyphens, and start with a letter."
  }
}

variable "node_count" {
  description = "Number of droplets: 1, or 3 for a shared volume and failover."
  type        = number
  default     = 1

  validation {
    condition     = contains([1, 3], var.node_count)
    error_message = "Set node_count to 1 or 3."
  }
}

variable "region" {
  description = "DigitalOcean region, such as fra1."
  type        = string
}

variable "size" {
  description = "Droplet size. A change powers off the droplets; see docs/guides/digitalocean.md."
  type        = string
  default     = "s-1vcpu-1gb"
}

variable "ssh_public_keys" {
  description = "Public keys for root, by name. They are added to the account."
  type        = map(string)
  default     = {}
}

variable "ssh_key_fingerprints" {
  description = "Fingerprints of keys for root that are already in the account."
  type        = list(string)
  default     = []
}

variable "ssh_sources" {
  description = "Networks that can connect to SSH."
  type        = list(string)
  default     = ["0.0.0.0/0", "::/0"]
}

variable "api_sources" {
  description = "Networks that can connect to the cluster API on port 7670."
  type        = list(string)
  default     = []
}

variable "public_ports" {
  description = "Ports that are open to everyone, as PORT/PROTOCOL."
  type        = list(string)
  default     = ["80/tcp", "443/tcp"]

  validation {
    condition     = alltrue([for port in var.public_ports : can(regex("^[0-9]+(-[0-9]+)?/(tcp|udp)$", port))])
    error_message = "Write each port like 443/tcp or 51820/udp."
  }
}

variable "reserved_ip_node" {
  description = "Number of the droplet that has the reserved IP address."
  type        = number
  default     = 1
}

variable "domain" {
  description = "Domain whose DNS records DigitalOcean serves, such as example.org. By default, no records are created."
  type        = string
  default     = null
}

variable "registry_name" {
  description = "Globally unique name of a container registry. By default, none is created."
  type        = string
  default     = null
}

variable "registry_tier" {
  description = "Subscription tier of the container registry: starter, basic or professional."
  type        = string
  default     = "starter"
}

variable "repository_url" {
  description = "URL of the apt repository with the Personal Containers packages. Without it, install with \"pcctl node install\"."
  type        = string
  default     = null
}

variable "repository_key" {
  description = "ASCII-armored public key of the repository. By default, the droplets download it from the repository."
  type        = string
  default     = ""
}

variable "join_key" {
  description = "Join key from \"pcctl cluster key --new-cluster\". Required with repository_url."
  type        = string
  default     = null
  sensitive   = true
}
