import { countBy, range, sumBy } from 'es-toolkit';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { afterTest, step } from '../../../support/harness/story';
import { flour, recordRows } from '../../../support/scenes/flour';
import { birr } from '../../../support/scenes/village';
import { buySeed, playRound, sellCocoa, usePress } from './joint-actions';
import { day, Officers, paper } from './officers';

interface Line {
  readonly kind: string;
  readonly purpose: string | null;
  readonly marks: readonly string[];
  readonly routine: string | null;
}

/** The rent for May is paid early, and that for September late. */
const rentDay = (month: number): string => ({ 5: day(4, 28), 9: day(10, 2) })[month] ?? day(month, 3);

/** Members pay all that they owe. Each payment cites the month's statement, or in every third month is a row of a list. */
async function collect(officers: Officers, month: number): Promise<void> {
  for (const place of [0, 1, 2, 3]) {
    const party = officers.party(place);
    const owed = sumBy(await officers.openItems(party.id), ({ open }) => open);
    const statement = paper(`Statement ${month}`);
    const evidence = month % 3 === 0 ? { ...statement, uri: `evidence-list:${statement.sha256}` } : statement;
    // Both officers once pay too much, and get it back.
    const tooMuch = month === 4 + place && place < 2 ? 200 : 0;
    await officers.pay(party, owed + tooMuch, day(month, 15), { evidence });
    if (tooMuch) await officers.pay(party, -tooMuch, day(month, 20), { evidence, reference: 'Refund' });
  }
}

async function keepBooks(officers: Officers, month: number, invoiced: number): Promise<void> {
  const statement = `Statement ${month}`;
  await collect(officers, month);
  const toMill = { reference: `MILL-${month}`, evidence: paper(statement) };
  await officers.pay({ kind: 'SUPPLIER', id: officers.village.supplierId }, -invoiced, day(month, 18), toMill);
  await officers.spend('RENT', 300, rentDay(month), 'Rent of the store', 'Lease');
  await officers.spend('BANK_FEES', 4, day(month, 18), 'Transfer fee', statement);
  await officers.spend('BANK_FEES', 15, day(month, 28), 'Account fee', statement);
}

async function correctMistake(officers: Officers): Promise<void> {
  const ink = { account: 'expense:office', paidAt: day(6, 10), reason: 'Ink', evidence: paper('Ink') };
  const { itemId } = await officers.do('enterIncomeOrExpense', { ...ink, amount: birr(540) }, undefined, 'itemId');
  await officers.do('enterIncomeOrExpense', { ...ink, amount: birr(450), replaces: itemId });
}

async function playYear(officers: Officers): Promise<void> {
  const period = { periodStartsAt: day(1, 1), periodEndsAt: day(13, 1), dueAt: day(2, 15) };
  await officers.do('proposeDues', { title: 'Dues 2026', ...period, rates: [{ amount: birr(1_200) }] });
  await usePress(officers);
  const seedSupplier = { kind: 'SUPPLIER', id: await buySeed(officers) };
  for (const month of range(1, 13)) {
    const invoiced = await playRound(officers, month);
    // The books of a month are kept once its statement has come.
    await officers.goTo(month + 1, 4);
    await keepBooks(officers, month, invoiced);
    const instalment = { reference: 'GG-4471', evidence: paper('GG-4471') };
    if (month <= 3) await officers.pay(seedSupplier, -16_000, day(month, 25), instalment);
    if (month === 6) await correctMistake(officers);
    if (month === 8) await officers.spend('TRAVEL', 120, day(7, 20), 'Bus to the mill', 'Tickets');
    if (month !== 10) continue;
    const [dues] = await officers.openItems(officers.party(4).id);
    await officers.do('writeOff', { itemId: dues!.id, reason: 'The firm has closed.' });
  }
  await officers.do('closeYear', { yearEndsAt: '2026-12-31T21:00:00Z', cashCounted: birr(0) });
}

async function readReview(officers: Officers, after: string | null = null): Promise<Line[]> {
  const query = `query ($after: String) { auditAccess { review: fullReview(first: 100, after: $after) {
    pageInfo { hasNextPage endCursor } nodes { kind purpose marks routine } } } }`;
  const { nodes, pageInfo } = (await officers.village.by.treasurer.ask(query, { after })).auditAccess.review;
  return pageInfo.hasNextPage ? [...nodes, ...(await readReview(officers, pageInfo.endCursor))] : nodes;
}

test('A year of honest bookkeeping by two officers who are members raises no audit mark and no finding', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const officers = await Officers.on(server, 6);
  const findings = async () =>
    (
      await officers.village.by.treasurer.ask('{ findings { groups { findings { rule variant count } } } }')
    ).findings.groups.flatMap((group: { findings: object[] }) => group.findings);
  const marked = async () => (await readReview(officers)).filter(({ marks }) => marks.length > 0);
  await playYear(officers);

  await step('has no mark and no finding', async () => {
    expect([await marked(), await findings()]).toEqual([[], []]);
  });

  await step('names its routine', async () => {
    const routines = countBy(await readReview(officers), ({ routine }) => `${routine}`);
    expect(routines).toMatchObject({ OWN_PAYMENT: 26, SAME_CONTRACT: 11, SAME_STATEMENT: 24 });
  });

  await step('is marked once an officer pays in cash, or the rent is paid twice', async () => {
    await officers.pay(officers.party(0), 70, day(13, 2), { through: 'CASH' });
    for (const date of [2, 3]) await officers.spend('RENT', 300, day(13, date), 'Rent of the store', 'Lease');
    expect((await marked()).map(({ marks }) => marks)).toEqual([['PAPER_REUSED'], ['INTERESTED_OFFICER']]);
    expect(await findings()).toEqual([{ rule: 'WITHOUT_THIRD_OFFICER', variant: 'DELEGATE', count: 1 }]);
  });

  await step('gets at most five marks with that cash, three sales with a van and a recorded purchase', async () => {
    await officers.pay(officers.party(0), -70, day(13, 4), { evidence: paper('Refund') });
    for (const month of [14, 15, 16]) {
      await officers.goTo(month, 4);
      await sellCocoa(officers, month);
    }
    const { village } = officers;
    const rows = recordRows(village, 100, 100, 100, 100, 100, 100);
    const record = flour(village, { settlement: 'BILLED', rows, happenedAt: day(16, 2), comparedAt: day(14, 1) });
    await officers.do('recordJointAction', record, village.by.coordinator);
    const honestLines = (await marked()).filter(({ purpose }) => purpose !== 'Rent of the store');
    const marks = honestLines.flatMap((line) => line.marks);
    expect(marks).not.toContain('NO_PAPER');
    expect(marks.length).toBeLessThanOrEqual(5);
  });
});
