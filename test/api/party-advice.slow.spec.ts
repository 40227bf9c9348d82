// Follows the advice of each refusal about joining, erasing and leaving, until the command is accepted.
import { caughtUp } from '../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { foundCompany, paysShares, registerCompany } from '../support/scenes/company';
import { statutes } from '../support/scenes/statutes';
import { appoint, birr, found, giveRole, kg, opening, type Village } from '../support/scenes/village';
import { paysInFull, personOf } from '../support/scenes/workshop';

let server: SpawnedServer;
let village: Village;
let duesId: string;

const reason = 'It was entered twice.';
const member = (index: number) => village.members[index]!;
const pair = (duplicate: number, original: number) => ({
  duplicateId: member(duplicate).enterpriseId,
  originalId: member(original).enterpriseId,
});

/** All members are charged dues. The first two also take part in a purchase. */
beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 7);
  const { coordinator, treasurer, cashier } = village.by;
  const period = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
  const dues = { title: 'Dues 2026', ...period, dueAt: '2026-02-01T00:00:00Z', rates: [{ amount: birr(200) }] };
  const proposed = await treasurer.does('proposeDues', dues, `batchId ${proposals}`);
  await cashier.does('decide', verdict(proposed));
  duesId = proposed['batchId'];
  const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  const buyers = village.members.slice(0, 2);
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: buyers.map((buyer) => buyer.enterpriseId) });
  for (const { by, enterpriseId } of buyers)
    await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(5), termsVersion: 1 });
}, 240_000);
afterAll(() => server?.discard());

/** Does what a refusal advises. It may return another input to try. */
type Advice = () => Promise<unknown> | { readonly input: object };

/** Resolves to the codes of the refusals on the way. It fails if one comes twice, or if its advice is not known. */
async function followAdvice(mutation: string, firstInput: object, advice: Record<string, Advice>): Promise<string[]> {
  const codes: string[] = [];
  let input = firstInput;
  for (;;) {
    await caughtUp(server);
    const answer = await village.by.coordinator.say(mutation, input, proposals);
    const code = answer.userErrors[0]?.code;
    if (code === undefined) {
      if (answer['proposals'].length > 0) await village.by.treasurer.does('decide', verdict(answer));
      return codes;
    }
    const follow = advice[code];
    if (!follow || codes.includes(code)) throw new Error(`The advice leads from ${codes.join(', ')} to ${code}.`);
    codes.push(code);
    const followed = follow();
    if ('input' in followed) input = followed.input;
    else await followed;
  }
}

const withdrawDues = (index: number) =>
  village.by.coordinator.doesApproved('reverseBatch', { batchId: duesId, partyId: member(index).enterpriseId, reason });

const endMembership = (index: number) =>
  village.by.coordinator.doesApproved('endMembership', { enterpriseId: member(index).enterpriseId, reason });

async function withdrawPayment(index: number): Promise<void> {
  const query = `{ accountItems(first: 1, kinds: [PAYMENT_IN], partyId: "${member(index).enterpriseId}") { nodes { id } } }`;
  const [{ id: itemId }] = (await village.by.coordinator.ask(query)).accountItems.nodes;
  await village.by.coordinator.doesApproved('reverseItem', { itemId, reason });
}

async function payBackShare(consortiumId: string, leaverId: string): Promise<void> {
  const paidAt = '2026-01-08T08:00:00Z';
  await moveClock(server, paidAt);
  await caughtUp(server);
  const paid = { direction: 'OUT', amount: birr(20_000), paidAt, reference: 'Shares' };
  const payment = { ...paid, party: { kind: 'MEMBER', id: leaverId }, book: consortiumId };
  await village.by.treasurer.doesApproved('enterPayments', { payments: [payment] });
}

