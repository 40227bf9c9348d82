import * as fc from 'fast-check';
import { days, later, subtractMoney } from '@jointly/kernel';
import { netDebt, type AccountState } from '../../accounts';
import { EndMembership } from '../../parties/enterprise/commands';
import { EraseEntry } from '../../parties/entry/erasure';
import { accountStream } from '../../framework/streams';
import {
  ConsortiumStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  testAssociation,
  rulesWith,
  theCompany,
  type PlainAccount,
} from '../../testing';
import { AgreeToShareTransfer, FoundConsortium, LeaveConsortium, type Motion } from '.';
import { coverLoss } from './rules/guarantees';
import { drawUpAnnualAccounts, shareCapital } from './state/share-value';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const accounts = (birr: number): Motion => ({ subject: 'APPROVE_ACCOUNTS', amount: etb(birr) });
const leaves = (story: ConsortiumStory, member = first, more: object = {}) =>
  story.tries(LeaveConsortium, { enterpriseId: member, ...more }, delegateOf(member));

describe('A member that leaves a consortium', () => {
  it('is paid 16,000 birr for a share of 20,000 after a year in which a fifth of the capital was lost', () => {
    const story = new ConsortiumStory({ members: 50 });
    story.decides(accounts(800_000));
    leaves(story);
    expect(leaves(story).refusal?.code).toBe('LEAVING_ALREADY');
    expect(story.wait(89).owes(first)).toBe(0);
    expect(story.wait(1).owes(first)).toBe(-16_000_00);
    expect(
      story.world.state<PlainAccount>(accountStream(testAssociation, first, story.id)).items.last()!.dues[0]!.dueAt,
    ).toBe(later(story.world.now, days(180)));
  });

  it('gets nothing back for an unpaid share, even after a profitable year', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' }).registers();
    story.decides(accounts(200_000));
    leaves(story);
    expect(story.wait(90).owes(first)).toBe(0);
  });

  it('gets nothing for a share that it never paid, and owes nothing for it', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' });
    story.pay(second, 20_000_00);
    story.registers();
    for (const member of [first, second]) leaves(story, member);
    story.wait(90);
    const owed = (member: typeof first) =>
      [undefined, story.id].map((book) => {
        const account = story.world.state<AccountState>(accountStream(testAssociation, member, book));
        return account.status === 'OPEN' ? netDebt(account) : 0;
      });
    expect([owed(first), owed(second)]).toEqual([
      [0, 0],
      [0, -20_000_00],
    ]);
    expect(story.owes(theCompany)).toBe(-20_000_00);
  });

  const sells = (story: ConsortiumStory, shares: number) => {
    story.signs(second, shares, { sellerId: first });
    story.tries(AgreeToShareTransfer, { enterpriseId: first, buyerId: second }, delegateOf(first));
    expect(story.decides({ subject: 'TRANSFER', enterpriseId: second })).toEqual(['PASSED']);
  };

  it('can sell its share during the notice period, and then gets no refund', () => {
    const story = new ConsortiumStory();
    leaves(story);
    sells(story, 1);
    expect(story.wait(90).owes(first)).toBe(0);
  });

  it('still owes the price of shares that it sold, if its payment for them bounced', () => {
    const story = new ConsortiumStory({ until: 'PROPOSED' });
    for (const member of story.members) story.signs(member, member === first ? 3 : 1);
    story.does(FoundConsortium, {});
    const paid = story.pay(first, 60_000_00);
    sells(story.registers(), 2);
    story.reverse(first, idIn(paid, 'itemId'));
    leaves(story);
    expect(story.wait(90).owes(first)).toBe(40_000_00);
  });

  it('has no claim on indivisible reserves', () => {
    const left = (rulePackId?: string) => {
      const story = new ConsortiumStory({
        members: 50,
        rules: rulesWith({ FEWEST_MEMBERS: '15', NOTICE_DAYS: '8' }),
        ...(rulePackId && { rulePackId }),
      });
      story.decides(accounts(1_500_000));
      story.decides(accounts(1_050_000));
      leaves(story);
      return story.wait(90).owes(first);
    };
    expect(left()).toBe(-20_000_00);
    // Of the surplus of 500,000, two fifths were put by: (1,050,000 − 200,000) ÷ 50.
    expect(left('ohada_coop_ca')).toBe(-17_000_00);
  });

  it('bears its part of a loss that later accounts show', () => {
    const story = new ConsortiumStory();
    leaves(story);
    expect(story.wait(90).owes(first)).toBe(-20_000_00);
    // 80,000 less a loss of 20,000 and the 20,000 that it is owed.
    story.decides(accounts(40_000));
    expect(story.owes(first)).toBe(-15_000_00);
    expect(story.consortium.accounts?.perShare).toEqual(etb(15_000));
  });

  it('can withdraw its notice during the notice period', () => {
    const story = new ConsortiumStory();
    expect(leaves(story, first, { stays: true }).refusal?.code).toBe('NOT_LEAVING');
    leaves(story);
    leaves(story, first, { stays: true });
    expect(story.wait(100).consortium.shares.has(first)).toBe(true);
  });

  it('can transfer its share to another member once the seller agrees and the other members vote for it', () => {
    const story = new ConsortiumStory({ members: 5 });
    story.signs(second, 1, { sellerId: first });
    const handsOver: Motion = { subject: 'TRANSFER', enterpriseId: second };
    expect(story.calls([handsOver]).refusal?.code).toBe('SHARE_TRANSFER_NOT_AGREED');
    expect(story.calls([{ subject: 'ADMIT', enterpriseId: second }]).refusal?.code).toBe('SHARE_TRANSFER_NOT_AGREED');
    const agrees = (buyerId: typeof first) =>
      story.tries(AgreeToShareTransfer, { enterpriseId: first, buyerId }, delegateOf(first)).refusal?.code;
    expect([agrees(third), agrees(second)]).toEqual(['NOT_SOLD_TO', undefined]);
    expect(story.decides(handsOver)).toEqual(['PASSED']);
    expect(story.events.findLast(({ type }) => type === 'VotesCounted')!.data).toMatchObject({ electorate: 3 });
    expect(story.consortium.shares.toObject()).toMatchObject({ [second]: 2, [third]: 1 });
    expect([story.owes(first), story.owes(second)]).toEqual([0, 0]);
  });
});

