"""Type aliases. The packer leaves this module and all annotations out of user-data."""

from typing import Any

# provider/cluster/lifecycle/boot/boot.schema.json
Document = dict[str, Any]
# one entry of the document's "programs"
Program = dict[str, Any]
