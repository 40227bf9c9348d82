import { AbsorbExcessCost, RecordInvoice, VoidInvoice } from '../../kinds/bulk-purchase';
import { BillRound, RecordRoundReceipt } from '../../kinds/order-round';
import { CancelRun, CompleteRun, JoinRun, ScheduleRun } from '../../kinds/shared-asset';
import * as cast from '../../testing';
import { coordinator, delegateOf, etb, kg, memberId, monday, price, treasurer } from '../../testing';
import { appoint, decides } from './officers.fixture';

const first = memberId(1);
const second = memberId(2);
const typesOf = ({ events }: cast.Answer) => events.map(({ type }) => type);

/** The treasurer acts for the first member, which buys milk. The second buys flour. */
function receivedRound(): cast.RoundStory {
  const story = new cast.RoundStory().agreed([cast.article('MILK', '10'), cast.article('FLOUR', '10')]).opened();
  story.closedWith({ MILK: 4 }, { FLOUR: 4 }).ordered().received();
  appoint(story, treasurer, first);
  return story;
}

describe('A supplier’s invoice below the agreed price', () => {
  const invoiceOf = (amount: number) => {
    const story = new cast.PurchaseStory({ wants: ['500'], terms: { minimumMembers: 1 } }).order().deliver('500');
    appoint(story, treasurer, first);
    const { landedCost = etb(0) } = story.purchase.confirmation ?? {};
    const lines = [{ kind: 'GOODS' as const, amount: { ...landedCost, minor: landedCost.minor * amount } }];
    return story.does(
      RecordInvoice,
      { supplierId: cast.supplierId, number: 'A-1', lines, evidence: cast.paper },
      treasurer,
    );
  };

  it('needs a second person’s approval in a purchase in which the treasurer’s firm buys, unlike one at the agreed price', () => {
    expect(typesOf(invoiceOf(1 / 8))).toEqual(['ChangeProposed']);
    expect(typesOf(invoiceOf(1))).toEqual(['InvoiceRecorded']);
  });

  const cheap = (article: string) => ({ lines: [{ article, unitPrice: price('1') }], total: etb(44) });

  it('needs a second person’s approval in an order round only if the treasurer’s firm takes the cheaper article', () => {
    expect(typesOf(receivedRound().invoice(cheap('MILK')))).toEqual(['ChangeProposed']);
    expect(typesOf(receivedRound().invoice(cheap('FLOUR')))).toEqual(['RoundInvoiceRecorded']);
  });

  it('needs a second person’s approval in an order round if it has a discount for all members', () => {
    const freeLines = [{ name: 'Discount', amount: etb(-60), taxRate: '0', borneBy: 'MEMBERS' as const }];
    expect(typesOf(receivedRound().invoice({ freeLines, total: etb(20) }))).toEqual(['ChangeProposed']);
  });

  it('does not prevent the officer who approved it from correcting the round’s goods receipt afterwards', () => {
    const story = receivedRound();
    expect(decides(story, story.invoice(cheap('MILK')), coordinator)).toBeUndefined();
    expect(story.tries(RecordRoundReceipt, { lines: [{ article: 'MILK', quantity: '5' }] }).refusal).toBeUndefined();
  });
});

describe('A credit note that the treasurer enters for a purchase of her firm', () => {
  /** Freight raises the price above 95 a kilogram, even after the credit note. The coordinator acts for the second member. */
  function approveCredit(maxima: string[]) {
    const story = new cast.PurchaseStory().order(undefined, maxima).deliver('600');
    story.invoice([{ kind: 'GOODS', minor: story.purchase.confirmation!.landedCost.minor }]);
    const credits = story.purchase.invoices.keySeq().first()!;
    story.invoice([{ kind: 'FREIGHT', minor: 9_000_00 }], 'F-1');
    story.tries(AbsorbExcessCost, { asLoss: true }, cast.secondTreasurer);
    appoint(story, treasurer, first);
    appoint(story, coordinator, second);
    const lines = [{ kind: 'GOODS' as const, amount: etb(1_200) }];
    const note = { supplierId: cast.supplierId, number: 'C-1', lines, credits, evidence: cast.paper };
    return decides(story, story.does(RecordInvoice, note, treasurer), coordinator);
  }

  it('can be approved by an officer whose firm gains like the others', () => {
    expect(approveCredit(['110', '110', '110'])).toBeUndefined();
  });

  it('needs somebody else if only that firm gains, since the others pay their maximum', () => {
    expect(approveCredit(['90', '110', '90'])).toBe('FAVOURS_OWN_FIRM');
  });
});

