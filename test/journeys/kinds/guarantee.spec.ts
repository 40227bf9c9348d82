import { eventually, proposals, verdict } from '../../support/harness/client';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, type Village } from '../../support/scenes/village';

describe('a guarantee company', () => {
  let server: SpawnedServer;
  let village: Village;
  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'medina', 4);
  });
  afterAll(() => server.discard());

  it('pays the bank the guaranteed 70% of a loan when a member defaults', async () => {
    const { clusterId, supplierId: bank, members } = village;
    const { coordinator } = village.by;
    const rules = statutes({ SHARE_PRICE: '2500000', GUARANTEES_UP_TO: '5' });
    const proposal = { clusterId, title: 'Mutual guarantee', registrationDueAt: '2027-01-01T00:00:00Z', rules };
    const { consortiumId } = await coordinator.does('proposeConsortium', proposal, 'consortiumId');
    await foundCompany(village, consortiumId);
    await paysShares(village, birr(2_500_000));
    await registerCompany(village, consortiumId);
    const [chair, treasurer, defaulter] = members;
    const agenda = [
      { subject: 'ELECT', personId: chair!.personId, office: 'CHAIR' },
      { subject: 'ELECT', personId: treasurer!.personId, office: 'TREASURER' },
      {
        subject: 'GUARANTEE',
        enterpriseId: defaulter!.enterpriseId,
        supplierId: bank,
        amount: birr(900_000),
        part: '7/10',
      },
    ];
    const when = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
    expect(await decide(server, village, { consortiumId, agenda, ...when })).toMatchObject(
      agenda.map(() => ({ result: { outcome: 'PASSED' } })),
    );

    const issued = 'query ($id: ID!) { consortium(id: $id) { guarantees { id } } }';
    const { consortium } = await coordinator.ask(issued, { id: consortiumId });
    const [{ id: guaranteeId }] = consortium.guarantees;
    await chair!.by.does('callGuarantee', { guaranteeId, debt: birr(900_000), evidence });
    const inBook = async (partyId: string, fields: string, open?: true): Promise<{ id: string; kind: string }[]> => {
      const items = `accountItems(first: 10, partyId: $partyId, book: $book, open: $open) { nodes { ${fields} } }`;
      const query = `query ($partyId: ID!, $book: ID, $open: Boolean) { ${items} }`;
      const of = { partyId, book: consortiumId, open };
      return (await chair!.by.ask(query, of, treasurer!.by.token)).accountItems.nodes;
    };
    const owed = (partyId: string): Promise<object[]> => inBook(partyId, 'inFavourOf open { amount }', true);
    const isSomething = (items: object[]): boolean => items.length > 0;
    const due = [{ inFavourOf: 'PARTY', open: { amount: '630000.00' } }];
    expect(await eventually(() => owed(bank), isSomething)).toEqual(due);
    // Its own contribution of 2,500,000 bears that.
    const rest = [{ inFavourOf: 'PARTY', open: { amount: '1870000.00' } }];
    expect(await eventually(() => owed(defaulter!.enterpriseId), isSomething)).toEqual(rest);

    const party = { kind: 'SUPPLIER', id: bank };
    const order = { party, book: consortiumId, direction: 'OUT', amount: birr(630_000), reference: 'Default' };
    const payments = [{ ...order, paidAt: when.endsAt }];
    const ordered = await chair!.by.does('enterPayments', { payments }, proposals);
    await treasurer!.by.does('decide', verdict(ordered));
    expect(await owed(bank)).toEqual([]);
    const payment = (await inBook(bank, 'id kind')).find(({ kind }) => kind === 'PAYMENT_OUT');
    const bounced = { itemId: payment!.id, reason: 'The account was closed.' };
    await treasurer!.by.does('decide', verdict(await chair!.by.does('reverseItem', bounced, proposals)));
    expect(await owed(bank)).toEqual(due);

    const { enterpriseId: id } = defaulter!;
    await coordinator.doesApproved('endMembership', { enterpriseId: id, reason: 'It closed.' });
    expect(await coordinator.isRefused('eraseEntry', { id, reason: 'OBJECTION' })).toBe('ACCOUNT_OPEN');
  });
});
