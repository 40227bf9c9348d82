import { sumBy } from 'es-toolkit';
import type { AccountState } from '../../accounts/state/account';
import { openItems } from '../../accounts/state/balances';
import { accountStream, associationBook } from '../../framework/streams';
import { ConsortiumStory, memberId, rulesWith, testAssociation } from '../../testing';
import { CorrectFoundersPayee, FoundConsortium } from '.';

function founded(isPaidDirectly: boolean): ConsortiumStory {
  const story = new ConsortiumStory({ until: 'PROPOSED', members: 2, rules: rulesWith({ SHARE_PRICE: '100' }) });
  story.signs(memberId(1), 5);
  story.signs(memberId(2), 5);
  story.does(FoundConsortium, isPaidDirectly ? { isPaidDirectly } : {});
  return story;
}

/** What the first founder owes in the association's book, and in the consortium's. */
const debts = ({ world, id }: ConsortiumStory) =>
  [associationBook, id].map((book) => {
    const account = world.state<AccountState>(accountStream(testAssociation, memberId(1), book));
    return account.status === 'OPEN' ? sumBy(openItems(account), ({ open }) => open) / 100 : 0;
  });

describe('The payee of the founders’ capital', () => {
  it.each([true, false])(
    'can be corrected, which moves the founders’ debts to the new payee and keeps their shares (paid directly: %s)',
    (isPaidDirectly) => {
      const story = founded(!isPaidDirectly);
      story.does(CorrectFoundersPayee, { isPaidDirectly });
      expect(debts(story)).toEqual(isPaidDirectly ? [0, 500] : [500, 0]);
      expect(story.consortium.shares.toObject()).toEqual(founded(isPaidDirectly).consortium.shares.toObject());
      expect(story.tries(CorrectFoundersPayee, { isPaidDirectly }).refusal?.code).toBe('SAME_PAYEE');
    },
  );

  it('can’t be corrected once a founder has paid', () => {
    const story = founded(false);
    story.pay(memberId(1), 100);
    expect(story.tries(CorrectFoundersPayee, { isPaidDirectly: true }).refusal?.code).toBe('FOUNDERS_HAVE_PAID');
  });
});
