import * as domain from '@jointly/domain';
import { article, AssetStory, CampaignStory, PurchaseStory, RecordStory, RoundStory } from '@jointly/domain/testing';
import { delegateOf, etb, exporter, idIn, january, memberId, paper, price } from '@jointly/domain/testing';
import { coordinator, custodian, receipt, SaleStory, supplierId, treasurer, verifier } from '@jointly/domain/testing';
import { daysAfter, type Instant } from '@jointly/kernel';
import { lookAt } from '../../testing/look-at';
import { KnownRows } from '../comparisons/known-rows';

type Story = Pick<PurchaseStory, 'world' | 'members' | 'owes'>;

const first = memberId(1);
const proof = { evidence: receipt };

/** What is in the books, what members confirmed, and what has only the officers' word. */
const readParts = (story: Parameters<typeof lookAt>[0], asOf?: Instant, version?: number) =>
  lookAt(story, async ({ results, directory }) => {
    const request = {
      lines: await results.lines({}, { asOf }),
      currency: 'ETB',
      version,
      mandates: await directory.mandates(),
    };
    return Object.values((await results.backing(request, asOf))!).map(({ minor }) => minor / 100);
  });

const confirm = (story: RecordStory) =>
  story.does(domain.ConfirmRecordedAction, { enterpriseId: first }, delegateOf(first));

describe('A record that saves 150, half of it for the first member,', () => {
  it('is confirmed row by row, until a correction asks for more', async () => {
    const story = new RecordStory().records();
    expect(await readParts(story)).toEqual([0, 0, 150]);
    confirm(story);
    expect(await readParts(story)).toEqual([0, 75, 75]);
    expect(await readParts(story.corrects({ amount: etb(500) }))).toEqual([0, 0, 130]);
  });

  it('gets nothing from the confirmation of an officer’s firm', async () => {
    const story = new RecordStory().records();
    story.world.now = daysAfter(story.world.now, 1);
    confirm(story.owns(coordinator, 1));
    expect(await readParts(story)).toEqual([0, 0, 150]);
  });

  it('is in the books as far as its bills are paid', async () => {
    const story = new RecordStory().records({ settlement: 'BILLED' });
    const billedAt = story.world.now;
    story.world.now = daysAfter(billedAt, 1);
    confirm(story);
    const payment = idIn(story.pay(first, 85_00, proof), 'itemId');
    expect(await readParts(story)).toEqual([25, 50, 75]);
    expect(await readParts(story, billedAt)).toEqual([0, 0, 150]);
    story.reverse(first, payment);
    expect(await readParts(story)).toEqual([0, 75, 75]);
  });

  it('is not paid by a payer’s outlay', async () => {
    const story = new RecordStory().records({
      settlement: 'BILLED',
      paidBy: [{ enterpriseId: first, amount: etb(510) }],
    });
    expect(await readParts(story)).toEqual([0, 0, 150]);
  });

  it('is not paid by the proceeds of an invented sale', async () => {
    const story = new RecordStory().records({ settlement: 'BILLED' });
    const sale = {
      amount: etb(510),
      costs: undefined,
      priceAlone: price('0.5'),
      evidence: { ...paper, sha256: 'd'.repeat(64) },
    };
    story.records({ kind: 'SALE', settlement: 'BILLED', ...sale });
    expect(story.owes(first)).toBe(0);
    expect((await readParts(story)).slice(0, 2)).toEqual([0, 0]);
  });
});

