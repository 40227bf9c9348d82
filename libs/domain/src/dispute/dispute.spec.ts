import { days, later, money, systemActor } from '@jointly/kernel';
import { CloseAssociation, ReopenAssociation } from '../parties/association/leaving';
import { checkEvent, PostObligation, emptyCheck } from '../accounts';
import type { Action } from '../accounts/events';
import { currentDueDate, type OpenAccount } from '../accounts/state/account';
import { accountStream, enterpriseStream } from '../framework/streams';
import {
  AssetStory,
  ConsortiumStory,
  coordinator,
  delegateOf,
  Disputes,
  etb,
  inspector,
  mediator,
  memberId,
  paper,
  PurchaseStory,
  testAssociation,
  SaleStory,
  tomorrow,
  treasurer,
  type Answer,
} from '../testing';

const first = memberId(1);
const code = ({ refusal }: Answer) => refusal?.code;

/** The first member used the press for four hours: 800 birr, due in 30 days. */
function billed() {
  const story = new AssetStory({ members: 4 });
  const bookingId = story.uses(1, tomorrow(8), tomorrow(12));
  const [lineId] = Object.keys(story.openOn(first));
  const action = { kind: 'sharedAsset', id: story.id, part: bookingId } as const;
  const disputes = new Disputes(story);
  return { story, disputes, line: { enterpriseId: first, lineId: lineId!, action }, bookingId };
}

/** The joint action says that the first member owes so much more for it than it was told. */
const corrects = ({ world }: AssetStory, action: Action, birr: number) =>
  world.ask(
    PostObligation,
    {
      party: { kind: 'MEMBER', id: first },
      itemId: `correction_${birr}`,
      action,
      against: 'use',
      amount: etb(birr),
      corrects: true,
    },
    systemActor,
  );

