data "honest_state" "this" {}

output "state_id" {
  value = data.honest_state.this.id
}