describe('A record that saves 150, beside one with a loss,', () => {
  it.each([
    { loss: 100, confirmed: 'loss', parts: [0, 0, 50], ofVersion6: [0, -50, 100] },
    { loss: 100, confirmed: 'saving', parts: [0, 50, 0], ofVersion6: [0, 75, -25] },
    { loss: 200, confirmed: 'loss', parts: [0, -50, 0], ofVersion6: [0, -100, 50] },
    { loss: 200, confirmed: 'saving', parts: [0, 0, -50], ofVersion6: [0, 75, -125] },
    { loss: 150, confirmed: 'loss', parts: [0, 0, 0], ofVersion6: [0, -75, 75] },
  ])('has no part beyond the sum, if half of the $confirmed is confirmed and $loss are lost', async (given) => {
    const saving = {};
    const loss = { title: 'Salt', amount: etb(630 + given.loss), evidence: { ...paper, sha256: 'd'.repeat(64) } };
    const [earlier, later] = given.confirmed === 'loss' ? [saving, loss] : [loss, saving];
    const story = new RecordStory().records(earlier).records(later);
    confirm(story);
    expect(await readParts(story, undefined, 6)).toEqual(given.ofVersion6);
    expect(await readParts(story)).toEqual(given.parts);
  });
});

describe('The work for the backing', () => {
  afterEach(() => jest.restoreAllMocks());

  it('is done once for a large joint action', async () => {
    const story = new PurchaseStory({ members: 70, wants: Array<string>(70).fill('10') }).charge();
    story.pay(first, story.owes(first), proof);
    const reading = jest.spyOn(KnownRows.prototype, 'facts');
    await lookAt(story, async ({ results }) => {
      const request = { lines: await results.lines(), currency: 'ETB', mandates: [] };
      expect(await results.backing(request)).toEqual(await results.backing(request));
    });
    expect(reading).toHaveBeenCalledTimes(1);
  });

  it('has one limit for all joint actions', async () => {
    const reading = jest.spyOn(KnownRows.prototype, 'notes');
    await readParts(
      new RecordStory().records().records({ title: 'Salt', evidence: { ...paper, sha256: 'd'.repeat(64) } }),
    );
    expect(new Set(reading.mock.contexts).size).toBe(1);
  });
});

function billRound() {
  const story = new RoundStory().agreed([article('FLOUR', '8', { priceAlone: price('10') })]);
  return story.opened().closedWith({ FLOUR: 50 }).ordered().received().billed();
}

function billUse(isInvoicedMonthly: boolean) {
  const story = new AssetStory({ tariff: { member: price('100') }, rules: { isInvoicedMonthly } });
  const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('250'), evidence: paper, source: 'Adama hire' } as const;
  const declared = story.does(domain.DeclareHireBaseline, { ...hire, quotedAt: january(1, '08:00') });
  story.does(domain.VerifyHireBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);
  story.uses(1, january(7, '07:00'), january(7, '08:00'));
  return story.wait(24 * 35);
}

function endFair() {
  const story = new CampaignStory({ members: 2 });
  story.approves(story.proposes({ name: 'Stands', amount: etb(1500), alone: etb(1400) }));
  story.does(domain.OpenFunding, { target: etb(1500), closesAt: daysAfter(story.world.now, 10) });
  for (const enterpriseId of story.members)
    story.does(domain.Pledge, { enterpriseId, amount: etb(750) }, delegateOf(enterpriseId));
  story.does(domain.CloseFunding, {});
  story.spends(1000);
  story.ends();
  return story;
}

function addEvidence(story: Story, party: domain.Party, itemId: string): void {
  const evidenceId = idIn(
    story.world.ask(domain.AddPaymentEvidence, { party, itemId, ...proof }, treasurer),
    'evidenceId',
  );
  story.world.ask(domain.ConfirmPaymentEvidence, { party, itemId, evidenceId }, coordinator);
}

const listDebtors = (story: Story) => story.members.filter((id) => story.owes(id) > 0);

