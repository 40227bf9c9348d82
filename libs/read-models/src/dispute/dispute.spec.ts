import { VoidInvoice } from '@jointly/domain';
import {
  AssetStory,
  delegateOf,
  Disputes,
  etb,
  mediator,
  memberId,
  PurchaseStory,
  secondMediator,
  tomorrow,
  treasurer,
} from '@jointly/domain/testing';
import { lookAt, sealed } from '../testing/look-at';

const first = memberId(1);

function disputed() {
  const story = new AssetStory({ association: { reliability: { halfLifeDays: 365, minimumObservations: 1 } } });
  const part = story.uses(1, tomorrow(8), tomorrow(12));
  const [lineId] = Object.keys(story.openOn(first));
  const disputes = new Disputes(story);
  const opened = disputes.opens({
    enterpriseId: first,
    lineId: lineId!,
    action: { kind: 'sharedAsset', id: story.id, part },
  });
  return { story, disputes, opened, lineId: lineId! };
}

describe('The read model of a dispute', () => {
  it('shows what the parties said, and each proposed outcome with its status', async () => {
    const { story, disputes, opened, lineId } = disputed();
    const { disputeId } = disputes.at(opened).of;
    await lookAt(story, async (models) => {
      const [item] = await models.accounts.itemsById([lineId]);
      expect(item).toMatchObject({ disputeId, open: etb(800) });
      expect(await models.disputes.disputes({ status: 'OPENED' })).toMatchObject([{ id: disputeId, amount: etb(800) }]);
    });
    disputes.turnsDown(disputes.proposes(opened, { amount: etb(1) }));
    for (const birr of [400, 300]) disputes.decides(opened, { amount: etb(birr) });
    await lookAt(story, async (models) => {
      const [item] = await models.accounts.itemsById([lineId]);
      expect(item).toMatchObject({ disputeId: null, open: etb(300), amount: etb(300) });
      const [shown] = await models.disputes.disputes({ action: story.id });
      expect(shown).toMatchObject({
        status: 'DECIDED',
        subjectId: lineId,
        statements: [{ saidById: delegateOf(first), statement: { field: sealed('The meter stood still.') } }],
        outcomes: [
          { status: 'TURNED_DOWN', amount: etb(1) },
          { status: 'REPLACED', amount: etb(400) },
          { status: 'DECIDED', amount: etb(300), proposedById: mediator, decidedById: secondMediator },
        ],
      });
    });
  });

  it('shows the replacement of a voided bill as disputed too, until the dispute ends', async () => {
    const story = new PurchaseStory().charge();
    const disputes = new Disputes(story);
    const [lineId = ''] = Object.keys(story.openOn(first));
    const opened = disputes.opens({ enterpriseId: first, lineId, action: { kind: 'bulkPurchase', id: story.id } });
    const [invoiceId = ''] = story.purchase.invoices.keys();
    story.does(VoidInvoice, { invoiceId, reason: 'Its number was wrong.' }, treasurer);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }], 'B-2');
    const ids = [lineId, ...Object.keys(story.openOn(first))];
    const expectDispute = (disputeId: string | null) =>
      lookAt(story, async ({ accounts }) => {
        expect(await accounts.itemsById(ids)).toMatchObject([{ disputeId }, { disputeId }]);
      });
    await expectDispute(disputes.at(opened).of.disputeId);
    disputes.withdraws(opened, delegateOf(first));
    await expectDispute(null);
  });

  it('returns the disputed bill for its whole id, and nothing for a prefix of that id', async () => {
    const { story, lineId } = disputed();
    await lookAt(story, async ({ indicators }) => {
      expect(await indicators.obligation(first, lineId)).toMatchObject({ obligation: lineId });
      expect(await indicators.obligation(first, 'charge')).toBeUndefined();
    });
  });

  it('lists no proposed outcome for approval once the dispute is over', async () => {
    const { story, disputes, opened } = disputed();
    disputes.proposes(opened, { excused: true });
    const open = () => lookAt(story, async ({ proposals }) => (await proposals.open({ first: 10 })).entries);
    expect(await open()).toMatchObject([
      { kind: 'DISPUTE', enterpriseId: first, terms: [{ field: 'outcome', value: 'EXCUSED' }] },
    ]);
    disputes.wait(30, opened);
    expect(await open()).toEqual([]);
  });
});
