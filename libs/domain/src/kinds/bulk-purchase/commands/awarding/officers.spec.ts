import type { PersonId } from '@jointly/kernel';
import type { Role } from '../../../../party-states/association/roles';
import { enterpriseStream } from '../../../../framework/streams';
import {
  coordinator,
  delegateAppointed,
  delegateOf,
  idIn,
  memberId,
  morning,
  paper,
  PurchaseStory,
  testAssociation,
} from '../../../../testing';
import * as commands from '..';

function declares(story: PurchaseStory, actor = coordinator): string {
  const quoted = { basis: 'STANDALONE' as const, source: 'Price list', quotedAt: morning, evidence: paper };
  const schedule = [{ from: '0', unitPrice: story.price('100') }];
  return idIn(story.does(commands.DeclareBaseline, { ...quoted, schedule }, actor), 'baselineId');
}

describe('officers who also take part in the purchase as buyers', () => {
  const first = memberId(1);
  const second = memberId(2);
  const granted = (tell: (story: PurchaseStory) => PurchaseStory, role: Role) => {
    const story = tell(new PurchaseStory());
    story.grant(delegateOf(first), role);
    return story;
  };

  it('can verify, approve and inspect what another officer recorded', () => {
    const pooled = granted((story) => story.close(), 'VERIFIER');
    const baselineId = declares(pooled);
    expect(pooled.tries(commands.VerifyBaseline, { baselineId }, delegateOf(first)).refusal).toBeUndefined();
    const awarding = granted((story) => {
      const offerId = story.close().baseline().offer();
      story.does(commands.AwardDirectly, { offerId, reason: 'The only one.' });
      return story;
    }, 'AWARD_COMMITTEE');
    expect(awarding.tries(commands.ApproveAward, {}, delegateOf(first)).refusal).toBeUndefined();
    const arrived = granted((story) => story.order(), 'INSPECTOR');
    const deliveryId = idIn(arrived.does(commands.RecordDelivery, { quantity: arrived.kg(600) }), 'deliveryId');
    const inspection = { deliveryId, accepted: arrived.kg(600), rejected: arrived.kg(0) };
    expect(arrived.tries(commands.InspectDelivery, inspection, delegateOf(first)).refusal).toBeUndefined();
  });

  it('can verify each other’s records only if they act for different enterprises', () => {
    const story = granted((purchase) => purchase.demand(), 'COORDINATOR');
    const partner = 'person_partner' as PersonId;
    story.grant(partner, 'VERIFIER');
    story.world.tell(enterpriseStream(testAssociation, first), delegateAppointed(partner, { enterpriseId: first }));
    const revised = { enterpriseId: first, quantity: story.kg(90), termsVersion: 1 };
    story.does(commands.RegisterDemand, revised, partner);
    const baselineId = declares(story, delegateOf(first));
    const verifies = (actor: PersonId) => story.tries(commands.VerifyBaseline, { baselineId }, actor).refusal?.code;
    story.grant(delegateOf(second), 'VERIFIER');
    expect([verifies(partner), verifies(delegateOf(second))]).toEqual(['SAME_ENTERPRISE', undefined]);
  });
});
