import { ConfirmItem } from '../../accounts';
import { committee, coordinator, PurchaseStory, secondTreasurer, supplierId, treasurer } from '../../testing';
import { ApproveAward, AwardDirectly, derivePurchasePhase } from '.';

describe('a bulk purchase', () => {
  it('goes from its opening to its closing, one phase after another', () => {
    const story = new PurchaseStory();
    const phases: (string | undefined)[] = [];
    const note = () => phases.push(derivePurchasePhase(story.state));
    story.open();
    note();
    story.order();
    note();
    story.deliver('400');
    note();
    story.deliver('200');
    note();
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    for (const [index, member] of story.members.entries()) story.pay(member, (index + 1) * 9_000_00);
    story.pay(supplierId, 54_000_00);
    note();
    expect(phases).toEqual(['DRAFT', 'ORDERED', 'DELIVERING', 'SETTLING', 'CLOSED']);
  });

  it('needs a second person for a direct award and for each payment under the default rules', () => {
    const story = new PurchaseStory({ rules: {} });
    const offerId = story.close().baseline().offer();
    story.does(AwardDirectly, { offerId, reason: 'The only one with enough seed.' });
    const approves = [coordinator, committee].map((actor) => story.tries(ApproveAward, {}, actor).refusal?.code);
    expect(approves).toEqual(['SAME_PERSON', undefined]);
    story.charge();
    const owed = [...story.members, supplierId].map((id) => [id, Math.abs(story.owes(id))] as const);
    const confirmed = owed.flatMap(([id, minor]) => {
      const { party, itemId } = story.enter(id, minor).events[0]!.data as Parameters<
        typeof ConfirmItem.decide
      >[0]['data'];
      const confirms = (actor: typeof treasurer) => story.tries(ConfirmItem, { party, itemId }, actor).refusal?.code;
      return [treasurer, secondTreasurer].map(confirms);
    });
    expect(confirmed).toEqual(owed.flatMap(() => ['SAME_PERSON', undefined]));
    expect([derivePurchasePhase(story.state), story.balance('bank'), story.balance('loss')]).toEqual(['CLOSED', 0, 0]);
  });
});