/** Of four founders with a share each, one has never paid for it, and one the half. */
function halfFounded(): ConsortiumStory {
  const story = new ConsortiumStory({ until: 'FOUNDED' });
  for (const [place, birr] of [0, 10_000, 20_000, 20_000].entries())
    if (birr > 0) story.pay(memberId(place + 1), birr * 100);
  return story.registers();
}

describe('A share of which a founder paid any part', () => {
  const { consortium } = new ConsortiumStory({ until: 'FOUNDED' }).registers();
  const price = etb(20_000);
  /** The first founder has paid so much, and the others nothing, or all. */
  const paid = (minor: number, others: 'NOTHING' | 'ALL') => ({
    ...consortium,
    charges: consortium.charges.map((charge) => {
      const isFirst = charge.enterpriseId === first;
      const open = isFirst ? subtractMoney(price, { ...price, minor }) : others === 'ALL' ? etb(0) : price;
      return { ...charge, open };
    }),
  });
  const anyPart = fc.integer({ min: 1, max: 1_999_999 });

  it('is worth its price as long as nothing is lost', async () => {
    const isWorthIt = (minor: number) => {
      const founded = paid(minor, 'ALL');
      expect(drawUpAnnualAccounts(founded, shareCapital(founded)).perShare).toEqual(price);
    };
    await fc.assert(fc.property(anyPart, isWorthIt));
  });

  it('does not lower the other shares’ value when the founder defaults on a guaranteed debt', async () => {
    const staysAsItIs = (minor: number) => {
      const guarantee = { enterpriseId: first, debt: etb(900_000), part: '7/10' };
      expect(coverLoss(paid(minor, 'NOTHING'), guarantee).perShare).toEqual(price);
    };
    await fc.assert(fc.property(anyPart, staysAsItIs));
  });
});

it('Erasing a former member’s data is refused while it holds a consortium’s share or is still owed its refund', () => {
  const story = new ConsortiumStory();
  story.does(EndMembership, { enterpriseId: first, reason: 'Moved.' });
  const erases = () => story.tries(EraseEntry, { id: first, reason: 'OBJECTION', books: [story.id] }).refusal?.code;
  expect([erases(), leaves(story).refusal?.code]).toEqual(['HOLDS_SHARES', undefined]);
  story.wait(90);
  expect(erases()).toBe('ACCOUNT_OPEN');
  story.seats().pay(first, 20_000_00, { direction: 'OUT', book: story.id });
  expect(erases()).toBeUndefined();
});

it('At dissolution, a founder who paid nothing gets nothing, and one who paid half gets half a share’s value', () => {
  const story = halfFounded();
  expect(story.owes(theCompany)).toBe(-50_000_00);
  story.decides({ subject: 'DISSOLVE' });
  story.decides(accounts(40_000));
  expect(story.members.map((member) => story.owes(member))).toEqual([0, -8_000_00, -16_000_00, -16_000_00]);
});

it('Members that leave bear a loss in proportion to what they paid for their shares', () => {
  const story = halfFounded();
  story.decides(accounts(40_000));
  for (const member of [first, second, third]) leaves(story, member);
  story.wait(90);
  expect(story.members.map((member) => story.owes(member))).toEqual([0, -8_000_00, -16_000_00, 0]);
  // 6,000 more had been lost before they left.
  story.decides(accounts(10_000));
  expect(story.members.map((member) => story.owes(member))).toEqual([0, -6_800_00, -13_600_00, 0]);
});

it('A consortium that ends pays out what is left by shares, once its last accounts are approved', () => {
  const story = new ConsortiumStory();
  story.decides({ subject: 'DISSOLVE' });
  expect(story.consortium.status).toBe('DISSOLVING');
  story.decides(accounts(100_000.02));
  expect(story.members.map((member) => story.owes(member)).sort()).toEqual(
    [-25_000_01, -25_000_01, -25_000_00, -25_000_00].sort(),
  );
  expect(story.consortium.status).toBe('DISSOLVED');
  expect(story.signs(first).refusal?.code).toBe('CONSORTIUM_OVER');
  // Nobody holds an office any more: the association's treasurers pay.
  story.pay(first, -story.owes(first), { direction: 'OUT', book: story.id });
  expect(story.owes(first)).toBe(0);
});
