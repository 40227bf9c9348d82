import { signIn } from '../../console/driver';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { decide } from '../../support/scenes/company';
import {
  doesWithApproval,
  foundExportCompany,
  listOpenItems,
  meetingOn,
  settleAll,
} from '../../support/scenes/export-company';
import { millPrices } from '../../support/scenes/mill';
import { birr, evidence, kg } from '../../support/scenes/village';
import { agreedBalances } from '../money/agreed-books';

const today = '2026-02-02T10:00:00Z';
const grade = 'first';
const pricedAt = (amount: number) => ({ prices: [{ grade, unitPrice: birr(amount) }], evidence });

test('an export company buys, sells, goes to a fair, pays its bills and shares its profit', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const company = await foundExportCompany(server);
  const { book, chair, keeper, members, supplierId, clusterId, by } = company;
  const memberIds = members.map(({ enterpriseId }) => enterpriseId);
  const { supplierId: buyerId } = await by.coordinator.does('registerSupplier', { name: 'Importer' }, 'supplierId');
  const read = async (id: string, type: string, fields: string, reader = keeper) =>
    (await reader.ask(`{ node(id: "${id}") { ... on ${type} { ${fields} } } }`)).node;
  const openAmounts = async () => {
    await caughtUp(server);
    return (await listOpenItems(company)).map(
      ({ inFavourOf, open }) => (inFavourOf === 'PARTY' ? -1 : 1) * +open.amount,
    );
  };
  /** Pays all that is open, and returns what the bank then has. */
  const settle = async (paidAt = today) => {
    await caughtUp(server);
    await settleAll(company, paidAt);
    expect(await openAmounts()).toEqual([]);
    return (await agreedBalances(keeper, { book, memberIds })).bank;
  };
  const eachMember = (amount: number) => members.map(() => amount);

  await step('receives the capital that the association held for it', async () => {
    expect(await settle()).toBe(8_000);
  });

  await step('buys salt in an order round, and bills its members', async () => {
    const list = { book, supplierId, text: millPrices };
    expect(await by.coordinator.isRefused('importPriceListFile', list)).toBe('NOT_PERMITTED');
    const { priceListId } = await chair.does('importPriceListFile', list, 'priceListId');
    const terms = { freight: birr(40), ceiling: birr(50_000), expiresAt: '2026-12-31T00:00:00Z' };
    const version = { supplierId, code: 'MILL', priceListId, terms, evidence };
    const { agreementId } = await doesWithApproval(company, chair, 'proposeSupplyTerms', version, 'agreementId');
    const round = { agreementId, number: 1, clusterId, closesAt: '2026-02-09T14:00:00Z' };
    const { roundId } = await chair.does('openOrderRound', round, 'roundId');
    for (const { by: delegate, enterpriseId } of members)
      await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '20' }] });
    await chair.does('changeRoundDeadline', { roundId });
    await chair.does('placeRoundOrder', { roundId });
    await doesWithApproval(company, chair, 'recordRoundReceipt', { roundId, lines: [] });
    await doesWithApproval(company, keeper, 'recordRoundInvoice', { roundId, number: '1', total: birr(840), evidence });
    await doesWithApproval(company, keeper, 'billRound', { roundId });
    const shown = await read(roundId, 'OrderRound', 'book { id } agreement { book { id } } orderTotal { amount }');
    expect(shown).toEqual({ book: { id: book }, agreement: { book: { id: book } }, orderTotal: { amount: '840.00' } });
    // Each member owes 20 × 5, and an eighth of the freight.
    expect((await openAmounts()).toSorted((a, b) => a - b)).toEqual([-840, ...eachMember(105)]);
    expect(await settle()).toBe(8_000);
  });

  await step('sells its members’ baskets, and keeps a commission', async () => {
    const terms = { target: kg(800), grades: [grade], priceAlone: 'Two traders' };
    const opening = { book, title: 'Baskets', item: { name: 'Baskets', unit: 'kg', unitDecimals: 0 }, terms };
    expect(await by.coordinator.isRefused('openJointSale', opening)).toBe('NOT_PERMITTED');
    const { saleId } = await chair.does('openJointSale', opening, 'saleId');
    for (const { by: delegate, enterpriseId } of members)
      await delegate.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade, quantity: kg(100) }] });
    // Both officers sell too, so an impartial officer of the association notes what traders pay.
    await by.treasurer.does('noteGatePrices', { saleId, ...pricedAt(35), notedAt: today });
    const dates = { expiresAt: '2026-02-20T00:00:00Z', deliveryDueAt: '2026-03-01T00:00:00Z' };
    await chair.does('recordSaleOffer', { saleId, buyerId, ...pricedAt(50), ...dates });
    await doesWithApproval(company, chair, 'proposeSaleContract', { saleId, buyerId, reason: 'It pays most.' });
    for (const [place, enterpriseId] of memberIds.entries()) {
      const slip = { saleId, enterpriseId, grade, quantity: kg(100), weighedAt: today, evidence };
      await doesWithApproval(company, place === 0 ? keeper : chair, 'recordSaleDelivery', slip);
    }
    const { parts } = await read(saleId, 'JointSale', 'parts(first: 9) { nodes { deliveries { deliveryId: id } } }');
    const deliveries = parts.nodes.flatMap((part: { deliveries: object[] }) => part.deliveries);
    const { lotId } = await chair.does('sendSaleLot', { saleId, reference: 'Lot 1', deliveries }, 'lotId');
    await doesWithApproval(company, keeper, 'recordSaleLotResult', { lotId, accepted: kg(800), evidence });
    const shipping = { saleId, what: 'Shipping', borneBy: 'ALL', supplierId };
    expect(await chair.isRefused('recordSaleCost', { ...shipping, amount: birr(5_001) })).toBe('NOT_APPROVED_BY_OWNER');
    await doesWithApproval(company, chair, 'recordSaleCost', { ...shipping, amount: birr(2_000) });
    // A commission is no spending, so it can be above the officers' limit.
    const commission = { saleId, what: 'Commission of 15 %', borneBy: 'ALL', amount: birr(6_000) };
    await doesWithApproval(company, chair, 'recordSaleCost', commission);
    expect(await settle()).toBe(8_000 + 40_000 - 2_000);
    await chair.does('closeSaleDeliveries', { saleId });
    const isSharingDue = async () => {
      const { toDo } = await keeper.ask('{ me { toDo { command } } }').then(({ me }) => me);
      return JSON.stringify([toDo, await read(saleId, 'JointSale', 'dueSteps { command }')]).includes(
        'shareSaleProceeds',
      );
    };
    expect(await isSharingDue()).toBe(true);
    const waiting = await keeper.does('shareSaleProceeds', { saleId }, proposals);
    expect(await isSharingDue()).toBe(false);
    await chair.does('decide', verdict(waiting));
    // (800 × 50 − 2,000 − 6,000) ÷ 8, where traders would have paid 3,500.
    expect(await openAmounts()).toEqual(eachMember(-4_000));
    expect(await settle()).toBe(8_000 + 6_000);
    const totals = 'book { id } handedOver { value }';
    expect(await read(saleId, 'JointSale', totals)).toEqual({ book: { id: book }, handedOver: { value: '800' } });
    expect(await read(saleId, 'JointSale', totals, members[7]?.by)).toEqual({ book: { id: book }, handedOver: null });
  });

  await step('goes to a fair, for which members give 100 each and a grantor 400', async () => {
    const opening = { book, title: 'Fair', purpose: 'To find buyers.', salesRule: 'Ordered at the fair.' };
    const { campaignId } = await chair.does('openCampaign', opening, 'campaignId');
    const budgetOf = (amount: number) => ({
      campaignId,
      lines: [{ name: 'Stand', amount: birr(amount) }],
      assetIds: [],
      evidence,
    });
    expect(await chair.isRefused('proposeCampaignBudget', budgetOf(5_001))).toBe('NOT_APPROVED_BY_OWNER');
    await doesWithApproval(company, chair, 'proposeCampaignBudget', budgetOf(3_200));
    const funding = { actionId: campaignId };
    await chair.does('openFunding', { ...funding, target: birr(1_200), closesAt: '2026-03-01T00:00:00Z' });
    for (const { by: delegate, enterpriseId } of members)
      await delegate.does('pledge', { ...funding, enterpriseId, amount: birr(100) });
    await chair.does('recordGrant', {
      ...funding,
      grantor: 'Importer',
      grantorId: buyerId,
      amount: birr(400),
      evidence,
    });
    await chair.does('closeFunding', funding);
    const cost = { campaignId, line: 'Stand', supplierId, evidence };
    await doesWithApproval(company, keeper, 'recordCampaignCost', { ...cost, amount: birr(3_200) });
    expect(await keeper.isRefused('recordCampaignCost', { ...cost, amount: birr(1_801) })).toBe(
      'NOT_APPROVED_BY_OWNER',
    );
    expect(await settle()).toBe(14_000 + 1_200 - 3_200);
    await doesWithApproval(company, chair, 'endCampaign', { campaignId, enterpriseIds: memberIds });
    expect(await openAmounts()).toEqual([]);
    expect(await read(campaignId, 'Campaign', 'book { id } phase')).toEqual({ book: { id: book }, phase: 'CLOSED' });
  });

  await step(
    'shows its officers what members bought, sold and gained, and its members only its own result',
    async () => {
      await caughtUp(server);
      const fields = 'years { profit { amount } bought { amount } sold { amount } membersSaved { amount } }';
      const [year] = (await read(book, 'Consortium', fields)).years;
      // Each of eight members gained 500 in the sale.
      expect(year).toEqual({
        profit: { amount: '4000.00' },
        bought: { amount: '840.00' },
        sold: { amount: '32000.00' },
        membersSaved: { amount: '4000.00' },
      });
      const [shown] = (await read(book, 'Consortium', fields, members[7]?.by)).years;
      expect(shown).toEqual({ profit: { amount: '4000.00' }, bought: null, sold: null, membersSaved: null });
    },
  );

  await step('pays out its profit: the commission of 6,000, less its own 2,000 for the fair', async () => {
    const { books } = await read(book, 'Consortium', 'books { netAssets { amount } surplus { amount } }');
    expect(books).toEqual({ netAssets: { amount: '12000.00' }, surplus: { amount: '4000.00' } });
    const [page] = await signIn(server, company, [chair]);
    await page.goto(`${server.url}/village/money/${book}/statement`);
    expect(await page.getByRole('main').innerText()).toMatch(
      /commissions that are kept until a meeting decides\s+6,000/,
    );
    const accounts = [{ subject: 'APPROVE_ACCOUNTS', amount: birr(12_000) }];
    await decide(server, company, { consortiumId: book, agenda: accounts, ...meetingOn('2026-03-10') });
    const payOut = [{ subject: 'PAY_OUT', amount: birr(4_000) }];
    await decide(server, company, { consortiumId: book, agenda: payOut, ...meetingOn('2026-03-20') });
    expect(await openAmounts()).toEqual(eachMember(-500));
    await moveClock(server, '2026-03-21T00:00:00Z');
    expect(await settle('2026-03-21T00:00:00Z')).toBe(8_000);
  });

  await step('has posted none of this in the association’s book, and leaves a log that verifies', async () => {
    const { trialBalance, own, its } = await by.treasurer.ask(`{ trialBalance { account }
      own: jointActions(first: 9, book: "association") { nodes { title } }
      its: jointActions(first: 9, book: "${book}") { nodes { title } } }`);
    expect(JSON.stringify(trialBalance)).not.toMatch(/round_|sale_|campaign_|supplier_|reserve/);
    expect(own.nodes).toEqual([]);
    expect(its.nodes).toEqual(['Fair', 'Baskets', 'MILL-1', 'Export plc'].map((title) => ({ title })));
    await expectSoundLog(server, 'village');
  });
});
