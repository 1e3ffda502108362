// Failures of finding Helm, pulling a chart and rendering it.
import { UserError } from "../../base/user-error.js";

export type HelmFailure = "helm-missing" | "chart-unavailable" | "chart-digest" | "chart-render";

export class HelmFailed extends UserError {
  constructor(
    readonly code: HelmFailure,
    message: string,
  ) {
    super(message);
  }
}
