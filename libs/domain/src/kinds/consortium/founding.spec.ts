import { days, later } from '@jointly/kernel';
import {
  ConsortiumStory,
  coordinator,
  delegateOf,
  idIn,
  memberId,
  paper,
  rulesWith,
  theCompany,
  treasurer,
} from '../../testing';
import {
  DraftStatutes,
  FoundConsortium,
  LeaveConsortium,
  ProposeConsortium,
  RecordRelation,
  RegisterConsortium,
  SignStatutes,
  WriteRulePack,
} from '.';
import type { Rule } from '../../book-owner/schemas';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const proposed = (rules?: readonly Rule[], rulePackId?: string, members?: number) =>
  new ConsortiumStory({
    until: 'PROPOSED',
    ...(rules && { rules }),
    ...(rulePackId && { rulePackId }),
    ...(members && { members }),
  });

describe('Founding a consortium', () => {
  it('makes each founder owe its shares, once enough have signed', () => {
    const story = proposed();
    story.signs(first, 3);
    expect(story.tries(FoundConsortium, {}).refusal).toMatchObject({
      code: 'TOO_FEW_MEMBERS',
      message: expect.stringContaining('at least 2 members (art. 1)'),
    });
    story.signs(second);
    story.does(FoundConsortium, {});
    expect([first, second, third].map((member) => story.owes(member))).toEqual([60_000_00, 20_000_00, 0]);
  });

  it('converts shares in another currency at the rate in the signed statutes', () => {
    const exchange = { currency: 'EUR', rate: '98.5', source: 'Bank of Russia' };
    const story = new ConsortiumStory({
      currency: 'RUB',
      rules: rulesWith({ SHARE_PRICE: '100' }),
      exchange,
      until: 'PROPOSED',
    });
    const signs = () => [first, second].map((member) => story.signs(member).refusal);
    signs();
    story.does(DraftStatutes, {
      statutesVersion: 1,
      rules: [{ rule: 'PROXIES', value: '2', clause: 'art. 8' }],
      exchange: { ...exchange, rate: '99.123456' },
    });
    expect(signs()).toEqual([undefined, undefined]);
    story.does(FoundConsortium, {});
    expect([first, second].map((member) => story.owes(member))).toEqual([9_912_35, 9_912_35]);
  });

  it('converts the statutes’ amounts to the association’s currency to check them against the law', () => {
    const exchange = { currency: 'EUR', rate: '60', source: 'National Bank' };
    const law = { rulePackId: 'ethiopia_plc', exchange, until: 'PROPOSED' } as const;
    // By the law, a share costs at least 10 birr, and all shares 15,000.
    const story = new ConsortiumStory({ ...law, rules: rulesWith({ SHARE_PRICE: '1' }) });
    story.signs(first, 125);
    story.signs(second, 124);
    expect(story.tries(FoundConsortium, {}).refusal?.code).toBe('CAPITAL_TOO_SMALL');
    story.does(DraftStatutes, { statutesVersion: 1, rules: [{ rule: 'PROXIES', value: '2', clause: 'art. 8' }] });
    for (const member of [first, second]) story.signs(member, 125);
    expect(story.tries(FoundConsortium, {}).refusal).toBeUndefined();
  });

  it('refuses a currency that does not exist, in a proposal and in a draft', () => {
    const exchange = { currency: 'ABC', rate: '60', source: 'National Bank' };
    expect(() => new ConsortiumStory({ exchange, until: 'PROPOSED' })).toThrow(/ISO 4217|UNKNOWN_CURRENCY/);
    const story = new ConsortiumStory({ until: 'PROPOSED' });
    const { refusal } = story.tries(DraftStatutes, { statutesVersion: 1, rules: [], exchange });
    expect(refusal).toMatchObject({ code: 'UNKNOWN_CURRENCY', field: 'exchange.currency' });
  });

  it('ignores an exchange rate that is given for the association’s own currency', () => {
    const exchange = { currency: 'ETB', rate: '60', source: 'By mistake' };
    const story = new ConsortiumStory({ rules: rulesWith({ SHARE_PRICE: '100' }), exchange, until: 'PROPOSED' });
    for (const member of [first, second]) story.signs(member);
    story.does(FoundConsortium, {});
    expect(story.owes(first)).toBe(100_00);
  });

  it('names the rules that are needed if none is given', () => {
    expect(() => proposed([])).toThrow(/need these rules: FEWEST_MEMBERS, SHARE_PRICE, .*, EXIT_PAID_DAYS/);
  });

  it('refuses signatures while the statutes lack a rule for votes', () => {
    const story = proposed(rulesWith().filter(({ rule }) => rule !== 'QUORUM' && rule !== 'PROXIES'));
    expect(story.signs(first).refusal).toMatchObject({
      code: 'STATUTES_INCOMPLETE',
      message: expect.stringContaining('QUORUM, PROXIES'),
    });
    const rules = rulesWith().filter(({ rule }) => rule === 'QUORUM' || rule === 'PROXIES');
    story.does(DraftStatutes, { statutesVersion: 1, rules });
    expect(story.signs(first).refusal).toBeUndefined();
  });

  it('needs all signatures again if the statutes change', () => {
    const story = proposed();
    for (const member of [first, second]) story.signs(member);
    story.does(DraftStatutes, { statutesVersion: 1, rules: [{ rule: 'PROXIES', value: '1', clause: 'art. 8' }] });
    expect(story.tries(FoundConsortium, {}).refusal?.code).toBe('TOO_FEW_MEMBERS');
    expect(story.signs(first, 1, { statutesVersion: 1 }).refusal?.code).toBe('STALE_STATUTES');
    for (const member of [first, second]) story.signs(member);
    expect(story.tries(DraftStatutes, { statutesVersion: 2, rules: [] }).events).toEqual([]);
    expect(story.tries(FoundConsortium, {}).refusal).toBeUndefined();
    expect(story.tries(DraftStatutes, { statutesVersion: 2, rules: rulesWith() }).refusal?.code).toBe(
      'FOUNDED_ALREADY',
    );
  });

  it('lets founders withdraw until it is complete', () => {
    const story = proposed();
    story.signs(first);
    expect(story.signs(first).refusal?.code).toBe('SIGNED_ALREADY');
    story.does(LeaveConsortium, { enterpriseId: first }, delegateOf(first));
    expect(story.tries(LeaveConsortium, { enterpriseId: first }, delegateOf(first)).refusal?.code).toBe(
      'NOT_A_SHAREHOLDER',
    );
  });

  it('gives founders back what they paid when it is not registered in time', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' });
    story.pay(first, 20_000_00);
    story.wait(180);
    expect([first, second].map((member) => story.owes(member))).toEqual([-20_000_00, 0]);
    expect(story.signs(third).refusal?.code).toBe('CONSORTIUM_OVER');
  });

  it('refuses a founder’s leaving before the consortium is registered', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' });
    for (const member of story.members) story.pay(member, 20_000_00);
    const accounts = { subject: 'APPROVE_ACCOUNTS', amount: { minor: 1, currency: 'ETB' } } as const;
    expect(story.calls([accounts]).refusal?.code).toBe('NOT_REGISTERED');
    const leaves = story.tries(LeaveConsortium, { enterpriseId: first }, delegateOf(first));
    expect(leaves.refusal?.code).toBe('NOT_REGISTERED');
    story.decides({ subject: 'DISSOLVE' });
    expect(story.members.map((member) => story.owes(member))).toEqual(Array(4).fill(-20_000_00));
  });

  it('needs a second person for a signature on paper', () => {
    const story = proposed();
    const signature = { enterpriseId: first, shares: 1, statutesVersion: 1, evidence: paper };
    const { events } = story.does(SignStatutes, signature, coordinator);
    expect(events).toMatchObject([{ type: 'WordRecorded', data: { command: 'SignStatutes' } }]);
    expect(story.consortium.signatures.size).toBe(0);
  });

  it('refuses to register an ordinary enterprise as its legal person, or to register twice', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' });
    const record = { enterpriseId: first, evidence: paper };
    expect(story.tries(RegisterConsortium, record).refusal?.code).toBe('NOT_A_LEGAL_PERSON');
    story.registers();
    const again = { enterpriseId: theCompany, evidence: paper };
    expect(story.tries(RegisterConsortium, again).refusal?.code).toBe('REGISTERED_ALREADY');
    expect(story.wait(365).consortium.status).toBe('FOUNDED');
  });

  it('keeps one member from holding more than the statutes allow', () => {
    const story = proposed(rulesWith({ LARGEST_HOLDING: '1/2' }));
    story.signs(first, 3);
    story.signs(second, 2);
    expect(story.tries(FoundConsortium, {}).refusal?.code).toBe('HOLDING_TOO_LARGE');
    story.signs(third, 1);
    expect(story.tries(FoundConsortium, {}).refusal).toBeUndefined();
  });

  it('is refused if related enterprises, or outsiders of one kind, together hold more shares than the statutes allow', () => {
    const story = proposed(rulesWith({ LARGEST_HOLDING: '1/2', OUTSIDERS_HOLDING: '1/4' }));
    const relates = (enterpriseId: typeof first, more: object = {}) =>
      story.tries(RecordRelation, { enterpriseId, ...more, evidence: paper }).refusal?.code;
    const founds = () => story.tries(FoundConsortium, {}).refusal?.code;
    for (const member of [first, second, third]) story.signs(member);
    relates(second, { relatedId: first });
    expect([founds(), relates(first, { relatedId: second })]).toEqual(['HOLDING_TOO_LARGE', 'RELATED_ALREADY']);
    relates(second, { outsiders: 'BUYERS' });
    expect(founds()).toBe('HOLDING_TOO_LARGE');
    relates(second);
    expect(founds()).toBeUndefined();
  });

  it('refuses more shares to a member whose group of related enterprises is above the limit on holdings', () => {
    const story = new ConsortiumStory({ rules: rulesWith({ LARGEST_HOLDING: '1/2' }) });
    for (const enterpriseId of [second, third])
      story.does(RecordRelation, { enterpriseId, relatedId: first, evidence: paper });
    const admits = (enterpriseId: typeof first) => {
      story.signs(enterpriseId);
      return story.calls([{ subject: 'ADMIT', enterpriseId }]).refusal?.code;
    };
    expect([first, memberId(4)].map(admits)).toEqual(['HOLDING_TOO_LARGE', undefined]);
  });
});

