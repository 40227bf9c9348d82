import type { PersonId } from '@jointly/kernel';
import { delegateOf, inspector, memberId, Story, treasurer } from '../testing';
import { SetBuyerDetails, SetSellerDetails } from './billing-details';

describe('The billing details that are printed on invoices', () => {
  const details = { address: 'Mill Road 4\nAdama', taxNumber: '0012345678' };
  const own = memberId(1);
  const other = memberId(2);

  it('are set for an enterprise by its delegate or an officer, and by nobody else', () => {
    const story = new Story();
    const by = (actor: PersonId, enterpriseId = own) =>
      story.tries(SetBuyerDetails, { enterpriseId, ...details }, actor).refusal?.code;
    expect([by(delegateOf(own)), by(treasurer)]).toEqual([undefined, undefined]);
    expect([by(delegateOf(other)), by(inspector)]).toEqual(['NOT_PERMITTED', 'NOT_PERMITTED']);
    expect(by(treasurer, memberId(99))).toBe('NOT_FOUND');
  });

  it('are set for the association by an officer, and not by a member', () => {
    const story = new Story();
    expect(story.does(SetSellerDetails, details, treasurer).events).toMatchObject([
      { data: { partyId: 'association', ...details } },
    ]);
    expect(story.tries(SetSellerDetails, details, delegateOf(own)).refusal?.code).toBe('NOT_PERMITTED');
  });
});
