output "user_data" {
  description = "User-data that installs a node. It contains the join key."
  value       = local.user_data
  sensitive   = true
}
