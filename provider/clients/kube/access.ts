// The endpoint and credentials of a cluster. Client certificates are valid for ten minutes and issued by each process: one stored in
// state would have expired by the time a destroy needs it.

export interface Access {
  /** "https://127.0.0.1:26443" */
  readonly endpoint: string;
  readonly ca_bundle: string;
  readonly client_ca_cert: string;
  readonly client_ca_key: string;
  /** Name that the API's certificate is checked against. @default - the host of the endpoint */
  readonly server_name?: string | null;
}

export interface IssueRequest {
  readonly caCert: string;
  readonly caKey: string;
  readonly commonName: string;
  readonly organizations: readonly string[];
  readonly minutes: number;
}
export interface ClientCertificate {
  readonly cert: string;
  readonly key: string;
}
/** Issues a client certificate. provider/clients/pki implements it. */
export type IssueClient = (request: IssueRequest) => Promise<ClientCertificate>;

/** system:masters bypasses RBAC, so the provider works before any RBAC object exists and after they are deleted. */
export const providerIdentity = { commonName: "honest-paas:provider", organizations: ["system:masters"] } as const;
export const certificateMinutes = 10;
