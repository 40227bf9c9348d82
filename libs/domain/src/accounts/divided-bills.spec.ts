// An account can divide a bill into parts with different due dates. The joint action only knows the whole bill.
import { daysAfter, type Money } from '@jointly/kernel';
import { accountStream } from '../framework/streams';
import { CloseFunding, CorrectGrant, OpenFunding, Pledge, RecordGrant } from '../funding';
import { CallGuarantee } from '../kinds/consortium';
import {
  CampaignStory,
  ConsortiumStory,
  delegateOf,
  Disputes,
  etb,
  idIn,
  memberId,
  paper,
  PurchaseStory,
  rulesWith,
  supplierId,
  testAssociation,
  type PlainAccount,
  type Story,
} from '../testing';
import { openItems } from './state/balances';

const member = memberId(1);

interface Divided {
  readonly story: Story;
  readonly book?: string;
  readonly countsAsPaid: () => boolean;
}

const findLast = (story: Story, type: string) => story.world.log.findLast((event) => event.type === type)?.data;
const listOpenItems = (story: Story, book?: string) =>
  openItems(story.world.state<PlainAccount>(accountStream(testAssociation, member, book)));

/** Mediators lower the bill to 600. Once those are overdue, a second decision restores the rest with a new due date. */
function divideByDecision(story: Story, book?: string): void {
  const disputes = new Disputes(story);
  const { itemId: lineId, action } = listOpenItems(story, book)[0]!;
  const opened = disputes.opens({ enterpriseId: member, lineId, action: action! });
  disputes.decides(opened, { amount: etb(600) });
  disputes.wait(80, opened).decides(opened);
}

const dividedBills: Record<string, () => Divided> = {
  'a contribution that was lowered, and then raised by more'() {
    const story = new CampaignStory().budgets(900);
    story.does(OpenFunding, { target: etb(900), closesAt: daysAfter(story.world.now, 10) });
    story.does(Pledge, { enterpriseId: member, amount: etb(900) }, delegateOf(member));
    const grant = { grantor: 'The town', amount: etb(300), goesBack: 'FIRST' as const, evidence: paper };
    const grantId = idIn(story.does(RecordGrant, grant), 'grantId');
    story.does(CloseFunding, {});
    story.does(CorrectGrant, { grantId, amount: etb(450) });
    story.world.now = daysAfter(story.world.now, 5);
    story.does(CorrectGrant, { grantId, amount: etb(200) });
    story.pay(member, 450_00, { obligationId: listOpenItems(story).find(({ open }) => open === 450_00)!.itemId });
    return { story, countsAsPaid: () => findLast(story, 'ContributionSettlementRecorded')?.['settled'] === true };
  },
  'a share of a purchase that mediators restored'() {
    const story = new PurchaseStory().charge();
    divideByDecision(story);
    return { story, countsAsPaid: () => findLast(story, 'SettlementRecorded')?.['settled'] === true };
  },
  'a called guarantee that mediators restored'() {
    const story = new ConsortiumStory({ rules: rulesWith({ SHARE_PRICE: '500', GUARANTEES_UP_TO: '5' }) }).seats();
    story.decides({ subject: 'GUARANTEE', enterpriseId: member, supplierId, amount: etb(900), part: '1' });
    const guaranteeId = story.consortium.guarantees.keySeq().first()!;
    story.does(CallGuarantee, { guaranteeId, debt: etb(900), evidence: paper });
    divideByDecision(story, story.id);
    const countsAsPaid = () => (findLast(story, 'GuaranteeRecovered')!['open'] as Money).minor === 0;
    return { story, book: story.id, countsAsPaid };
  },
};

describe.each(Object.entries(dividedBills))('The two parts of %s', (_name, divide) => {
  it.each(['first', 'second'])('count as paid only once both are, if the %s is paid first', (which) => {
    const { story, book, countsAsPaid } = divide();
    const parts = listOpenItems(story, book);
    const states = (which === 'first' ? parts : parts.toReversed()).map(({ itemId: obligationId, open }) => {
      story.pay(member, open, { obligationId, ...(book && { book }) });
      return countsAsPaid();
    });
    expect(states).toEqual([false, true]);
    expect(story.world.startOver()).toEqual([]);
  });
});