describe.each([
  ['a record', () => new RecordStory().records({ settlement: 'BILLED' })],
  ['a purchase', () => new PurchaseStory().charge()],
  ['a round', billRound],
  ['a use', () => billUse(false)],
  ['a use on a monthly invoice', () => billUse(true)],
  ['a fair', endFair],
])('The saving of %s', (_kind, bill) => {
  it('is in the books only once members have paid', async () => {
    const story = bill();
    const [inBooks, confirmed, saved] = await readParts(story);
    expect([inBooks, confirmed]).toEqual([0, 0]);
    expect(saved).not.toBe(0);
    for (const member of listDebtors(story)) story.pay(member, story.owes(member), proof);
    expect(await readParts(story)).toEqual([saved, 0, 0]);
  });

  it.each(['CASH', 'BANK'] as const)(
    'has only the officers’ word until payments by %s get evidence',
    async (through) => {
      const story = bill();
      const unpaid = await readParts(story);
      const payments = listDebtors(story).map(
        (id) => [id, idIn(story.pay(id, story.owes(id), { through }), 'itemId')] as const,
      );
      expect(await readParts(story)).toEqual(unpaid);
      expect(await readParts(story, undefined, 6)).toEqual(unpaid.toReversed());
      for (const [id, itemId] of payments) addEvidence(story, { kind: 'MEMBER', id }, itemId);
      expect(await readParts(story)).toEqual(unpaid.toReversed());
    },
  );
});

describe('A record whose members have paid with receipts', () => {
  function billAndPay(details: Parameters<RecordStory['records']>[0] = {}) {
    const story = new RecordStory().records({ settlement: 'BILLED', supplierId, ...details });
    for (const member of listDebtors(story)) story.pay(member, story.owes(member), proof);
    return story;
  }

  it('is not in the books as far as the supplier was paid without one', async () => {
    const story = billAndPay();
    const half = -story.owes(supplierId) / 2;
    story.pay(supplierId, half, { direction: 'OUT', ...proof });
    expect(await readParts(story)).toEqual([150, 0, 0]);
    const itemId = idIn(story.pay(supplierId, half, { direction: 'OUT', through: 'CASH' }), 'itemId');
    expect(await readParts(story)).toEqual([75, 0, 75]);
    addEvidence(story, { kind: 'SUPPLIER', id: supplierId }, itemId);
    expect(await readParts(story)).toEqual([150, 0, 0]);
  });

  it('is not in the books if the supplier’s bill is set off against an invented sale', async () => {
    const story = billAndPay();
    const sale = { amount: etb(510), costs: undefined, priceAlone: price('0.85'), reference: 'S-1' };
    story.records({
      kind: 'SALE',
      settlement: 'BILLED',
      supplierId,
      ...sale,
      evidence: { ...paper, sha256: 'd'.repeat(64) },
    });
    expect(story.owes(supplierId)).toBe(0);
    expect((await readParts(story))[0]).toBe(0);
  });

  it('is in the books only in part if an outlay is repaid without one', async () => {
    const story = billAndPay({ paidBy: [{ enterpriseId: first, amount: etb(510) }] });
    expect(await readParts(story)).toEqual([75, 0, 75]);
    story.pay(first, -story.owes(first), { direction: 'OUT', through: 'CASH' });
    expect(await readParts(story)).toEqual([37.5, 0, 112.5]);
  });
});

it('A use that a later monthly invoice raises is in the books only as far as both invoices are paid', async () => {
  const story = billUse(true);
  story.pay(first, 100_00, proof);
  const corrects = [...story.asset.bookings.keys()][0]!;
  const times = { startsAt: january(7, '07:00'), endsAt: january(7, '09:00') };
  story.does(domain.RecordPastUse, { enterpriseId: first, ...times, corrects }, custodian);
  const [inBooks, , officersWord] = await readParts(story.wait(24 * 35));
  expect(inBooks).not.toBe(0);
  expect(inBooks).toBe(officersWord);
});

it.each([
  ['is in the books if the buyer paid with evidence', proof, [1000, 0, 0]],
  ['has only the officers’ word if the buyer paid without evidence', {}, [0, 0, 1000]],
])('A sale’s gain %s', async (_title, evidence, parts) => {
  const story = new SaleStory().contracts(600, 400);
  story.judges(story.sends(story.delivers(1, 600), story.delivers(2, 400)), 1000);
  story.ends();
  story.pay(exporter, 2600_00, { direction: 'IN', ...evidence });
  story.shares();
  expect(await readParts(story)).toEqual(parts);
});