describe('A dispute about a bill', () => {
  it('is the member’s to open, and an officer is told so', () => {
    const { disputes, line } = billed();
    const { refusal } = disputes.opens(line, { side: 'ASSOCIATION' }, coordinator);
    expect(refusal?.message).toBe('This has to be done by the enterprise’s own delegate.');
  });

  it('halves the bill and sets a new due date once two uninvolved people agree on that outcome', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    const proposed = disputes.proposes(opened, { amount: etb(400) });
    expect([story.owes(first), code(disputes.approves(proposed, mediator))]).toEqual([800_00, 'SAME_PERSON']);
    disputes.wait(20, opened).approves(proposed);
    expect(story.openOn(first)).toEqual({ [line.lineId]: 400_00 });
    story.wait(24 * 29).pay(first, 400_00);
    expect(story.owes(first)).toBe(0);
  });

  it('refunds what was already paid, to the cent', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    story.pay(first, 800_00, { obligationId: line.lineId });
    disputes.decides(opened, { amount: etb(266.67) });
    expect(story.owes(first)).toBe(-533_33);
  });

  it('prevents writing off that bill while the dispute is open', () => {
    const { story, disputes, line } = billed();
    story.uses(1, tomorrow(13), tomorrow(14));
    const opened = disputes.opens(line);
    story.pay(first, 900_00);
    expect(story.openOn(first)).toMatchObject({ [line.lineId]: 800_00 });
    expect(story.owes(first)).toBe(100_00);
    disputes.wait(29, opened);
    expect(code(story.entersWriteOff(first, line.lineId))).toBe('ITEM_DISPUTED');
    disputes.decides(opened);
    expect(story.openOn(first)).toEqual({ [line.lineId]: 100_00 });
  });

  it('can be decided again, which reverses the earlier outcome in the books', () => {
    const { story, disputes, line } = billed();
    const before = story.balance(/^use/);
    const opened = disputes.opens(line);
    disputes.decides(opened, { amount: etb(0) });
    expect([story.owes(first), story.balance(/^use/)]).toEqual([0, 0]);
    disputes.decides(opened, { amount: etb(300) });
    expect(story.owes(first)).toBe(300_00);
    const dueAt = later(story.world.now, days(30));
    story.wait(24 * 90);
    disputes.decides(opened, { amount: etb(200) });
    const { items } = story.world.state<OpenAccount>(accountStream(testAssociation, first));
    expect(currentDueDate(items, items.get(line.lineId)!)).toBe(dueAt);
    disputes.decides(opened);
    expect([story.owes(first), story.balance(/^use/)]).toEqual([800_00, before]);
  });

  it('charges a reduction to the association, not to the other members', () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
    const disputes = new Disputes(story);
    const owed = story.members.map((id) => story.owes(id));
    const [lineId] = Object.keys(story.openOn(first));
    const line = { enterpriseId: first, lineId: lineId!, action: { kind: 'bulkPurchase', id: story.id } as const };
    const shared = story.balance(/^action:/);
    disputes.decides(disputes.opens(line), { amount: money(1, 'ETB') });
    expect(story.members.map((id) => story.owes(id))).toEqual([1, ...owed.slice(1)]);
    expect([story.balance('loss'), story.balance(/^action:/)]).toEqual([owed[0]! - 1, shared]);
  });

  it('gives no credit if the bill was cancelled before the decision', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    corrects(story, line.action, -800);
    disputes.decides(opened, { amount: etb(25) });
    expect(story.owes(first)).toBe(0);
  });

  it('gives nothing back to a member who was erased', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    const proposed = disputes.proposes(opened, { amount: etb(400) });
    story.world.tell(enterpriseStream(testAssociation, first), {
      type: 'EntryErased',
      data: { subjectId: first, reason: 'OBJECTION' },
    });
    expect(code(disputes.approves(proposed))).toBe('ENTERPRISE_ERASED');
    disputes.turnsDown(proposed);
    expect(code(disputes.proposes(opened, { amount: etb(400) }))).toBe('ENTERPRISE_ERASED');
  });

  it('leaves the member owing the lower of the decided and the corrected amount if the bill is corrected later', () => {
    const { story, disputes, line } = billed();
    disputes.decides(disputes.opens(line), { amount: etb(400) });
    corrects(story, line.action, -300);
    expect(story.owes(first)).toBe(400_00);
    corrects(story, line.action, -200);
    expect(story.owes(first)).toBe(300_00);
  });

  it('can’t reduce the price of a share', () => {
    const story = new ConsortiumStory();
    const disputes = new Disputes(story);
    const action = { kind: 'consortium', id: story.id } as const;
    const share = { itemId: 'charge_share', action, against: 'capital', amount: etb(20_000) };
    story.posts({ party: { kind: 'MEMBER', id: first }, ...share });
    const opened = disputes.opens({ enterpriseId: first, lineId: share.itemId, action });
    expect(code(disputes.proposes(opened, { amount: etb(0) }))).toBe('NO_AMOUNT_HERE');
  });

  /** A member brought half of what it promised, and was paid an advance of 65 birr on it. */
  function advanced() {
    const story = new SaleStory({ terms: { advance: '0.5' } }).contracts(100, 100);
    const deliveryId = story.delivers(1, 50);
    const disputes = new Disputes(story);
    const [lineId] = Object.keys(story.openOn(first));
    const line = { enterpriseId: first, lineId: lineId!, action: { kind: 'jointSale', id: story.id } as const };
    const sharesAll = () => {
      story.judges(story.sends(deliveryId), 50);
      story.ends().buyerPays().shares();
    };
    return { story, disputes, line, sharesAll };
  }

  it('can raise a member’s proceeds, but only after the final sharing', () => {
    const { story, disputes, line, sharesAll } = advanced();
    const opened = disputes.opens(line);
    expect(code(disputes.proposes(opened, { amount: etb(78) }))).toBe('STILL_AN_ADVANCE');
    sharesAll();
    const owed = story.owes(first);
    disputes.decides(opened, { amount: etb(78) });
    expect([story.owes(first) - owed, story.balance('loss')]).toEqual([-13_00, 13_00]);
  });

  it('can lower what a member is owed if the association disputes it, but not raise it', () => {
    const { story, disputes, line, sharesAll } = advanced();
    sharesAll();
    const owed = story.owes(first);
    expect(code(disputes.opens(line, { side: 'ASSOCIATION' }))).toBe('NOT_PERMITTED');
    const opened = disputes.opens(line, { side: 'ASSOCIATION' }, coordinator);
    expect(code(disputes.proposes(opened, { amount: etb(66) }))).toBe('ABOVE_DISPUTED');
    disputes.decides(opened, { amount: etb(60) });
    expect(story.owes(first) - owed).toBe(5_00);
  });

  it('leaves every account in balance', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    for (const amount of [etb(100), etb(700), undefined]) disputes.decides(opened, amount ? { amount } : {});
    let account = emptyCheck;
    for (const event of story.of(new RegExp(`^account-.*-${first}$`))) {
      const { faults, ...next } = checkEvent(account, event as never);
      expect(faults).toEqual([]);
      account = next;
    }
  });
});

