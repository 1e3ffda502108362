// Reads the body of a response. A wrong URL can serve a disk image or a stream that never ends, so each kind has a limit.

/** In MiB. */
export const responseLimits = { identity: 1, document: 16, cloud: 64 } as const;

export class ResponseTooLarge extends Error {
  constructor(mib: number) {
    super(`the response is larger than the limit of ${mib} MiB`);
  }
}

/** Passes the chunks on, and ends the transfer with ResponseTooLarge past `mib`. `have`: bytes that have arrived earlier. */
export async function* limited(chunks: AsyncIterable<Uint8Array>, mib: number, have = 0): AsyncGenerator<Uint8Array> {
  let total = have;
  for await (const chunk of chunks) {
    total += chunk.length;
    if (total > mib * 2 ** 20) throw new ResponseTooLarge(mib);
    yield chunk;
  }
}

/** @throws ResponseTooLarge */
export async function bodyText(body: AsyncIterable<Uint8Array> | null, kind: keyof typeof responseLimits): Promise<string> {
  const chunks: Uint8Array[] = [];
  if (body) for await (const chunk of limited(body, responseLimits[kind])) chunks.push(chunk);
  return new TextDecoder().decode(Buffer.concat(chunks));
}
