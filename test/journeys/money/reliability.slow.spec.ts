// Checks the examples of docs/reference/indicators.md through the API, and tries to lift the figure unfairly.
import { eventually, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { step } from '../../support/harness/story';
import { agree, delegateOf, expected, fifteenth, filled, firstOfMay, idOf, latestPayment } from './payment-history';
import { names, openBills, paid, reliability, server, start, village } from './payment-history';
import { birr, evidence, opening } from '../../support/scenes/village';

beforeAll(start, 600_000);
afterAll(() => server.discard());

test('A year of members’ payments gives the reliability figures of the manual’s examples', async () => {
  await step('Reliability through the API', async () => {
    await step('gives the figures of the examples to six digits', async () => {
      expect(await reliability('small', 'expected low high n months goodRecord formulaVersion')).toEqual({
        ...{ expected: '0.933794', low: '0.703435', high: '0.999992' },
        ...{ n: 3, months: 3, goodRecord: true, formulaVersion: 7 },
      });
      const figures = await Promise.all(names.slice(1).map(async (name) => [name, await expected(name)]));
      expect(Object.fromEntries(figures)).toEqual({
        ...{ slipping: '0.628883', backdated: '0.628883', tiny: '0.628921', oneBill: '0.691648', split: '0.691648' },
        ...{ steady: '0.968439', usualDefault: '0.876255', largeDefault: '0.428053' },
      });
      expect(await expected('slipping', '2029-05-01T00:00:00Z')).toBe('0.587798');
    });

    await step('shows a member its trend and its record, and nothing of a competitor’s', async () => {
      const query = `query ($id: ID!) {
      figuresByMonth(enterpriseId: $id, start: "2027-02-10T00:00:00Z", end: "${firstOfMay}") { reliability { months expected } }
      enterprise(id: $id) { record { kept { k n } notKept { result daysLate } outlook { overdueAmount { amount } } } }
    }`;
      const { figuresByMonth, enterprise } = await delegateOf('slipping').ask(query, { id: idOf('slipping') });
      expect(figuresByMonth.at(0).reliability).toEqual({ months: 1, expected: null });
      expect(figuresByMonth.at(-1).reliability).toEqual({ months: 3, expected: '0.628883' });
      expect(enterprise.record).toMatchObject({
        kept: { k: 1, n: 3 },
        notKept: [{ result: 'UNPAID' }, { result: 'LATE', daysLate: 15 }],
        outlook: { overdueAmount: { amount: '40000.00' } },
      });
      const { body } = await delegateOf('small').send(query, { id: idOf('slipping') });
      expect([body.data.figuresByMonth, body.data.enterprise?.record ?? null]).toEqual([null, null]);
    });

    await step('is not lifted by a lower payment reference, with twenty tiny bills', async () => {
      await village.by.coordinator.does('changeRules', { paymentReference: birr(1) });
      expect(await reliability('tiny', 'expected n rulesVersion')).toEqual({
        expected: '0.628921',
        n: 23,
        rulesVersion: 3,
      });
    });

    await step('is not lifted by a dispute about what is overdue', async () => {
      const [bill] = await openBills('slipping');
      const claim = {
        enterpriseId: idOf('slipping'),
        lineId: bill!.id,
        reason: 'WRONG_FIGURE',
        statement: 'Too much.',
      };
      await delegateOf('slipping').does('openDispute', claim);
      expect(await reliability('slipping', 'expected disputed overdue')).toEqual({
        expected: '0.628883',
        disputed: 1,
        overdue: 1,
      });
    });

    await step('counts a back-dated payment at most seven days early, until two people add its evidence', async () => {
      const { treasurer, cashier } = village.by;
      await paid({ backdated: 40_000 }, fifteenth(3));
      const itemId = await latestPayment('backdated');
      const item = async () =>
        (
          await treasurer.ask('query ($id: ID!) { node(id: $id) { ... on AccountItem { paidAt countedAt } } }', {
            id: itemId,
          })
        ).node;
      expect(await item()).toEqual({ paidAt: fifteenth(3), countedAt: fifteenth(4, 9) });
      expect([await expected('backdated'), await expected('backdated', '2029-05-01T00:00:00Z')]).toEqual([
        '0.644064',
        '0.761519',
      ]);
      const added = await treasurer.does('addPaymentEvidence', { itemId, evidence }, proposals);
      expect(await expected('backdated')).toBe('0.644064');
      await cashier.does('decide', verdict(added));
      expect([await expected('backdated'), (await item()).countedAt]).toEqual(['0.840610', null]);
    });

    await step('takes a bank’s list as the evidence of its rows, and shows it to no member', async () => {
      const bankList = '15.03.2027;usualDefault;20000.00';
      await paid({ usualDefault: 20_000 }, fifteenth(3), { bankList });
      const id = await latestPayment('usualDefault');
      const query = 'query ($id: ID!) { node(id: $id) { ... on AccountItem { countedAt evidence { path } } } }';
      const { node } = await village.by.treasurer.ask(query, { id });
      expect([node.countedAt, await (await fetch(`${server.url}${node.evidence.path}`)).text()]).toEqual([
        null,
        bankList,
      ]);
      expect((await delegateOf('usualDefault').ask(query, { id })).node.evidence?.path ?? null).toBeNull();
    });
  });

  await step('Paying ahead by record, through the API', async () => {
    await step('counts the allowance of a punctual member as paid in a round', async () => {
      await agree('2027-12-01T00:00:00Z', { paidAhead: true, waivedForGoodRecord: true });
      const id = await filled({ steady: 15_000, oneBill: 15_000 }, fifteenth(5));
      const query =
        'query ($id: ID!) { orderRound(id: $id) { baskets(first: 9) { nodes { isPaidAhead waived { amount } } } } }';
      expect((await village.by.coordinator.ask(query, { id })).orderRound.baskets.nodes).toEqual([
        { isPaidAhead: true, waived: { amount: '15000.00' } },
        { isPaidAhead: false, waived: null },
      ]);
    });

    await step('quotes what is left of the allowance in a purchase, and asks for what it quoted', async () => {
      const { coordinator, approver, verifier } = village.by;
      const member = delegateOf('steady');
      const enterpriseId = idOf('steady');
      const prepayment = { share: '0.5', dueAt: fifteenth(6, 3), waivedForGoodRecord: true };
      const terms = { demandClosesAt: fifteenth(5), commitmentsCloseAt: fifteenth(6), minimumMembers: 1, prepayment };
      const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village, terms), 'purchaseId');
      const wanted = { purchaseId, enterpriseId, quantity: { value: '800', unit: 'kg' }, termsVersion: 1 };
      await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] });
      await member.does('registerDemand', wanted);
      await coordinator.does('closeDemand', { purchaseId });
      const alone = {
        basis: 'STANDALONE',
        schedule: [{ from: '0', unitPrice: birr(12) }],
        source: 'Shop',
        quotedAt: firstOfMay,
      };
      const baseline = await coordinator.does('declareBaseline', { purchaseId, ...alone, evidence }, proposals);
      await verifier.does('decide', verdict(baseline));
      const offer = {
        purchaseId,
        supplierId: village.supplierId,
        tiers: [{ from: '0', unitPrice: birr(10) }],
        charges: [],
        expiresAt: fifteenth(7),
        evidence,
      };
      const { offerId } = await coordinator.does('recordOffer', offer, 'offerId');
      await approver.does(
        'decide',
        verdict(await coordinator.does('awardDirectly', { offerId, reason: 'The only one.' }, proposals)),
      );
      const query =
        'query ($purchaseId: ID!, $enterpriseId: ID!) { whatWillIPay(purchaseId: $purchaseId, enterpriseId: $enterpriseId) { prepayment { amount { amount } allowance { amount } } } }';
      expect((await member.ask(query, { purchaseId, enterpriseId })).whatWillIPay.prepayment).toEqual({
        allowance: { amount: '5000.00' },
        amount: { amount: '1500.00' },
      });
      await member.does('makeCommitment', { ...wanted, maximumLandedUnitPrice: birr(10) });
      const owed = async () => (await member.ask('{ myObligations { open { amount } } }')).myObligations;
      expect(await eventually(owed, (bills) => bills.length > 0)).toEqual([{ open: { amount: '1500.00' } }]);
    });
  });

  await step('The auditor’s command line', async () => {
    await step('verifies that history, and replays the same forecasts as the API', async () => {
      const query = '{ reliabilityForecasts { n members squaredError bands { from n outcome keptInFull { k n } } } }';
      const { reliabilityForecasts } = await village.by.coordinator.ask(query);
      expect(reliabilityForecasts).toMatchObject({ n: 29, members: 3, squaredError: null });
      const { body } = await delegateOf('small').send(query);
      expect([body.data, JSON.stringify(body)]).toEqual([
        { reliabilityForecasts: null },
        expect.stringContaining('FORBIDDEN'),
      ]);
      const audit = async (command: string) =>
        JSON.parse((await jointly(server.directory, ['audit', command, server.directory, '--json'])).out);
      expect(await audit('forecasts')).toMatchObject(reliabilityForecasts);
      expect((await audit('verify')).faults).toEqual([]);
    });
  });
});
