/** The proxy is misconfigured, unreachable or refused the connection. The message never includes its password. */
export class ProxyFailed extends Error {}