describe('Safeguards of a dispute', () => {
  it('a dispute is refused if the bill is already disputed, already decided, or too old', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    expect(code(disputes.opens(line))).toBe('DISPUTED_ALREADY');
    disputes.wait(30, opened);
    expect(disputes.at(opened).status).toBe('LAPSED');
    const again = disputes.opens(line);
    disputes.decides(again);
    expect(code(disputes.opens(line))).toBe('DISPUTED_ONCE');
    expect(code(disputes.adds(again, coordinator))).toBe('DISPUTE_OVER');
    const dueAt = later(story.world.now, -days(91));
    expect(code(disputes.opens({ ...line, dueAt }))).toBe('DISPUTE_TOO_LATE');
  });

  it.each([
    [7, undefined],
    [8, 'DISPUTE_TOO_LATE'],
  ])('the time to dispute outlasts a closure by a week: day %i', (dayCount, refusalCode) => {
    const { story, disputes, line } = billed();
    const dueAt = story.world.now;
    story.world.approved(story.world.ask(CloseAssociation, {}, coordinator));
    story.world.now = later(story.world.now, days(300));
    story.world.approved(story.world.ask(ReopenAssociation, { debtors: [] }, coordinator));
    story.world.now = later(story.world.now, days(dayCount));
    expect(code(disputes.opens({ ...line, dueAt }))).toBe(refusalCode);
  });

  it('a coordinator can withdraw a member’s dispute only with the member’s signed request', () => {
    const { disputes, line } = billed();
    const opened = disputes.opens(line);
    disputes.adds(opened, coordinator);
    expect(code(disputes.withdraws(opened, coordinator))).toBe('EVIDENCE_NEEDED');
    const withdrawn = disputes.withdraws(opened, coordinator, { evidence: paper });
    expect(withdrawn.events).toMatchObject([{ data: { evidence: paper } }]);
    expect(code(disputes.opens(line))).toBeUndefined();
    expect(disputes.at(opened).parties.has(coordinator)).toBe(true);
  });

  it('no other outcome can be proposed while one waits for approval', () => {
    const { disputes, line } = billed();
    const opened = disputes.opens(line);
    const proposed = disputes.proposes(opened, { amount: etb(700) });
    expect(code(disputes.proposes(opened, { amount: etb(0) }))).toBe('OUTCOME_WAITS');
    disputes.turnsDown(proposed);
    expect(code(disputes.proposes(opened, { amount: etb(0) }))).toBeUndefined();
  });

  it('a person who made a statement, recorded the bill or acts for a member can’t mediate', () => {
    const { story, disputes, line } = billed();
    const opened = disputes.opens(line);
    story.uses(2, tomorrow(15), tomorrow(16));
    expect(code(disputes.adds(opened, inspector))).toBe('NOT_PERMITTED');
    disputes.adds(opened, coordinator);
    for (const person of [delegateOf(first), delegateOf(memberId(2)), coordinator, treasurer]) {
      story.grant(person, 'MEDIATOR');
      expect(code(disputes.proposes(opened, { amount: etb(1) }, person))).toBe('TAKES_PART');
    }
    for (const part of [{ memberId: memberId(3) }, { recorded: true }])
      expect(code(disputes.proposes(opened, { amount: etb(1), ...part }))).toBe('TAKES_PART');
    expect(code(disputes.proposes(opened, { amount: etb(801) }))).toBe('ABOVE_DISPUTED');
  });

  it('opening a dispute for a member needs that member’s mandate or signed paper', () => {
    const { disputes, line } = billed();
    expect(code(disputes.opens(line, {}, delegateOf(memberId(2))))).toBe('NO_MANDATE');
    expect(code(disputes.opens(line, {}, coordinator))).toBe('EVIDENCE_NEEDED');
    expect(code(disputes.opens(line, { evidence: paper }, coordinator))).toBeUndefined();
  });
});