describe('Following the advice in the refusals to merge two member entries', () => {
  it('leads to a merge after the entries are swapped and the duplicate’s payment and dues are withdrawn', async () => {
    await paysInFull(village, member(2));
    const codes = await followAdvice('joinEntries', pair(0, 2), {
      ENTRY_HAS_HISTORY: () => ({ input: pair(2, 0) }),
      DUPLICATE_HAS_ITEMS: () => withdrawPayment(2).then(() => withdrawDues(2)),
    });
    expect(codes).toEqual(['ENTRY_HAS_HISTORY', 'DUPLICATE_HAS_ITEMS']);
    await caughtUp(server);
    const { enterprise } = await village.by.coordinator.ask(
      `{ enterprise(id: "${pair(2, 0).duplicateId}") { original { id } } }`,
    );
    expect(enterprise.original.id).toBe(member(0).enterpriseId);
  });

  it('leads to a merge even if the entry chosen as the original is itself a duplicate of a former member', async () => {
    await endMembership(4);
    const { coordinator } = village.by;
    const codes = await followAdvice('joinEntries', pair(3, 2), {
      ENTRY_IS_DUPLICATE: () => ({ input: pair(3, 4) }),
      ORIGINAL_IS_NO_MEMBER: () => coordinator.doesApproved('admitMember', { enterpriseId: member(4).enterpriseId }),
      DUPLICATE_HAS_ITEMS: () => withdrawDues(3),
    });
    expect(codes).toEqual(['ENTRY_IS_DUPLICATE', 'ORIGINAL_IS_NO_MEMBER', 'DUPLICATE_HAS_ITEMS']);
  });

  it('ends with one entry in use and the other’s membership ended, if both entries have a history', async () => {
    const { coordinator } = village.by;
    for (const input of [pair(0, 1), pair(1, 0)])
      expect(await coordinator.isRefused('joinEntries', input)).toBe('BOTH_HAVE_HISTORY');
    await appoint(village, member(1), { enterpriseId: member(0).enterpriseId, scopes: ['COMMIT'] });
    await endMembership(1);
    const { me } = await member(1).by.ask('{ me { enterprises { id membership } } }', {}, village.by.coordinator.token);
    expect(me.enterprises).toContainEqual({ id: member(0).enterpriseId, membership: 'MEMBER' });
  });
});

describe('Following the advice in the refusals to erase a party or to leave office', () => {
  const erasure = (id: string) => ({ id, reason: 'OBJECTION' });

  it('leads to the erasure of a supplier and of an officer', async () => {
    const { by, supplierId } = village;
    const personId = await personOf(await giveRole(server, village, 'mediator@village', { role: 'MEDIATOR' }));
    const advice = {
      SUPPLIER_ACTIVE: () => by.coordinator.does('deactivateSupplier', { supplierId }),
      HOLDS_ROLES: () => followAdvice('revokeRole', { personId, role: 'MEDIATOR' }, {}),
    };
    expect(await followAdvice('eraseEntry', erasure(supplierId), advice)).toEqual(['SUPPLIER_ACTIVE']);
    expect(await followAdvice('eraseEntry', erasure(personId), advice)).toEqual(['HOLDS_ROLES']);
  });

  it('lets the last coordinator leave', async () => {
    const other = await found(server, 'other', 0, ['coordinator', 'treasurer']);
    const leaving = { personId: await personOf(other.by.coordinator), role: 'COORDINATOR' };
    expect(await other.by.coordinator.isRefused('revokeRole', leaving)).toBe('LAST_COORDINATOR');
    await giveRole(server, other, 'successor@other', { role: 'COORDINATOR' });
    expect(await other.by.coordinator.isRefused('revokeRole', leaving)).toBeUndefined();
  });

  it('leads to the erasure of a member with debts and shares, which can then be entered anew', async () => {
    const { by, clusterId } = village;
    const founders = { ...village, members: [0, 4, 5, 6].map(member) };
    const company = { title: 'REOP', clusterId, rules: statutes({ EXIT_NOTICE_DAYS: '0' }) };
    const dated = { ...company, registrationDueAt: '2027-01-01T00:00:00Z' };
    const { consortiumId } = await by.coordinator.does('proposeConsortium', dated, 'consortiumId');
    await foundCompany(founders, consortiumId);
    const { enterpriseId, by: delegate } = member(6);
    const codes = await followAdvice('eraseEntry', erasure(enterpriseId), {
      STILL_A_MEMBER: () => endMembership(6),
      ACCOUNT_OPEN: async () => {
        await withdrawDues(6);
        await paysShares(founders, birr(20_000));
        await registerCompany(village, consortiumId);
      },
      HOLDS_SHARES: async () => {
        await delegate.does('leaveConsortium', { consortiumId, enterpriseId });
        await payBackShare(consortiumId, enterpriseId);
      },
    });
    expect(codes).toEqual(['STILL_A_MEMBER', 'ACCOUNT_OPEN', 'HOLDS_SHARES']);
    const firm = { name: 'Presser 6', kind: 'FIRM', size: 'MICRO' };
    const again = await followAdvice(
      'registerEnterprise',
      { ...firm, registrationNumber: 'ET-Presser 6' },
      {
        ALREADY_REGISTERED: () => ({ input: firm }),
      },
    );
    expect(again).toEqual(['ALREADY_REGISTERED']);
  });
});
