import type { Client } from '../harness/client';

// oxlint-disable-next-line typescript/no-explicit-any -- every value that is read is compared with an expected one
export type Json = any;

/** Loads all nodes of a list, page by page. `query` has `$page` in place of the paging arguments. */
export async function allOf(client: Client, query: string, selectList: (data: Json) => Json): Promise<Json[]> {
  const pageQuery = `query ($after: String) { ${query.replace('$page', 'first: 100, after: $after')} }`;
  const nodes: Json[] = [];
  let after = null;
  let hasNextPage = true;
  while (hasNextPage) {
    const list = selectList(await client.ask(pageQuery, { after }));
    nodes.push(...list.nodes);
    after = list.pageInfo.endCursor;
    hasNextPage = list.pageInfo.hasNextPage;
  }
  return nodes;
}

export const pageInfo = 'pageInfo { endCursor hasNextPage }';
