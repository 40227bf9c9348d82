import { money } from '@jointly/kernel';
import { netDebt, type AccountState } from '../../accounts';
import { accountStream, enterpriseStream } from '../../framework/streams';
import {
  ConsortiumStory,
  delegateOf,
  idIn,
  memberAdmitted,
  memberId,
  paper,
  testAssociation,
  rulesWith,
  supplierId,
  theCompany,
} from '../../testing';
import { CallGuarantee, FoundConsortium, LeaveConsortium, RecordGuaranteedDebt, type Motion } from '.';

const shoemaker = memberId(1);
const second = memberId(2);
const cfa = (francs: number) => money(francs, 'XOF');

/** The Medina's: twenty members paid 500,000 each, and guarantees may come to five times that. */
const medina = () =>
  new ConsortiumStory({
    members: 20,
    currency: 'XOF',
    rules: rulesWith({ SHARE_PRICE: '500000', GUARANTEES_UP_TO: '5' }),
  });

const guarantees = (enterpriseId: typeof shoemaker, debt: number, part = '7/10'): Motion => ({
  subject: 'GUARANTEE',
  enterpriseId,
  supplierId,
  amount: cfa(debt),
  part,
});
const idOf = (story: ConsortiumStory, place: number): string => [...story.consortium.guarantees.keys()][place]!;

/** What a party owes in the consortium’s own books; below zero it is owed that. */
const ownBooks = (story: ConsortiumStory, party: string): number => {
  const account = story.world.state<AccountState>(accountStream(testAssociation, party, story.id));
  return account.status === 'OPEN' ? netDebt(account) : 0;
};

describe('A guarantee company', () => {
  it('guarantees at most five times its fund, and pays 70 % of a default of 900,000', () => {
    const story = medina();
    story.decides(guarantees(shoemaker, 900_000), guarantees(second, 49_370_000, '1'));
    expect(story.calls([guarantees(second, 1_000)]).refusal).toMatchObject({
      code: 'GUARANTEES_TOO_HIGH',
      message: expect.stringContaining('50000000 XOF'),
    });
    const called = { guaranteeId: idOf(story, 0), debt: cfa(900_000), evidence: paper };
    story.does(CallGuarantee, called);
    // Its own contribution of 500,000 bears the loss first.
    expect([supplierId, shoemaker].map((party) => ownBooks(story, party))).toEqual([-630_000, 130_000]);
    expect(story.consortium.accounts?.perShare).toEqual(cfa(493_157));
    expect(story.calls([guarantees(second, 1)]).refusal?.code).toBe('GUARANTEES_TOO_HIGH');
    expect(story.tries(CallGuarantee, called).refusal?.code).toBe('NOT_FOUND');
  });

  it('covers a default on the debt that the bank last reported, and is whole again once the member repays', () => {
    const story = medina();
    story.decides(guarantees(shoemaker, 900_000));
    const listed = (debt: number) =>
      story.tries(RecordGuaranteedDebt, { guaranteeId: idOf(story, 0), debt: cfa(debt), evidence: paper });
    listed(800_000);
    expect(listed(900_000).refusal?.code).toBe('DEBT_ROSE');
    story.does(CallGuarantee, { guaranteeId: idOf(story, 0), debt: cfa(800_000), evidence: paper });
    expect(ownBooks(story, shoemaker)).toBe(60_000);
    story.seats().pay(shoemaker, 60_000, { book: story.id });
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: cfa(19 * 500_000) });
    expect(story.consortium.accounts).toMatchObject({ reserves: cfa(0), perShare: cfa(500_000) });
  });

  it('restores the reserves as the member repays a default, and lowers them again if a payment bounces', () => {
    const rules = rulesWith({ SHARE_PRICE: '500000', GUARANTEES_UP_TO: '5', RESERVED_SURPLUS: '1' });
    const story = new ConsortiumStory({ members: 20, currency: 'XOF', rules }).seats();
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: cfa(10_050_000) }, guarantees(shoemaker, 900_000));
    const pays = () => idIn(story.pay(shoemaker, 30_000, { book: story.id }), 'itemId');
    const reserves = () => story.consortium.accounts?.reserves.minor;
    expect(reserves()).toBe(50_000);
    story.does(CallGuarantee, { guaranteeId: idOf(story, 0), debt: cfa(900_000), evidence: paper });
    expect(reserves()).toBe(0);
    pays();
    expect(reserves()).toBe(30_000);
    const bounced = pays();
    expect(reserves()).toBe(50_000);
    story.reverse(shoemaker, bounced, undefined, story.id);
    expect(reserves()).toBe(30_000);
  });

  it('lets no member leave or be excluded while its share is needed to back guarantees', () => {
    const story = medina();
    story.decides(guarantees(shoemaker, 50_000_000, '1'));
    const leaves = story.tries(LeaveConsortium, { enterpriseId: second }, delegateOf(second));
    expect(leaves.refusal?.code).toBe('GUARANTEES_TOO_HIGH');
    expect(story.calls([{ subject: 'EXCLUDE', enterpriseId: second }]).refusal?.code).toBe('GUARANTEES_TOO_HIGH');
  });

  it('covers a default from its surplus before the other members’ shares', () => {
    const rules = rulesWith({ SHARE_PRICE: '10000', GUARANTEES_UP_TO: '5' });
    const story = new ConsortiumStory({ members: 11, currency: 'XOF', rules, until: 'PROPOSED' });
    for (const member of story.members) story.signs(member, member === second ? 8 : 1);
    story.does(FoundConsortium, {});
    for (const member of story.members) story.pay(member, story.owes(member));
    story
      .registers()
      .decides({ subject: 'APPROVE_ACCOUNTS', amount: cfa(200_000) }, guarantees(shoemaker, 48_000, '1'));
    story.does(CallGuarantee, { guaranteeId: idOf(story, 0), debt: cfa(48_000), evidence: paper });
    // Nothing is left to be paid out of the surplus of 20,000.
    expect(story.calls([{ subject: 'PAY_OUT', amount: cfa(1) }]).refusal?.code).toBe('ABOVE_SURPLUS');
    story.tries(LeaveConsortium, { enterpriseId: second }, delegateOf(second));
    story.wait(90);
    expect(ownBooks(story, second)).toBe(-8 * Math.floor(152_000 / 17));
  });

  it('pays the association 70 % of a member’s unpaid fee of 90,000 that it guaranteed', () => {
    const story = medina();
    story.world.tell(enterpriseStream(testAssociation, theCompany), memberAdmitted(theCompany));
    const action = { kind: 'campaign', id: 'fee_2026' } as const;
    story.posts({ party: { kind: 'MEMBER', id: shoemaker }, itemId: 'charge_fee', action, amount: cfa(90_000) });
    const { supplierId: _, ...byTheAssociation } = guarantees(shoemaker, 90_000);
    story.decides(byTheAssociation);
    story.does(CallGuarantee, { guaranteeId: idOf(story, 0), debt: cfa(90_000), evidence: paper });
    const association = (party: string) => netDebt(story.account(party));
    expect([association(shoemaker), association(theCompany)]).toEqual([27_000, 63_000 - 10_000_000]);
    story.wait(31);
    story.writeOff(shoemaker, 'charge_fee');
    const kept = story.world
      .facts()
      .filter((fact) => fact.fact === 'obligationDischarged' && fact.obligation === 'charge_fee')
      .slice(-2);
    expect(kept).toMatchObject([
      { outcome: '0', share: '0.7' },
      { outcome: '0', share: '0.3' },
    ]);
  });
});
