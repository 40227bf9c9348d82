import { range } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, importedFlour, recordRows } from '../../support/scenes/flour';
import { birr, found } from '../../support/scenes/village';
import { phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

test('Each member is told its own part in a record and each change of it, and an import is one message', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, { ...receivers.settings, JOINTLY_WORK_PER_PERSON: '100000' });
  afterTest(() => server.discard().then(() => receivers.stop()));
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { by, members } = village;
  for (const [index, { personId }] of members.entries())
    await isReachedBy(village, personId, { phone: phoneOf(index) });
  async function decide(mutation: string, input: object): Promise<string> {
    const entered = await by.coordinator.does(mutation, input, `recordedAction { id } ${proposals}`);
    await by.treasurer.does('decide', verdict(entered));
    return entered['recordedAction'].id;
  }

  let day = 10;
  /** Acts at night, and checks that in the morning exactly these members, by their numbers, get one message each. */
  async function expectTold(act: () => Promise<unknown>, wordsByMember: Record<number, string>) {
    await moveClock(server, `2026-01-${day}T20:00:00.000Z`);
    const skipped = receivers.posts.length;
    await act();
    await caughtUp(server);
    await moveClock(server, `2026-01-${++day}T05:00:00.000Z`);
    const expected = Object.entries(wordsByMember).map(([index, words]) => [phoneOf(Number(index)), words] as const);
    for (const [phone, words] of expected) await receivers.told(phone, words, skipped);
    const told = receivers.posts.slice(skipped).filter(({ type }) => type === 'tasks.waiting');
    expect(told.map(({ to }) => to).sort()).toEqual(expected.map(([phone]) => phone));
  }

  let recordId = '';
  const rows = recordRows(village, 300, 100, 200);
  await step('a new record', async () => {
    const record = async () => (recordId = await decide('recordJointAction', flour(village)));
    await expectTold(record, { 0: '255.00', 1: '170.00', 2: '85.00' });
    expect(receivers.posts.findLast(({ to }) => to === phoneOf(0))?.text).not.toMatch(/170\.00|85\.00|510\.00/);
  });

  await step('a correction of two rows', () =>
    expectTold(() => decide('recordJointAction', flour(village, { corrects: recordId, rows })), {
      1: '85.00',
      2: 'corrected',
    }),
  );

  await step('an objection that officers don’t follow', async () => {
    const { by: delegate, enterpriseId } = members[0]!;
    await delegate.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'We took less.' });
    const upheld = flour(village, { corrects: recordId, rows, upholds: [enterpriseId] });
    await expectTold(() => decide('recordJointAction', upheld), { 0: 'upheld' });
  });

  await step('a withdrawal', async () => {
    const withdraw = () => decide('withdrawRecordedAction', { recordId, reason: 'Entered twice.' });
    await expectTold(withdraw, { 0: 'withdrawn', 1: 'withdrawn', 2: 'withdrawn' });
  });

  await step('a split, whose corrections reach only those who confirmed', async () => {
    await by.coordinator.doesApproved('changeRules', { membersMayStart: true });
    const shares = members.map(({ enterpriseId }) => ({ enterpriseId }));
    const send = (changes: object) =>
      members[0]!.by.does(
        'splitExpense',
        { ...shares[0], title: 'Boxes', rows: shares, ...changes },
        `recordId ${proposals}`,
      );
    const entered = await send({ paid: birr(120) });
    await expectTold(() => by.treasurer.does('decide', verdict(entered)), { 1: '40.00', 2: 'Boxes' });
    await members[1]!.by.does('confirmRecordedAction', { ...shares[1], recordId: entered['recordId'] });
    const corrected = await send({ paid: birr(150), corrects: entered['recordId'] });
    await expectTold(() => by.treasurer.does('decide', verdict(corrected)), { 1: '50.00' });
    const moved = await send({ paid: birr(150), payTo: 'Account 2', corrects: entered['recordId'] });
    await expectTold(() => by.treasurer.does('decide', verdict(moved)), { 1: 'where to pay' });
    await members[1]!.by.does('confirmRecordedAction', { ...shares[1], recordId: entered['recordId'] });
    const mark = (total: number) =>
      members[0]!.by.does('markRepaid', {
        ...shares[0],
        recordId: entered['recordId'],
        repayments: shares.slice(1).map(({ enterpriseId: debtorId }) => ({ debtorId, total: birr(total) })),
      });
    await mark(30);
    // The silent member owes nothing either way.
    for (const total of [29, 0]) await expectTold(() => mark(total), { 1: 'was lowered' });
    const proposalId = (await send({ paid: birr(9) }))['proposals'][0].id;
    const decisions = [{ proposalId, verdict: 'AGAINST', reason: 'No receipt.' }];
    await expectTold(() => by.treasurer.does('decide', { decisions }), { 0: 'rejected' });
  });

  await step('a record whose payer is repaid asks its debtors to confirm', async () => {
    const paidBy = [{ enterpriseId: members[0]!.enterpriseId, amount: birr(510) }];
    const record = () => decide('recordJointAction', flour(village, { title: 'Salt', paidBy }));
    await expectTold(record, { 0: '255.00', 1: 'only if you confirm', 2: 'only if you confirm' });
  });

  await step('an import', async () => {
    async function importList() {
      for (const number of range(12)) await decide('recordJointAction', importedFlour(village, number));
    }
    await expectTold(importList, { 0: '12 past actions', 1: '12 past actions', 2: '12 past actions' });
  });

  await step('an officer hears once a day of a firm’s splits', async () => {
    const { me } = await by.coordinator.ask('{ me { person { id } } }');
    await isReachedBy(village, me.person.id, { phone: phoneOf(3) });
    const shares = members.map(({ enterpriseId }) => ({ enterpriseId }));
    async function splitAt(hour: number, member: number, title: string) {
      await moveClock(server, `2026-01-${day}T${String(hour).padStart(2, '0')}:00:00.000Z`);
      await members[member]!.by.does('splitExpense', { ...shares[member], title, paid: birr(30), rows: shares });
      await caughtUp(server);
    }
    await splitAt(6, 0, 'Tape');
    await receivers.told(phoneOf(3), 'Presser 0 wants to split');
    await splitAt(9, 0, 'Glue');
    await expectTold(() => splitAt(21, 1, 'Rope'), { 3: 'Presser 1 wants to split' });
    expect(receivers.posts.filter(({ text }) => text.includes('Presser 0 wants'))).toHaveLength(1);
    expect(receivers.posts.filter(({ text }) => /Tape|Glue|Rope/.test(text))).toEqual([]);
  });
});
