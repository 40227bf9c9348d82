import type { Client } from '../support/harness/client';
import { SpawnedServer, startFails } from '../support/harness/spawned-server';
import { birr, evidence, found, kg, opening, type Village } from '../support/scenes/village';

const noHint = /node_modules|\n +at |SQLITE|TypeError|undefined/;

let server: SpawnedServer;
beforeAll(async () => {
  server = await SpawnedServer.here();
});
afterAll(() => server.discard());

describe('Bad input to the API', () => {
  let village: Village;
  let other: Village;
  let purchaseId: string;

  beforeAll(async () => {
    village = await found(server, 'village', 3);
    other = await found(server, 'otherplace', 1);
    const { coordinator } = village.by;
    purchaseId = (await coordinator.does('openBulkPurchase', opening(village), 'purchaseId')).purchaseId;
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  });

  const demand = (over: object = {}) => ({
    purchaseId,
    enterpriseId: village.members[0]!.enterpriseId,
    quantity: kg(200),
    termsVersion: 1,
    ...over,
  });

  it.each<[string, object, string, string | null]>([
    ['a negative quantity', { quantity: kg(-5) }, 'INVALID_INPUT', 'quantity.value'],
    ['a quantity of nothing', { quantity: kg(0) }, 'QUANTITY_NOT_POSITIVE', 'quantity'],
    ['an absurd quantity', { quantity: kg('9'.repeat(30)) }, 'INVALID_INPUT', 'quantity.value'],
    ['a quantity that is no number', { quantity: kg('a lot') }, 'INVALID_INPUT', 'quantity.value'],
    ['half a kilogram where the unit does not divide', { quantity: kg('0.5') }, 'QUANTITY_TOO_FINE', 'quantity'],
    ['another unit', { quantity: { value: '5', unit: 'bag' } }, 'WRONG_UNIT', 'quantity'],
    [
      'an unknown currency',
      { maximumUnitPrice: { amount: '90', currency: 'XQZ' } },
      'INVALID_INPUT',
      'maximumUnitPrice',
    ],
    ['another currency', { maximumUnitPrice: { amount: '90', currency: 'XOF' } }, 'WRONG_CURRENCY', 'maximumUnitPrice'],
    ['terms that are not in force', { termsVersion: 7 }, 'STALE_TERMS', 'termsVersion'],
    ['an unknown purchase', { purchaseId: 'purchase_nowhere' }, 'NOT_FOUND', 'purchaseId'],
    ['an unknown enterprise', { enterpriseId: 'enterprise_nobody' }, 'NOT_FOUND', 'enterpriseId'],
    ['an id that can be none', { purchaseId: '../../etc' }, 'INVALID_INPUT', 'purchaseId'],
    ['an empty key', { idempotencyKey: '' }, 'INVALID_INPUT', 'idempotencyKey'],
    ['an over-long key', { idempotencyKey: 'x'.repeat(201) }, 'INVALID_INPUT', 'idempotencyKey'],
  ])('is refused, naming the field: %s', async (_what, over, code, path) => {
    const { userErrors } = await village.members[0]!.by.say('registerDemand', demand(over));
    expect(userErrors).toEqual([{ code, message: expect.not.stringMatching(noHint), path }]);
  });

  it('is refused, naming every field that is wrong, in lists too', async () => {
    const lines = [birr(5), birr('5.001'), birr(-5)].map((amount) => ({ kind: 'GOODS', amount }));
    const invoice = { purchaseId, supplierId: 'a/b', number: '1', lines, evidence: { ...evidence, sha256: 'A' } };
    const { userErrors } = await village.by.coordinator.say('recordInvoice', invoice);
    const wrong = ['evidence.sha256', 'lines.1.amount', 'lines.2.amount', 'supplierId'];
    expect(userErrors.map(({ path }) => path).sort()).toEqual(wrong);
  });

  it('is refused if a text is too long', async () => {
    const { userErrors } = await village.by.coordinator.say('registerSupplier', { name: 'x'.repeat(201) });
    expect(userErrors).toEqual([expect.objectContaining({ code: 'INVALID_INPUT', path: 'name' })]);
  });

  it('is refused before a mutation with several steps runs its first, naming every wrong field by its path', async () => {
    const person = { name: 'Almaz', phone: '09112', email: 'almaz@home', login: { subject: ' ' } };
    const { userErrors } = await village.by.coordinator.say('registerPerson', { person });
    expect(userErrors.map(({ code, path }) => [code, path]).sort()).toEqual([
      ['INVALID_INPUT', 'person.email'],
      ['INVALID_INPUT', 'person.login.subject'],
      ['INVALID_INPUT', 'person.phone'],
    ]);
  });

  it('is normalised instead of refused if it is a phone number or e-mail address in everyday spelling', async () => {
    const person = { name: 'Almaz', phone: '0911 22-33-44', email: ' Almaz@Example.org ' };
    const shown = 'person { id phone email }';
    const { person: entered } = await village.by.coordinator.does('registerPerson', { person }, shown);
    expect(entered).toMatchObject({ phone: '+251911223344', email: 'almaz@example.org' });
    const corrected = await village.by.coordinator.does('correctEntry', {
      id: entered.id,
      phone: '00251 (0)922 334455',
    });
    expect(corrected.userErrors).toEqual([]);
    const { person: now } = await village.by.coordinator.ask(`{ person(id: "${entered.id}") { newPhone } }`);
    expect(now).toEqual({ newPhone: '+251922334455' });
  });

  it('is refused with 400 by GraphQL validation if its type is wrong', async () => {
    const { status, body } = await village.by.coordinator.send(
      'mutation { closeDemand(input: 5) { userErrors { code } } }',
    );
    expect([status, body.errors[0].extensions.code]).toEqual([400, 'GRAPHQL_VALIDATION_FAILED']);
  });

  it('is refused if it reuses the idempotency key of different input, and the first command stays in effect', async () => {
    const { by } = village.members[1]!;
    const mine = demand({ enterpriseId: village.members[1]!.enterpriseId, idempotencyKey: 'once' });
    const first = await by.does('registerDemand', mine);
    expect((await by.does('registerDemand', mine)).consistencyToken).not.toBeNull();
    expect(await by.isRefused('registerDemand', { ...mine, quantity: kg(201) })).toBe('IDEMPOTENCY_KEY_REUSED');
    expect(first.userErrors).toEqual([]);
    const { bulkPurchase } = await village.by.coordinator.ask(
      `query ($id: ID!) {
        bulkPurchase(id: $id) { demanded { quantity { value } members } }
      }`,
      { id: purchaseId },
      by.token,
    );
    expect(bulkPurchase.demanded).toEqual({ quantity: { value: '200' }, members: 1 });
  });

  describe('Outsiders', () => {
    const one = `query ($id: ID!) { bulkPurchase(id: $id) { title } }`;
    const answerTo = async (who: Client, association: string, id: string) => {
      const { body } = await who.send(one, { id }, { association });
      return {
        ...body,
        errors: body.errors?.map(({ extensions: { code } }: { extensions: { code: string } }) => code),
      };
    };

    it('get the same answer for another association as for an unknown one', async () => {
      const stranger = other.by.coordinator;
      const foreign = await answerTo(stranger, 'village', purchaseId);
      expect(foreign).toEqual(await answerTo(stranger, 'nowhere', purchaseId));
      expect(foreign).toEqual({ data: { bulkPurchase: null }, errors: ['ASSOCIATION_UNKNOWN'] });
    });

    it('get the same answer for a purchase of another association as for an unknown one', async () => {
      const stranger = other.by.coordinator;
      expect(await answerTo(stranger, 'otherplace', purchaseId)).toEqual(
        await answerTo(stranger, 'otherplace', 'purchase_nowhere'),
      );
    });

    it('cannot write into another association', async () => {
      const close = 'mutation ($input: CloseDemandInput!) { closeDemand(input: $input) { userErrors { code } } }';
      const input = { idempotencyKey: 'close', purchaseId };
      for (const association of ['village', 'nowhere', 'No Where', '']) {
        const { body } = await other.by.coordinator.send(close, { input }, { association });
        expect([body.data, body.errors[0].extensions.code]).toEqual([null, 'ASSOCIATION_UNKNOWN']);
      }
    });

    it('cannot use another association’s token', async () => {
      const { token: atLeast } = village.by.coordinator;
      const { body } = await other.by.coordinator.send('{ association { name } }', {}, { atLeast });
      expect(body.errors[0].extensions).toMatchObject({ code: 'BAD_USER_INPUT', reason: 'INVALID_TOKEN' });
    });

    it('can’t read another member’s statement or the total savings', async () => {
      const { by } = village.members[0]!;
      const { body } = await by.send(
        `query ($partyId: ID!) {
          memberStatement(partyId: $partyId, first: 1) { nodes { kind } }
        }`,
        { partyId: village.members[1]!.enterpriseId },
      );
      expect(body).toMatchObject({
        data: { memberStatement: null },
        extensions: { withheld: [{ reason: 'NOT_FOUND' }] },
      });
      const all = await by.send('{ savings { basis } }');
      expect(all.body).toMatchObject({ data: { savings: null }, extensions: { withheld: [{ reason: 'FORBIDDEN' }] } });
    });
  });

  it('is refused if its sender lacks the role or mandate', async () => {
    const [first, second] = village.members;
    expect(await first!.by.isRefused('closeDemand', { purchaseId })).toBe('NOT_PERMITTED');
    expect(await first!.by.isRefused('registerDemand', demand({ enterpriseId: second!.enterpriseId }))).toBe(
      'NO_MANDATE',
    );
    expect(await village.by.coordinator.isRefused('registerDemand', demand())).toBe('EVIDENCE_NEEDED');
    expect(await village.by.coordinator.isRefused('grantRole', { personId: first!.personId, role: 'AUDITOR' })).toBe(
      'AUDIT_NOT_BOUNDED',
    );
  });

  it('is refused in a joint sale, such as an advance of 150 % or an unknown quality grade', async () => {
    const { coordinator, inspector } = village.by;
    const [first, second] = village.members;
    const terms = { target: kg(100), grades: ['sweet', 'bitter'], priceAlone: 'Two traders.' };
    const opening = { clusterId: village.clusterId, title: 'Oil', item: { name: 'Oil', unit: 'kg', unitDecimals: 0 } };
    const opened = (advance: string) =>
      coordinator.say('openJointSale', { ...opening, terms: { ...terms, advance } }, 'saleId');
    expect((await opened('1.5')).userErrors).toMatchObject([{ code: 'INVALID_INPUT', path: 'terms.advance' }]);
    const saleId = (await opened('0.5')).saleId as string;
    const promise = { saleId, enterpriseId: first!.enterpriseId, promised: [{ grade: 'sour', quantity: kg(1) }] };
    expect(await first!.by.isRefused('promiseToSell', promise)).toBe('WRONG_GRADES');
    expect(await second!.by.isRefused('promiseToSell', promise)).toBe('NO_MANDATE');
    const delivery = { ...promise, promised: undefined, grade: 'sweet', quantity: kg(1), evidence };
    const weighed = { ...delivery, weighedAt: '2026-01-05T00:00:00Z' };
    expect(await first!.by.isRefused('recordSaleDelivery', weighed)).toBe('NOT_PERMITTED');
    expect(await inspector.isRefused('recordSaleDelivery', weighed)).toBe('NOT_CONTRACTED');
    expect(await coordinator.isRefused('shareSaleProceeds', { saleId: 'sale_nowhere' })).toBe('NOT_FOUND');
  });
});

describe('The server refuses to start', () => {
  it('with a bad setting, and prints a sentence that names it and a valid value, without a stack trace', async () => {
    expect(await startFails({ JOINTLY_PORT: 'http' })).toMatch(/^JOINTLY_PORT is "http": .* A valid value: 4000\n$/);
  });

  it('with a lock error if another server has its data directory open', async () => {
    const message = /^Another process has the log .* open\. Stop it first/;
    expect(await startFails({ JOINTLY_DATA_DIR: server.directory })).toMatch(message);
  });

  it('on the real clock if its log was written with a controlled test clock', async () => {
    const stopped = await SpawnedServer.here();
    await stopped.stop();
    const wall = { JOINTLY_DATA_DIR: stopped.directory, JOINTLY_CLOCK: 'wall' };
    expect(await startFails(wall)).toMatch(/keeps controlled time and can't be opened with a wall clock/);
  });
});
