resource "digitalocean_container_registry" "images" {
  count = var.registry_name == null ? 0 : 1

  name                   = var.registry_name
  subscription_tier_slug = var.registry_tier
}
