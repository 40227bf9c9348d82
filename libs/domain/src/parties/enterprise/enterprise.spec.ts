import { days, later, type DomainEvent, type EnterpriseId } from '@jointly/kernel';
import {
  anHourLater,
  clusterCreated,
  delegateAppointed,
  enterpriseRegistered,
  given,
  hawi,
  identityOf,
  memberAdmitted,
  memberId,
  PurchaseStory,
  memberPress,
  oilCluster,
  personRegistered,
  press,
  associationWith,
  stranger,
} from '../../testing';
import { EraseEntry } from '../entry/erasure';
import { AdmitMember, EndMembership, RegisterEnterprise } from './commands';
import { AppointDelegate, EndMandate } from './mandates';
import { actsFor, everMandated, type EnterpriseState } from '../../party-states/enterprise/state';

const association = associationWith();
const leaving = { enterpriseId: press, reason: 'Closed its doors.' };

const registration = {
  enterpriseId: press,
  legalIdentity: 'r'.repeat(43),
  name: 'Tolosa Oil Press',
  kind: 'FIRM' as const,
  size: 'MICRO' as const,
  clusterId: oilCluster,
  sector: 'Edible oil',
};

describe('registering an enterprise', () => {
  const reserved = { type: 'LegalIdentityReserved', data: { enterpriseId: press } };
  const known = { association, cluster: [clusterCreated], legalIdentity: [reserved] };

  it('records the enterprise once its legal identity has been reserved', () => {
    given().known(known).when(RegisterEnterprise, registration).then(enterpriseRegistered());
  });

  it('is permitted only to a coordinator', () => {
    given().known(known).when(RegisterEnterprise, registration, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('is refused unless its legal identity was reserved first', () => {
    given()
      .known({ ...known, legalIdentity: [] })
      .when(RegisterEnterprise, registration)
      .refuses('LEGAL_IDENTITY_NOT_RESERVED');
  });

  it('refuses a second record with the same registration number, so that a history can’t be dropped', () => {
    given()
      .known(known)
      .when(RegisterEnterprise, { ...registration, enterpriseId: 'enterprise_clean' as EnterpriseId })
      .refuses('ALREADY_REGISTERED');
  });

  it('is refused the second time', () => {
    given(enterpriseRegistered()).known(known).when(RegisterEnterprise, registration).refuses('ALREADY_REGISTERED');
  });

  it('needs a cluster of the association', () => {
    given()
      .known({ ...known, cluster: [] })
      .when(RegisterEnterprise, registration)
      .refuses('NOT_FOUND');
  });

  it.each([
    ['name', { name: 'x'.repeat(201) }],
    ['size', { size: 'HUGE' as 'MICRO' }],
    ['sector', { sector: '' }],
  ])('is refused with an invalid %s', (field, change) => {
    const { refusal } = given()
      .known(known)
      .when(RegisterEnterprise, { ...registration, ...change });
    expect(refusal).toMatchObject({ code: 'INVALID_INPUT', field });
  });
});

describe('a membership', () => {
  const known = { association };

  it('begins with admission by a coordinator', () => {
    const start = given(enterpriseRegistered()).known(known);
    start.when(AdmitMember, { enterpriseId: press }).then(memberAdmitted());
    start.when(AdmitMember, { enterpriseId: press }, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('needs a registered enterprise that is not a member yet', () => {
    given().known(known).when(AdmitMember, { enterpriseId: press }).refuses('NOT_FOUND');
    given(...memberPress())
      .known(known)
      .when(AdmitMember, { enterpriseId: press })
      .refuses('ALREADY_A_MEMBER');
  });

  it('is only proposed for ending, not ended at once, when a coordinator sends EndMembership', () => {
    const { events } = given(...memberPress())
      .known(known)
      .when(EndMembership, leaving);
    expect(events).toMatchObject([{ type: 'ChangeProposed', data: { subjectId: press, reason: leaving.reason } }]);
    given(...memberPress())
      .known(known)
      .when(EndMembership, { ...leaving, reason: ' ' })
      .refuses('INVALID_INPUT');
  });

  it('is ended by a coordinator', () => {
    given(...memberPress())
      .known(known)
      .when(EndMembership, leaving, { actor: hawi })
      .refuses('NOT_PERMITTED');
  });

  it('can’t be ended for a non-member', () => {
    given(enterpriseRegistered()).known(known).when(EndMembership, leaving).refuses('NOT_A_MEMBER');
    given().known(known).when(EndMembership, leaving).refuses('NOT_FOUND');
  });
});

describe('a mandate', () => {
  const ending = { enterpriseId: press, mandateId: `mandate_${hawi}` };
  const ended = { type: 'MandateEnded', data: ending };
  const start = given(...memberPress(delegateAppointed(hawi))).known({ association });

  it('is ended by a coordinator or by its holder', () => {
    start.when(EndMandate, ending).then(ended);
    start.when(EndMandate, ending, { actor: hawi }).then(ended);
    start.when(EndMandate, ending, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('can’t be ended for an unknown enterprise', () => {
    given().known({ association }).when(EndMandate, ending).refuses('NOT_FOUND');
  });

  it('can’t be ended twice', () => {
    start.when(EndMandate, ending).next.when(EndMandate, ending, { key: 'again' }).refuses('NOT_FOUND');
  });

  it('gives no right to act once it has ended, but stays on record', () => {
    const end = later(anHourLater, days(1));
    const state = (...more: readonly DomainEvent[]) =>
      given(...memberPress(delegateAppointed(hawi, { end }), ...more))
        .known({ association: associationWith() })
        .when(EndMembership, leaving)
        .state<EnterpriseState>();
    expect([anHourLater, end].map((now) => actsFor(state(), hawi, now))).toEqual([true, false]);
    expect(actsFor(state(ended), hawi, anHourLater)).toBe(false);
    expect([state(), state(ended)].map((known) => everMandated(known, hawi))).toEqual([true, true]);
    expect(everMandated(state(), stranger)).toBe(false);
  });
});

describe('erasing an enterprise', () => {
  const erasure = { id: press, reason: 'OBJECTION' as const };
  const erased = { type: 'EntryErased', data: { subjectId: press, reason: 'OBJECTION' } };
  const left = { type: 'MembershipEnded', data: leaving };
  const start = given(...memberPress(delegateAppointed(hawi), left)).known({ association });

  it('is permitted only to a coordinator, and only once the enterprise is no longer a member', () => {
    start.when(EraseEntry, erasure).then(erased);
    start.when(EraseEntry, erasure, { actor: hawi }).refuses('NOT_PERMITTED');
    given(...memberPress())
      .known({ association })
      .when(EraseEntry, erasure)
      .refuses('STILL_A_MEMBER');
    given().known({ association }).when(EraseEntry, erasure).refuses('NOT_FOUND');
  });

  const member = memberId(1);
  const leaves = (story: PurchaseStory) => {
    story.does(EndMembership, { enterpriseId: member, reason: 'Moved.' });
    return story;
  };
  const erases = (story: PurchaseStory) => story.tries(EraseEntry, { id: member, reason: 'OBJECTION' });

  it('is refused while it owes money, is owed money, or a payment waits for confirmation', () => {
    const code = (deals: (story: PurchaseStory) => unknown) => {
      const story = new PurchaseStory();
      deals(story);
      return erases(leaves(story)).refusal?.code;
    };
    expect(code((story) => story.charge())).toBe('ACCOUNT_OPEN');
    expect(code((story) => story.charge().pay(member, 9_000_00))).toBeUndefined();
    const paidTooMuch = (story: PurchaseStory) => story.charge().pay(member, 9_010_00) && story;
    expect(code(paidTooMuch)).toBe('ACCOUNT_OPEN');
    expect(code((story) => paidTooMuch(story).pay(member, 10_00, { direction: 'OUT' }))).toBeUndefined();
    expect(code((story) => story.enter(member, 1000_00))).toBe('ACCOUNT_OPEN');
    expect(code((story) => story.reject(story.enter(member, 1000_00)))).toBeUndefined();
  });

  it('changes nothing the second time, even after a new charge', () => {
    const story = leaves(new PurchaseStory().order().deliver('600'));
    const nothing = { refusal: undefined, events: [] };
    expect([erases(story).events.length, erases(story)]).toEqual([1, nothing]);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    expect(story.owes(member)).toBe(9_000_00);
    expect(erases(story)).toEqual(nothing);
  });

  it('blocks new records about it, and ends its mandates', () => {
    const after = start.when(EraseEntry, erasure);
    const delegate = { enterpriseId: press, personId: hawi, identity: identityOf(hawi), scopes: ['VOTE'] as 'VOTE'[] };
    after.next.when(AdmitMember, { enterpriseId: press }).refuses('ENTERPRISE_ERASED');
    after.next.when(EndMembership, leaving).refuses('ENTERPRISE_ERASED');
    after.next
      .known({ person: [personRegistered(hawi)] })
      .when(AppointDelegate, delegate)
      .refuses('ENTERPRISE_ERASED');
    after.next.when(EndMandate, { enterpriseId: press, mandateId: `mandate_${hawi}` }).refuses('ENTERPRISE_ERASED');
    expect(actsFor(after.state(), hawi, anHourLater)).toBe(false);
    expect(everMandated(after.state(), hawi)).toBe(true);
  });

  it('does not allow the same enterprise to be registered again as new', () => {
    const reserved = { type: 'LegalIdentityReserved', data: { enterpriseId: press } };
    given(enterpriseRegistered(), erased)
      .known({ association, cluster: [clusterCreated], legalIdentity: [reserved] })
      .when(RegisterEnterprise, registration)
      .refuses('ALREADY_REGISTERED');
  });
});
