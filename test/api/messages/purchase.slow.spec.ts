import { eventually, moveClock, proposals, verdict, type Payload } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg, opening } from '../../support/scenes/village';
import { enterMembers, inviteAll, phoneOf } from './crowd';
import { Phone } from './phone';
import { Receivers } from './receivers';

const all = Array.from({ length: 15 }, (_, n) => phoneOf(n));
/** 10 answer from their messages, 3 at a meeting on one signed list, and 2 by a call of which the coordinator keeps a note. */
const online = all.slice(0, 10);
const atMeeting = all.slice(10, 13);
const byCall = all.slice(13);
const note = { uri: 'file:calls.pdf', sha256: 'd'.repeat(64) };

test('A purchase sends each of 15 members the messages that concern it, from the invitation to the last payment', async () => {
  let purchaseId: string;
  /** The number of posts that were checked already. */
  let checked = 0;
  const phones = new Map<string, Phone>();
  const enterprises = new Map<string, string>();
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, { ...receivers.settings, JOINTLY_WORK_PER_PERSON: '100000' });
  const village = await found(server, 'village', 0);
  await enterMembers(village, all.length);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });

  /** Lets the time come, and checks that since the last time exactly these people were told exactly this. */
  const areTold = async (who: readonly string[], what: string, at: string): Promise<void> => {
    await moveClock(server, at);
    await Promise.all(who.map((phone) => receivers.told(phone, what, checked)));
    const reminders = receivers.posts.slice(checked).filter(({ type }) => type === 'tasks.waiting');
    checked = receivers.posts.length;
    expect(reminders.map(({ to }) => to).sort()).toEqual(who);
  };

  /** The coordinator enters answers from paper. What binds members needs a second person. */
  const enter = async (mutation: string, answer: object): Promise<void> => {
    const { coordinator, treasurer } = village.by;
    const entered: Payload['proposals'][] = [];
    for (const [who, paper] of [[atMeeting, evidence] as const, [byCall, note] as const])
      for (const phone of who) {
        const its = { purchaseId, enterpriseId: enterprises.get(phone), termsVersion: 1, quantity: kg(40) };
        const selected = mutation === 'makeCommitment' ? proposals : '';
        const { proposals: one = [] } = await coordinator.does(
          mutation,
          { ...its, ...answer, evidence: paper },
          selected,
        );
        entered.push(...one);
      }
    if (entered.length > 0) await treasurer.does('decide', verdict({ proposals: entered }));
  };

  await step('invites all members by message, and they enter their demands', async () => {
    ({ purchaseId } = await inviteAll(village, {}));
    await areTold(all, 'Please answer by 20 January', '2026-01-06T05:00:00.000Z');
    for (const { to, parts } of receivers.posts.slice()) {
      const link = new URL(parts['link']!);
      enterprises.set(to, link.searchParams.get('for')!);
      phones.set(to, new Phone(server, receivers, to, link));
    }
    for (const phone of online) await phones.get(phone)!.takes('40');
  });

  await step('reminds those who have not answered on the day before the deadline', async () => {
    await areTold([...atMeeting, ...byCall], 'Please answer by', '2026-01-19T05:00:00.000Z');
    await enter('registerDemand', {});
    await village.by.coordinator.does('closeDemand', { purchaseId });
  });

  await step('tells all that there is a price, to which they commit', async () => {
    const { coordinator, verifier, approver } = village.by;
    const quoted = { basis: 'STANDALONE', source: 'Merkato list', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const schedule = [{ from: '0', unitPrice: birr('12') }];
    const declared = await coordinator.does('declareBaseline', { purchaseId, ...quoted, schedule }, proposals);
    await verifier.does('decide', verdict(declared));
    const tiers = [{ from: '1', unitPrice: birr('10') }];
    const offer = { purchaseId, supplierId: village.supplierId, tiers, charges: [], evidence };
    const { offerId } = await coordinator.does(
      'recordOffer',
      { ...offer, expiresAt: '2026-03-01T00:00:00Z' },
      'offerId',
    );
    const award = await coordinator.does('awardDirectly', { offerId, reason: 'The only offer.' }, proposals);
    await approver.does('decide', verdict(award));
    await areTold(all, 'Order by', '2026-01-20T05:00:00.000Z');
    for (const phone of online) await phones.get(phone)!.takes('40');
    await enter('makeCommitment', { maximumLandedUnitPrice: birr('11') });
  });

  await step('tells all once that the deadline has moved', async () => {
    await village.by.coordinator.does('movePurchaseDates', { purchaseId, commitmentsCloseAt: '2026-02-11T00:00:00Z' });
    await areTold(all, 'Your answer still counts', '2026-01-21T05:00:00.000Z');
  });

  await step('tells all that it goes ahead, and then what they owe', async () => {
    const { coordinator, inspector, treasurer } = village.by;
    await moveClock(server, '2026-02-11T05:00:00.000Z');
    await coordinator.does('confirmPurchase', { purchaseId });
    await areTold(all, 'We have ordered', '2026-02-11T05:10:00.000Z');
    const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
    await inspector.does('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
    await areTold(all, 'arrived on 11 February', '2026-02-11T07:00:00.000Z');
    const lines = [{ kind: 'GOODS', amount: birr('6000') }];
    await treasurer.does('recordInvoice', { purchaseId, supplierId: village.supplierId, number: '1', lines, evidence });
    await areTold(all, 'Your invoice', '2026-02-12T05:00:00.000Z');
  });

  await step('is closed when all have paid, and each is thanked once', async () => {
    const { treasurer, cashier, coordinator } = village.by;
    const paid = { direction: 'IN', amount: birr('400'), reference: 'Seed', paidAt: '2026-02-12T00:00:00Z' };
    const payments = [...enterprises.values()].map((id) => ({ party: { kind: 'MEMBER', id }, ...paid }));
    const supplier = { party: { kind: 'SUPPLIER', id: village.supplierId }, direction: 'OUT', amount: birr('6000') };
    const together = [...payments, { ...paid, ...supplier }];
    await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments: together }, proposals)));
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { phase } }';
    const phase = async () => (await coordinator.ask(query, { id: purchaseId }, cashier.token)).bulkPurchase.phase;
    expect(await eventually(phase, (found) => found === 'CLOSED')).toBe('CLOSED');
    await areTold(all, 'we received your payment', '2026-02-12T07:00:00.000Z');
    // Once a member is told about another purchase, the others would have been told something too.
    const terms = { demandClosesAt: '2026-03-10T00:00:00Z', commitmentsCloseAt: '2026-03-20T00:00:00Z' };
    const another = await coordinator.does('openBulkPurchase', opening(village, terms), 'purchaseId');
    const last = all.at(-1)!;
    const enterpriseIds = [enterprises.get(last)];
    await coordinator.does('inviteEnterprises', { purchaseId: another['purchaseId'], enterpriseIds });
    await areTold([last], 'Please answer by 10 March', '2026-02-13T05:00:00.000Z');
  });
});
