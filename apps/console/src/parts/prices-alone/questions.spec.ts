import type { Mutation } from '../../api/mutations';
import { declaredForms } from '../../pages';
import { askQuestions } from '../../forms/questions';
import { toForm } from '../../forms/requests';
import { visitBy } from '../../shown-pages.fixture';

const priceOf = (amount: string) => ({ unitPrice: { amount }, grade: 'A' });
const purchase = (alone: string) => ({
  __typename: 'BulkPurchase',
  title: 'Seed',
  baselines: [{ id: 'baseline_1', schedule: [priceOf(alone)] }],
  offers: [{ tiers: [priceOf('12')] }],
});
const asset = {
  __typename: 'SharedAsset',
  title: 'Press',
  hireBaselines: [{ per: 'HOUR', rate: { amount: '12' } }],
  tariffs: [{ basis: 'HOUR', member: { amount: '12' } }],
};
const sale = {
  __typename: 'JointSale',
  title: 'Cocoa',
  gatePrices: [{ prices: [priceOf('12')] }],
  bids: [{ prices: [priceOf('12')] }],
};
const ids = { purchaseId: 'id', assetId: 'id', saleId: 'id', campaignId: 'id', pricesOf: 'id' };

async function ask(mutation: Mutation, fields: Record<string, string>, node?: object, priceList?: object) {
  const visit = visitBy([], () => ({ node, priceList }));
  const questions = await askQuestions(
    declaredForms.get(mutation) as never,
    toForm(Object.entries({ ...ids, ...fields })),
    visit,
  );
  return questions.map(({ values }) => values?.map(({ text }) => text).join(', '));
}

describe('The check for a price of acting alone that is implausibly far from the joint price', () => {
  const others = {
    per: 'HOUR',
    basis: 'HOUR',
    'prices.0.grade': 'A',
    'article.tiers.0.unitPrice.amount': '12',
    'lines.0.amount.amount': '12',
  };

  it.each([
    ['declareBaseline', 'schedule.0.unitPrice', '36', '35', purchase('12')],
    ['recordOffer', 'tiers.0.unitPrice', '4', '5', purchase('12')],
    ['declareHireBaseline', 'rate', '36', '35', asset],
    ['setTariff', 'member', '4', '0', asset],
    ['noteGatePrices', 'prices.0.unitPrice', '4', '36', sale],
    ['recordSaleOffer', 'prices.0.unitPrice', '36', '35', sale],
    ['proposePriceChange', 'article.priceAlone', '36', '', undefined],
    ['proposeCampaignBudget', 'lines.0.alone', '36', '35', undefined],
  ] as const)(
    'asks for confirmation in %s if %s is "%s", but not if it is "%s"',
    async (mutation, field, far, near, node) => {
      expect(await ask(mutation, { ...others, [`${field}.amount`]: far }, node)).toHaveLength(1);
      expect(await ask(mutation, { ...others, [`${field}.amount`]: near }, node)).toEqual([]);
    },
  );

  it('asks nothing if an exchange rate explains the gap, or if the units differ', async () => {
    expect(
      await ask('recordOffer', { 'tiers.0.unitPrice.amount': '1', 'exchange.rate': '10' }, purchase('12')),
    ).toEqual([]);
    expect(await ask('declareHireBaseline', { 'rate.amount': '99', per: 'METER' }, asset)).toEqual([]);
  });

  it('asks for confirmation when a campaign is ended with a cost of acting alone far from each member’s share', async () => {
    const budget = { lines: [{ name: 'Stand', amount: { amount: '100' }, alone: { amount: '150' } }] };
    const members = { 'enterpriseIds.0': 'mill', 'enterpriseIds.1': 'press' };
    expect(await ask('endCampaign', members, { __typename: 'Campaign', budget })).toEqual([
      'Stand, 150 ETB, 50 ETB, 0',
    ]);
  });

  it('asks for confirmation again when a proposal is approved', async () => {
    expect(await ask('decide', {}, purchase('120'))).toEqual(['Seed, 120 ETB, 12 ETB, 0']);
    expect(await ask('decide', {}, purchase('15'))).toEqual([]);
  });

  it.each([false, true])(
    'asks a single question for a proposed price list with several implausible prices (many changes: %s)',
    async (hasNextPage) => {
      const nodes = ['15', '120', '130'].map((amount) => ({
        name: 'Glue',
        priceAlone: { amount },
        tiers: [priceOf('12')],
      }));
      const changedArticles = {
        pageInfo: { hasNextPage },
        nodes: hasNextPage ? [] : nodes.map((after) => ({ after })),
      };
      const agreement = {
        __typename: 'SupplyAgreement',
        versions: [{ status: 'PROPOSED', priceList: { id: 'list' } }],
      };
      expect(await ask('decide', {}, agreement, { changedArticles, articles: { pageInfo: {}, nodes } })).toEqual([
        'Glue, 120 ETB, 12 ETB, 1',
      ]);
    },
  );
});
