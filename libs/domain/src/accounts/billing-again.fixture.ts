// Every way in which a member's bill is changed by mistake and then put right.
import { daysAfter } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';
import { CloseFunding, CorrectFundingTarget, OpenFunding, Pledge } from '../funding';
import { VoidInvoice } from '../kinds/bulk-purchase';
import { CheeseStory } from '../kinds/bulk-purchase/hand-out/cheese.fixture';
import { CompleteRun, CorrectRunCost, CorrectUse, JoinRun, ScheduleRun } from '../kinds/shared-asset';
import {
  article,
  AssetStory,
  CampaignStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  monday,
  morning,
  paper,
  PurchaseStory,
  RoundStory,
  treasurer,
  type Story,
} from '../testing';
import { member } from './trust.fixture';

/** Bills the first member, and returns the story with a function that makes the mistake and mends it. */
type Mistake = () => { readonly story: Story; readonly errAndMend: () => void; readonly daysToPay?: number };

export const goods = (minor = 54_000_00) => [{ kind: 'GOODS' as const, minor }];

export const voids = (story: PurchaseStory, invoiceId: string) =>
  story.does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);

function prepaidPurchase(): PurchaseStory {
  const story = new PurchaseStory({ terms: { prepayment: { share: '0.5', dueAt: daysAfter(morning, 65) } } }).commit();
  for (const id of story.members) story.pay(id, story.owes(id));
  return story;
}

type InvoiceMistake = (story: PurchaseStory, invoiceId: string) => unknown;

const invoiceMistakes: Record<string, InvoiceMistake> = {
  'is voided and entered again': (story, id) => [voids(story, id), story.invoice(goods(), 'A')],
  'gets another number': (story, id) => [voids(story, id), story.invoice(goods(), 'B')],
  'is voided after the right one': (story, id) => [story.invoice(goods(), 'B'), voids(story, id)],
  'is credited and issued again': (story, credits) => [
    story.invoice(goods(), 'N', { credits }),
    story.invoice(goods(), 'B'),
  ],
  'is credited after the right one': (story, credits) => [
    story.invoice(goods(), 'B'),
    story.invoice(goods(), 'N', { credits }),
  ],
  'is too high in between': (story, id) => [
    voids(story, id),
    voids(story, story.invoice(goods(60_000_00), 'B')),
    story.invoice(goods(), 'C'),
  ],
  'is too low in between': (story, id) => [
    voids(story, id),
    voids(story, story.invoice(goods(42_000_00), 'B')),
    story.invoice(goods(), 'C'),
  ],
};

const inPurchase =
  (mistake: InvoiceMistake, begin = () => new PurchaseStory()): Mistake =>
  () => {
    const story = begin().order().deliver('600');
    const invoiceId = story.invoice(goods(), 'A');
    return { story, errAndMend: () => mistake(story, invoiceId) };
  };

const inRound =
  (...quantities: number[]): Mistake =>
  () => {
    const story = new RoundStory().agreed([article('SALT', '10')]).opened();
    story.closedWith({ SALT: 10 }, { SALT: 10 }).ordered().received().handedOut(memberId(2), { SALT: 5 }).billed();
    return { story, errAndMend: () => quantities.forEach((SALT) => story.handedOut(member, { SALT }).billed()) };
  };

const inHandOut =
  (...quantities: number[]): Mistake =>
  () => {
    const story = new CheeseStory({ wants: ['10', '10'] });
    story.bill();
    const handOut = (taken: number) => story.handsOut({ [member]: `${taken}`, [memberId(2)]: `${20 - taken}` });
    return { story, errAndMend: () => quantities.forEach(handOut) };
  };

