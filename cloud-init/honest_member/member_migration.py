"""How a migration takes part in a member's life. `member.settings["move"]` is None outside one."""

from __future__ import annotations

from member import Duty, Member


def duties(member: Member) -> list[Duty]:
    """They run from the start of the agent, also while the member waits to join."""
    return []


def join_blocker(member: Member) -> str | None:
    """Why a member that is not in etcd must not add itself as a learner now, or None."""
    return None


def foreign_hosts(member: Member) -> list[str]:
    """Hosts or addresses of etcd members outside this namespace. They are asked on port 2379 through member_egress.connect."""
    return []