describe('The law for a consortium (rule pack)', () => {
  it('refuses the 51st member of an Ethiopian private limited company, and names the article', () => {
    const story = proposed(rulesWith(), 'ethiopia_plc', 51);
    const answers = story.members.map((member) => story.signs(member).refusal);
    expect(answers.slice(0, 50)).toEqual(Array(50).fill(undefined));
    expect(answers[50]).toMatchObject({
      code: 'TOO_MANY_MEMBERS',
      message: expect.stringContaining('50 members at most (art. 510(2))'),
    });
    story.does(FoundConsortium, {});
    expect(story.consortium.shares.size).toBe(50);
  });

  it('refuses statutes that are looser than its rules', () => {
    const story = proposed();
    const proposes = (rules: Rule[], rulePackId: string) => {
      const registrationDueAt = later(story.world.now, days(30));
      const proposal = { clusterId: 'cluster_oil', title: 'REOP plc', registrationDueAt, rules, rulePackId };
      return story.tries(ProposeConsortium, proposal).refusal?.code;
    };
    expect(proposes(rulesWith({ MOST_MEMBERS: '60' }), 'ethiopia_plc')).toBe('LOOSER_THAN_LAW');
    expect(proposes(rulesWith({ MOST_MEMBERS: '40' }), 'ethiopia_plc')).toBeUndefined();
    expect(proposes(rulesWith({ FEWEST_MEMBERS: '15', VOTES_BY_SHARES: '1' }), 'ohada_coop_ca')).toBe(
      'LOOSER_THAN_LAW',
    );
    expect(proposes(rulesWith(), 'atlantis')).toBe('NOT_FOUND');
  });

  it('can be written by the association’s coordinator, and then limits its consortia', () => {
    const story = proposed();
    const rule = { rule: 'MOST_MEMBERS', value: '17', clause: '§ 3', source: 'Civil code', startsAt: 1994 } as const;
    const written = story.does(WriteRulePack, { name: 'Association, Samara', rules: [rule] });
    const own = new ConsortiumStory(
      { until: 'PROPOSED', rulePackId: idIn(written, 'rulePackId'), members: 18 },
      story.world,
    );
    for (const member of own.members.slice(4))
      own.admit(member, { type: 'MemberAdmitted', data: { enterpriseId: member } });
    expect(own.members.map((member) => own.signs(member).refusal?.code).at(-1)).toBe('TOO_MANY_MEMBERS');
    expect(story.tries(WriteRulePack, { name: 'Mine', rules: [rule] }, treasurer).refusal?.code).toBe('NOT_PERMITTED');
  });
});