describe('A shared run of a machine that the coordinator’s firm has joined', () => {
  function joinedRun() {
    const story = new cast.AssetStory();
    const when = { joiningEndsAt: monday('12:00'), start: monday('14:00'), end: monday('18:00') };
    const terms = { title: 'Pressing day', capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(300) } as const;
    const runId = cast.idIn(story.does(ScheduleRun, { ...when, ...terms }), 'runId');
    for (const enterpriseId of [first, second])
      story.does(JoinRun, { runId, enterpriseId, quantity: kg(100) }, delegateOf(enterpriseId));
    appoint(story, coordinator, first);
    return { story, runId };
  }

  it('is billed only after a second person’s approval if the coordinator records that her firm took part', () => {
    const { story, runId } = joinedRun();
    const waiting = story.at(monday('18:00')).does(CompleteRun, { runId, cost: etb(300) });
    expect([typesOf(waiting), story.owes(first)]).toEqual([['ChangeProposed'], 0]);
    expect([decides(story, waiting, treasurer), story.owes(first)]).toEqual([undefined, 150_00]);
  });

  it('is completed without approval if the coordinator records that her firm was absent', () => {
    const { story, runId } = joinedRun();
    const completion = { runId, cost: etb(300), absent: [first] };
    expect(typesOf(story.at(monday('18:00')).does(CompleteRun, completion))).toContain('RunCompleted');
  });

  it.each([
    ['13:00', 'RunCancelled'],
    ['15:00', 'ChangeProposed'],
  ])('can be cancelled by the coordinator without approval only before it begins (cancelled at %s)', (time, type) => {
    const { story, runId } = joinedRun();
    expect(typesOf(story.at(monday(time)).does(CancelRun, { runId }))).toEqual([type]);
  });
});

describe('A corrected billing of an order round that awaits approval', () => {
  function waitingBilling() {
    const story = receivedRound().billed().handedOut(first, { MILK: 3 }).handedOut(second, { MILK: 1 });
    return { story, waiting: story.does(BillRound, {}, treasurer) };
  }

  it('says how each member’s account changes', () => {
    const { story, waiting } = waitingBilling();
    expect(waiting.events[0]?.data['accounts']).toEqual([
      { enterpriseId: first, owesLess: etb(10) },
      { enterpriseId: second, owesMore: etb(10) },
    ]);
    expect(decides(story, waiting, coordinator)).toBeUndefined();
  });

  it('can’t be approved if the quantities handed out to a member have changed meanwhile', () => {
    const { story, waiting } = waitingBilling();
    story.handedOut(second, { FLOUR: 0 });
    expect(decides(story, waiting, coordinator)).toBe('AMOUNTS_CHANGED');
  });
});

describe('The free text of a change that awaits approval', () => {
  it('is erased with the supplier’s data if the change is a credit note', () => {
    const story = receivedRound().billed();
    const credits = story.round.invoices[0]?.owed.invoiceId ?? '';
    const note = { number: 'C-1', credits, lines: [{ article: 'MILK', unitPrice: price('1') }], total: etb(36) };
    expect(story.invoice(note).events).toMatchObject([{ data: { subjectId: cast.supplierId } }]);
  });

  it('is erased with the supplier’s data if the change voids an approved invoice', () => {
    const story = new cast.PurchaseStory().order().deliver('600');
    story.invoice([{ kind: 'GOODS', minor: 58_000_00 }]);
    const [invoiceId = ''] = story.purchase.invoices.keys();
    story.approvesChanges = false;
    const { events } = story.does(VoidInvoice, { invoiceId, reason: 'Almaz typed it twice.' }, treasurer);
    expect(events).toMatchObject([{ data: { subjectId: cast.supplierId } }]);
  });
});
