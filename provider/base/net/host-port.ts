// The host and port of a URL, in the form that sockets take.

/** Without the brackets of an IPv6 address. */
export const hostOf = (url: URL): string => url.hostname.replace(/^\[|\]$/g, "");
/** Defaults to the scheme's port; 1080 is that of SOCKS. */
export const portOf = (url: URL): number => Number(url.port) || ({ "http:": 80, "https:": 443 }[url.protocol] ?? 1080);
