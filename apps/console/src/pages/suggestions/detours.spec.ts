import { noMore, shown, visitBy } from '../../shown-pages.fixture';

const none = { nodes: [], pageInfo: noMore };

it.each(['purchases', 'sales'])(
  'Adding the first supplier or buyer leads back to the filled form of %s',
  async (page) => {
    const address = new URL(`http://localhost/village/${page}/new?suggestion=suggestion_1`);
    const visit = visitBy(
      ['COORDINATOR'],
      () => ({ suppliers: none, clusters: none, enterprises: none, association: { currency: 'ETB' } }),
      { address },
    );
    expect(await shown(visit, page, 'new')).toContain(`name="then" value="${address.pathname}${address.search}`);
  },
);
