variable "cluster" {
  description = "Name of the cluster."
  type        = string
}

variable "join_key" {
  description = "Join key from \"pcctl cluster key\". For a new cluster, add --new-cluster."
  type        = string
  sensitive   = true

  validation {
    condition     = can(regex("^pc(-[0-9a-z]{4}){7}$", var.join_key))
    error_message = "Set join_key to a key from \"pcctl cluster key\"."
  }
}

variable "managers" {
  description = "Addresses of the nodes that receive join requests. Leave it empty for the first node."
  type        = list(string)
  default     = []
}

variable "subnet" {
  description = "Network between the nodes, in CIDR notation. By default, the first node uses the address of its default route."
  type        = string
  default     = null
}

variable "repository_url" {
  description = "URL of the apt repository with the Personal Containers packages."
  type        = string

  validation {
    condition     = can(regex("^https://[\\w.:/@%~+-]+$", var.repository_url))
    error_message = "Set repository_url to an https URL, such as https://apt.example.org."
  }
}

variable "repository_key" {
  description = "ASCII-armored public key of the repository. By default, the node downloads it from the repository."
  type        = string
  default     = ""
}
