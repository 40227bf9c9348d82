// A request is signed for a region. Most stores name the right one when they refuse another.

interface Refusal {
  readonly status: number;
  readonly headers: Headers;
  readonly bytes: Buffer;
}

/** The region that a store names in a header, in its XML, or in its message. */
export function findNamedRegion({ status, headers, bytes }: Refusal): string | undefined {
  if (![301, 307, 400, 403].includes(status)) return undefined;
  const xml = bytes.toString().replace(/&(apos|#39);/g, "'");
  // Cloudflare R2 names several regions, of which "auto" always works.
  if (xml.includes('<Code>InvalidRegionName<')) return 'auto';
  const names = [
    headers.get('x-amz-bucket-region'),
    /<Region>([^<]*)/.exec(xml)?.[1],
    /expecting '([^']*)/.exec(xml)?.[1],
  ];
  return names.find((name) => name && /^[\w-]{1,64}$/.test(name)) ?? undefined;
}

/** Says what to do if a refusal is about the region. */
export function adviseOnRegion(refusal: Refusal): string | undefined {
  if ([301, 307].includes(refusal.status))
    return `Write the address with the host of the region ${findNamedRegion(refusal) ?? 'that the bucket is in'}`;
  const xml = refusal.bytes.toString();
  const addRegion = 'the address with ?region=<region>, as your provider names it';
  if (/<Code>(AuthorizationHeaderMalformed|InvalidRegion)/.test(xml)) return `End ${addRegion}`;
  return xml.includes('<Code>SignatureDoesNotMatch') ? `If the login is right, end ${addRegion}` : undefined;
}