/** A use can be corrected only for some weeks, so its bill is due soon. */
const inUse =
  (...ends: string[]): Mistake =>
  () => {
    const story = new AssetStory({ association: { paymentDueDays: 3, graceDays: 3 } });
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.handsOver(bookingId, monday('10:00')).takesBack(bookingId, monday('14:00'));
    const correct = (end: string) => {
      const use = { ...story.naming(bookingId), start: monday('10:00'), end: monday(end), evidence: paper };
      const word = { wordId: idIn(story.does(CorrectUse, use), 'wordId'), enterpriseId: member };
      for (const confirm of allCommands.filter(({ type }) => type === 'ConfirmSharedAssetWord'))
        story.does(confirm, word as never, treasurer);
    };
    return { story, errAndMend: () => ends.forEach(correct), daysToPay: 3 };
  };

const inRun =
  (...costs: number[]): Mistake =>
  () => {
    const story = new AssetStory({ association: { paymentDueDays: 3, graceDays: 3 } });
    const quantity = { value: '100', unit: 'kg' };
    const times = { start: monday('14:00'), end: monday('18:00'), joiningEndsAt: monday('12:00') };
    const run = { title: 'Pressing', ...times, capacity: quantity, minimum: quantity, estimatedCost: etb(1000) };
    const runId = idIn(story.does(ScheduleRun, { ...run, sharing: 'EQUAL' }), 'runId');
    story.does(JoinRun, { runId, enterpriseId: member, quantity }, delegateOf(member));
    story.at(times.end).does(CompleteRun, { runId, cost: etb(900) });
    const correct = (birr: number) => story.does(CorrectRunCost, { runId, cost: etb(birr) });
    return { story, errAndMend: () => costs.forEach(correct), daysToPay: 3 };
  };

const inFunding: Mistake = () => {
  const story = new AssetStory();
  story.does(OpenFunding, { target: etb(600), closesAt: daysAfter(story.world.now, 10) });
  story.does(Pledge, { enterpriseId: member, amount: etb(900) }, delegateOf(member));
  story.does(CloseFunding, {});
  return { story, errAndMend: () => story.does(CorrectFundingTarget, { target: etb(800) }) };
};

/** Corrections that leave the bill higher than it was. */
export const increases: [string, Mistake][] = [
  ['an invoice', inPurchase((story, id) => [voids(story, id), story.invoice(goods(60_000_00), 'B')])],
  [
    'an invoice that is voided last',
    inPurchase((story, id) => [story.invoice(goods(60_000_00), 'B'), voids(story, id)]),
  ],
  ['a round’s bill', inRound(12, 14)],
  ['a hand-out', inHandOut(14)],
  ['a use', inUse('15:00')],
  ['a run’s cost', inRun(1000)],
  ['a contribution', inFunding],
];

const inCampaign: Mistake = () => {
  const story = new CampaignStory().budgets(900).raises(900, 300);
  const cost = story.spends(600);
  story.ends();
  const errAndMend = () => {
    for (const { refusal } of [story.voids(cost), story.ends('Wrong.'), story.spends(600), story.ends('Right.')])
      if (refusal) throw new Error(refusal.message);
  };
  return { story, errAndMend };
};

export const mistakes: [string, Mistake][] = [
  ...Object.entries(invoiceMistakes).flatMap(([name, mistake]): [string, Mistake][] => [
    [`an invoice ${name}`, inPurchase(mistake)],
    [`a prepaid invoice ${name}`, inPurchase(mistake, prepaidPurchase)],
  ]),
  ['a round’s bill goes down and up', inRound(6, 10)],
  ['a round’s bill goes to zero and up', inRound(0, 4, 10)],
  ['a round’s bill goes up and down', inRound(12, 14, 10)],
  ['a round’s bill goes down, too far up and back', inRound(6, 14, 10)],
  ['a hand-out goes down and up', inHandOut(6, 10)],
  ['a hand-out goes up and down', inHandOut(14, 10)],
  ['a use is shortened and corrected back', inUse('12:00', '14:00')],
  ['a use is lengthened and corrected back', inUse('15:00', '14:00')],
  ['a run’s cost goes down and up', inRun(600, 900)],
  ['a run’s cost goes up and down', inRun(1000, 900)],
  ['a campaign is ended again', inCampaign],
];
