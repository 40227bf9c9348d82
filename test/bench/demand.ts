import { headersFor, load } from './load';
import type { Crowd } from './servers/crowd';

/** What `servers/jointly.ts` tells when it is ready. */
export type Jointly = Crowd & {
  readonly url: string;
  readonly token: string;
  readonly association: string;
  readonly directory: string;
};

const query = `mutation ($input: RegisterDemandInput!) {
  registerDemand(input: $input) { consistencyToken userErrors { code message } }
}`;

/** Every enterprise states its demand once, in a purchase that nobody has yet answered in this round. */
export function demandLoad(
  { url, token, association, enterpriseIds }: Jointly,
  purchaseId: string,
  connections = 64,
): Promise<number> {
  let n = 0;
  const next = (): string => {
    const enterpriseId = enterpriseIds[n++ % enterpriseIds.length]!;
    const quantity = { value: '120', unit: 'kg' };
    const input = {
      idempotencyKey: `${purchaseId}-${n}`,
      purchaseId,
      enterpriseId,
      quantity,
      termsVersion: 1,
    };
    return JSON.stringify({ query, variables: { input } });
  };
  return load({
    url: `${url}/graphql`,
    headers: headersFor(token, association),
    connections,
    amount: enterpriseIds.length,
    requests: [{ setupRequest: (request) => ({ ...request, body: next() }) }],
  });
}
