import { caughtUp } from '../support/harness/caught-up';
import { proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { agreed, opened } from '../support/scenes/mill';
import { found } from '../support/scenes/village';

let server: SpawnedServer;
beforeAll(async () => {
  server = await SpawnedServer.here();
});
afterAll(() => server?.discard());

const numbered = (...names: string[]) =>
  ['Code,Name,Unit,Price,VAT,Origin', ...names.map((name, at) => `${at + 1},${name},bag,10,0,Arsi`)].join('\n');

it('An article is found by its number and by the code derived from its name, and keeps that code in the next price list', async () => {
  const village = await found(server, 'village', 2);
  const { supplierId, by, members } = village;
  const { by: delegate, enterpriseId } = members[0]!;
  const { agreementId, priceListId } = await agreed(village, numbered('Oats', 'Rye'));
  const roundId = await opened(village, agreementId, 1);
  const lines = ['1', 'Rye bag'].map((article) => ({ article, quantity: '2' }));
  await delegate.does('setBasket', { roundId, enterpriseId, lines });
  const twice = [...lines, { article: '2', quantity: '1' }];
  expect(await delegate.isRefused('setBasket', { roundId, enterpriseId, lines: twice })).toBe('ARTICLE_REPEATED');
  await caughtUp(server);

  const line = '[{ article: "2", quantity: "3" }]';
  const goods = { goods: { amount: '30.00' } };
  const answer = await by.coordinator.ask(`{
    priceList(id: "${priceListId}") { article(code: "1") { code aliases } }
    comparePriceLists(priceListIds: ["${priceListId}"], lines: ${line}) { goods { amount } }
    orderRound(id: "${roundId}") {
      basketQuote(lines: ${line}) { goods { amount } }
      order { lines { article { code } } }
    }
  }`);
  expect(answer).toEqual({
    priceList: { article: { code: 'Oats bag', aliases: ['1'] } },
    comparePriceLists: [goods],
    orderRound: {
      basketQuote: goods,
      order: { lines: [{ article: { code: 'Oats bag' } }, { article: { code: 'Rye bag' } }] },
    },
  });

  const fields = 'priceListId remarks { row reason } notes { reason text } questions { question row answer }';
  const next = await by.coordinator.does(
    'importPriceListFile',
    { supplierId, text: numbered('Oats', 'Tea', 'Rye') },
    fields,
  );
  expect(next).toMatchObject({
    remarks: [{ row: '3', reason: 'NUMBER_CHANGED' }],
    notes: [{ reason: 'UNUSED_COLUMNS', text: 'Origin' }],
    questions: expect.arrayContaining([{ question: 'PRICE_PER:SINGLE', row: '2', answer: 'UNIT' }]),
  });
  const { priceList } = await by.coordinator.ask(
    `{ priceList(id: "${next['priceListId']}") { changes { added removed changed } } }`,
  );
  expect(priceList.changes).toEqual({ added: 1, removed: 0, changed: 0 });

  const withdrawal = await by.coordinator.does('proposePriceChange', { agreementId, withdraws: '1' }, proposals);
  await by.approver.does('decide', verdict(withdrawal));
  await caughtUp(server);
  const { knownArticles } = await by.coordinator.ask(`{ knownArticles(supplierId: "${supplierId}") { code aliases } }`);
  expect(knownArticles).toEqual([{ code: 'Rye bag', aliases: ['2'] }]);
  expect((await delegate.ask(`{ knownArticles(supplierId: "${supplierId}") { code } }`)).knownArticles).toEqual([]);
});
