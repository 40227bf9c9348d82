import type { Client } from '../harness/client';

// oxlint-disable-next-line typescript/no-explicit-any -- every value that is read is compared with an expected one
export type Json = any;

/** All nodes of a list. `query` has `$page` in place of the arguments of the page. */
export async function allOf(by: Client, query: string, listIn: (data: Json) => Json): Promise<Json[]> {
  const nodes: Json[] = [];
  for (let after = null, goesOn = true; goesOn;) {
    const list = listIn(
      await by.ask(`query ($after: String) { ${query.replace('$page', 'first: 100, after: $after')} }`, { after }),
    );
    nodes.push(...list.nodes);
    ({ endCursor: after, hasNextPage: goesOn } = list.pageInfo);
  }
  return nodes;
}

export const pageInfo = 'pageInfo { endCursor hasNextPage }';
