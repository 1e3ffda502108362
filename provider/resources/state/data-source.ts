// honest_state: the ID with which new cloud objects are tagged.
import { defineDataSource } from "../../terraform/framework/define.js";
import type { DataSource } from "../../terraform/framework/resource.js";
import { ownStateId } from "../shared/state-name.js";

export const honestState: DataSource = defineDataSource({
  name: "honest_state",
  schema: {
    version: 0,
    description: "Identifies the Terraform state of this run. The constructs and the managed resources tag new cloud objects with it.",
    attributes: {
      id: {
        type: "string",
        computed: true,
        description:
          "16 hexadecimal digits: a digest of the backend and the workspace, and for a local state also of the folder and the host name. The environment variable HONEST_PAAS_STATE overrides it.",
      },
    },
  },
  read: async () => ({ state: { id: ownStateId() } }),
});
