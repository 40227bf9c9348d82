import { ApolloClient, gql, HttpLink, InMemoryCache, type OperationVariables } from '@apollo/client';
import { print } from 'graphql';
import { readJobs } from '../../../apps/api/src/core/http/jobs';
import { eventually } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { found, kg, opening, type Village } from '../../support/scenes/village';
import { pressInService, slot } from '../../support/scenes/workshop';

/** The queries of the screens, as the documentation shows them. */
const screens = readJobs().flatMap(({ operations }) => operations);
type Screen = 'Home' | 'PriceList' | 'Order' | 'Paid' | 'Purchase' | 'Week';
const queryOf = (screen: Screen) => screens.find(({ name }) => name?.value === screen)!;

interface Round {
  readonly basket: { id: string; lines: [{ article: { id: string } }] };
  readonly articles: { nodes: { id: string }[] };
}

let keys = 0;

describe('An Apollo client with a normalised cache, whose mutations refetch the screen,', () => {
  let server: SpawnedServer;
  let village: Village;
  let client: ApolloClient;
  let enterpriseId: string;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 3);
    enterpriseId = village.members[0]!.enterpriseId;
    const authorization = `Bearer ${await server.token('delegate0@village')}`;
    const link = new HttpLink({ uri: `${server.url}/graphql`, headers: { authorization } });
    client = new ApolloClient({ link, cache: new InMemoryCache() });
  });
  afterAll(() => server.discard());

  /** Opens a screen, does something on it, and compares what the cache shows with what the server says. */
  async function staysRight(screen: Screen, asked: OperationVariables, verb: string, input: object): Promise<unknown> {
    const { selectionSet, variableDefinitions = [] } = queryOf(screen);
    const query = gql(print(queryOf(screen)));
    const { data: before } = await client.query({ query, variables: asked });
    const type = `${verb[0]!.toUpperCase()}${verb.slice(1)}Input`;
    const taken = [`$input: ${type}!`, ...variableDefinitions.map(print)].join(', ');
    const { data } = await client.mutate<Record<string, { userErrors: object[] }>>({
      mutation: gql(`mutation (${taken}) {
        ${verb}(input: $input) { userErrors { code message } query ${print(selectionSet)} }
      }`),
      variables: { input: { idempotencyKey: `${keys++}`, ...input }, ...asked },
    });
    expect(data![verb]!.userErrors).toEqual([]);
    const shown = client.readQuery({ query, variables: asked });
    const { data: now } = await client.query({ query, variables: asked, fetchPolicy: 'no-cache' });
    expect(shown).toEqual(now);
    expect(shown).not.toEqual(before);
    return shown;
  }

  it('shows the current state of a purchase after a member enters, changes and withdraws its quantity', async () => {
    const { coordinator } = village.by;
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] });
    const part = { purchaseId, enterpriseId };
    const asked = { purchaseId, enterpriseId };
    const demand = { ...part, quantity: kg(200), termsVersion: 1 };
    expect(await staysRight('Purchase', asked, 'registerDemand', demand)).toMatchObject({
      bulkPurchase: { part: { demand: { quantity: { value: '200' } } } },
    });
    await staysRight('Purchase', asked, 'registerDemand', { ...demand, quantity: kg(300) });
    await staysRight('Purchase', asked, 'withdrawFromPurchase', { ...part, reason: 'COST' });
  });

  it('keeps the basket on a member’s home screen when another query or a mutation reads other fields of that basket', async () => {
    const { agreementId } = await agreed(village);
    const roundId = await opened(village, agreementId, 1);
    await opened(village, agreementId, 2);
    const shown = await staysRight('Home', {}, 'setBasket', {
      roundId,
      enterpriseId,
      lines: [{ article: 'S1', quantity: '2' }],
    });
    const [{ baskets, bills }] = (
      shown as { me: { enterprises: [{ baskets: { id: string; status: string }[]; bills: [] }] } }
    ).me.enterprises;
    expect([baskets.map(({ status }) => status).sort(), bills]).toEqual([['FILLED', 'NO_ANSWER'], []]);
    const { data } = await client.query({
      query: gql(`{
        me { id roles }
        orderRound(id: "${roundId}") { id basket { id lines { article { id name } } } articles(first: 9) { nodes { id } } }
      }`),
    });
    const { basket, articles } = (data as { orderRound: Round }).orderRound;
    expect(basket.id).toBe(baskets.find(({ status }) => status === 'FILLED')!.id);
    expect(articles.nodes.map(({ id }) => id === basket.lines[0].article.id)).toEqual([false, false, true]);
    expect(client.readQuery({ query: gql(print(queryOf('Home'))) })).toEqual(shown);
  });

  it('runs the manual’s operations to order from a price list and to report a payment, even if the client’s clock is ahead', async () => {
    const town = await found(server, 'town', 1);
    const { by, enterpriseId } = town.members[0]!;
    const run = (screen: Screen, variables = {}) => by.ask(print(queryOf(screen)), variables);
    const roundId = await opened(town, (await agreed(town)).agreementId, 1);
    const [{ code }] = (await run('PriceList', { roundId, search: 'salt' })).orderRound.articles.nodes;
    const input = { idempotencyKey: 'salt', roundId, enterpriseId, lines: [{ article: code, quantity: '100' }] };
    expect((await run('Order', { input })).setBasket.orderRound.basket.status).toBe('FILLED');
    await billed(town, roundId);
    const [{ id: billId, open: amount }] = await eventually(
      async () => (await run('Home')).me.enterprises[0].bills,
      (bills) => bills.length > 0,
    );
    const { reportPayment } = await run('Paid', { key: 'paid', billId, amount, paidAt: '2026-01-05T08:04:00Z' });
    expect(reportPayment.query.me.enterprises[0].bills).toMatchObject([{ paymentNotice: { status: 'OPEN' } }]);
  });

  it('updates a machine’s week and the member’s home screen when a booking is made or given back', async () => {
    const assetId = await pressInService(village);
    const { start: bookFrom, end: bookUntil } = slot(8, '09:00', '11:00');
    const week = { assetId, date: '2026-01-07', enterpriseId, bookFrom, bookUntil };
    await staysRight('Home', {}, 'requestBooking', { assetId, enterpriseId, ...slot(7, '09:00', '11:00') });
    const shown = await staysRight('Week', week, 'requestBooking', {
      assetId,
      enterpriseId,
      ...slot(8, '09:00', '11:00'),
    });
    const { days } = (shown as { sharedAsset: { week: { days: { entries: { booking: { id: string } }[] }[] } } })
      .sharedAsset.week;
    const [first, second] = days.flatMap(({ entries }) => entries.map(({ booking }) => booking.id));
    await staysRight('Week', week, 'releaseBooking', { bookingId: first });
    await staysRight('Home', {}, 'releaseBooking', { bookingId: second });
  });
});
