import { days, later, money, platform, type Instant, type PersonId } from '@jointly/kernel';
import {
  anHourLater,
  coordinator,
  founded,
  given,
  hawi,
  operator,
  operatorAppointed,
  personRegistered,
  associationWith,
  roleGranted,
  stranger,
  treasurer,
} from '../../testing';
import { CreateAssociation } from './commands';
import { ChangeRules } from './rule-changes';
import { GrantRole, RevokeRole } from './officers';
import { foundingRules } from '../../party-states/association/rules';
import { roleSchema, type Role } from '../../party-states/association/roles';

const tomorrow = later(anHourLater, days(1));

describe('an association', () => {
  const profile = { name: 'REOP plc', currency: 'ETB', timeZone: 'Africa/Addis_Ababa' };
  const officers = [{ personId: treasurer, role: 'TREASURER' as const }];
  const creation = { ...profile, personId: coordinator, officers };
  const start = given().known({
    platform: [operatorAppointed],
    person: [personRegistered(coordinator)],
    [`officer:${treasurer}`]: [personRegistered(treasurer)],
  });
  const roles = [roleGranted(coordinator, 'COORDINATOR'), roleGranted(treasurer, 'TREASURER')];
  const created = (change: Partial<Parameters<typeof CreateAssociation.decide>[0]['data']>) =>
    start.when(CreateAssociation, { ...creation, ...change }, { actor: operator });

  it('is founded by an operator with default rules, a first coordinator and a second person', () => {
    created({}).then(founded(), ...roles);
  });

  it('needs a second officer at its founding, so that nobody checks their own work', () => {
    const beside = (personId: PersonId, role: Role) =>
      given()
        .known({ platform: [operatorAppointed], person: [personRegistered(coordinator)] })
        .when(CreateAssociation, { ...creation, officers: [{ personId, role }] }, { actor: operator });
    beside(coordinator, 'TREASURER').refuses('SAME_PERSON');
    beside(coordinator, 'AUDITOR').refuses('AUDIT_NOT_BOUNDED');
    beside(stranger, 'TREASURER').refuses('NOT_FOUND');
  });

  it('can be founded with rules other than the defaults', () => {
    start
      .when(CreateAssociation, { ...creation, rules: { graceDays: 7 } }, { actor: operator })
      .then(founded({ graceDays: 7 }), ...roles);
  });

  it('can’t set rules in a currency that is not its own', () => {
    start
      .when(CreateAssociation, { ...creation, rules: { paymentReference: money(1, 'XOF') } }, { actor: operator })
      .refuses('CURRENCY_MISMATCH');
  });

  it('is founded by nobody but an operator', () => {
    start.when(CreateAssociation, creation, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('can’t be founded a second time', () => {
    const again = given(founded()).known({ platform: [operatorAppointed] });
    again.when(CreateAssociation, creation, { actor: operator }).refuses('ASSOCIATION_EXISTS');
  });

  it('can’t be founded under the id of the platform', () => {
    start.when(CreateAssociation, creation, { actor: operator, association: platform }).refuses('ASSOCIATION_EXISTS');
  });

  it('needs a coordinator who is registered', () => {
    given()
      .known({ platform: [operatorAppointed] })
      .when(CreateAssociation, creation, { actor: operator })
      .refuses('NOT_FOUND');
  });

  it.each([
    ['UNKNOWN_CURRENCY', { currency: 'ABC' }],
    ['UNKNOWN_CURRENCY', { currency: 'XXX' }],
    ['UNKNOWN_TIME_ZONE', { timeZone: 'Africa/Atlantis' }],
    ['UNKNOWN_TIME_ZONE', { timeZone: 'EAT' }],
    ['UNKNOWN_LOCALE', { locale: 'not a language' }],
    ['INVALID_INPUT', { currency: 'birr' }],
    ['INVALID_INPUT', { name: 'x'.repeat(201) }],
    ['INVALID_INPUT', { name: '' }],
  ])('is refused with %s for %j', (code, change) => {
    created(change).refuses(code);
  });

  it('gives its operator no rights after the founding', () => {
    given(...associationWith())
      .known({ person: [personRegistered(stranger)] })
      .when(GrantRole, { personId: stranger, role: 'TREASURER' }, { actor: operator })
      .refuses('NOT_PERMITTED');
  });
});

describe('the rules of an association', () => {
  const costLimit = money(50_000, 'ETB');
  const changed = { type: 'RulesChanged', data: { rules: { ...foundingRules('ETB'), costLimit, version: 2 } } };

  it('can be changed one at a time by a coordinator, and each change raises their version', () => {
    const start = given(...associationWith());
    start.when(ChangeRules, { costLimit }).then(changed);
    const both = { ...changed.data.rules, awardApprovals: 7, version: 3 };
    given(...associationWith(), changed)
      .when(ChangeRules, { awardApprovals: 7 })
      .then({ type: 'RulesChanged', data: { rules: both } });
  });

  it('can’t be changed by a person without a role', () => {
    given(...associationWith())
      .when(ChangeRules, { costLimit }, { actor: stranger })
      .refuses('NOT_PERMITTED');
  });

  it('are refused with an amount in another currency than the association’s', () => {
    const { refusal } = given(...associationWith()).when(ChangeRules, { paymentReference: money(1000, 'XOF') });
    expect(refusal).toMatchObject({ code: 'CURRENCY_MISMATCH', field: 'paymentReference' });
  });

  it.each([
    ['an award that nobody else approves', { awardApprovals: 0 }],
    ['a negative limit', { directAwardLimit: money(-1, 'ETB') }],
    ['a share above one', { minimumMembershipShare: '1.5' }],
  ])('can’t allow %s', (_what, change) => {
    given(...associationWith())
      .when(ChangeRules, change)
      .refuses('INVALID_INPUT');
  });

  it('can’t be changed for an association that does not exist', () => {
    given().when(ChangeRules, { costLimit }).refuses('NOT_FOUND');
  });
});

describe('a role', () => {
  const known = { person: [personRegistered(hawi)] };
  const granting = (role: Role, ...before: ReturnType<typeof roleGranted>[]) =>
    given(...associationWith(...before))
      .known(known)
      .when(GrantRole, { personId: hawi, role });

  const awaitsConfirmation = { awaitsConfirmation: true };

  it.each((Object.keys(roleSchema.words) as Role[]).filter((role) => role !== 'AUDITOR'))(
    '%s is given by a coordinator, and waits for a second person',
    (role) => {
      granting(role).then(roleGranted(hawi, role, awaitsConfirmation));
    },
  );

  it('is refused for a person who is not registered', () => {
    given(...associationWith())
      .when(GrantRole, { personId: hawi, role: 'TREASURER' })
      .refuses('NOT_FOUND');
  });

  it('does not go to a person whose data was erased', () => {
    const erased = { type: 'EntryErased', data: { subjectId: hawi, reason: 'OBJECTION' } };
    given(...associationWith())
      .known({ person: [personRegistered(hawi), erased] })
      .when(GrantRole, { personId: hawi, role: 'TREASURER' })
      .refuses('NOT_FOUND');
  });

  it('gives no authority after its end', () => {
    const before = [founded(), roleGranted(hawi, 'COORDINATOR', { end: tomorrow })];
    const grant = { personId: hawi, role: 'TREASURER' as const };
    const start = given(...before).known(known);
    start.when(GrantRole, grant, { actor: hawi }).then(roleGranted(hawi, 'TREASURER', awaitsConfirmation));
    start.when(GrantRole, grant, { actor: hawi, now: tomorrow }).refuses('NOT_PERMITTED');
  });

  it('can’t end before it begins', () => {
    given(...associationWith())
      .known(known)
      .when(GrantRole, { personId: hawi, role: 'VERIFIER', end: anHourLater })
      .refuses('ENDS_IN_THE_PAST');
  });

  it.each(['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'] as const)(
    '%s can’t be combined with the role of a cluster development agent, in either order',
    (role) => {
      granting(role, roleGranted(hawi, 'CDA')).refuses('CDA_IS_IMPARTIAL');
      granting('CDA', roleGranted(hawi, role)).refuses('CDA_IS_IMPARTIAL');
    },
  );

  it('can be given up by its holder', () => {
    const revocation = { personId: hawi, role: 'TREASURER' as const, reason: 'Term is over.' };
    given(...associationWith(roleGranted(hawi, 'TREASURER')))
      .when(RevokeRole, revocation, { actor: hawi })
      .then({ type: 'RoleRevoked', data: revocation });
    given(...associationWith())
      .when(RevokeRole, revocation)
      .refuses('ROLE_NOT_HELD');
    given(...associationWith(roleGranted(hawi, 'TREASURER')))
      .when(RevokeRole, { personId: coordinator, role: 'COORDINATOR' }, { actor: hawi })
      .refuses('NOT_PERMITTED');
  });

  it('is revoked without recording anything personal if its holder was erased', () => {
    const erased = { type: 'EntryErased', data: { subjectId: hawi, reason: 'OBJECTION' } };
    const revocation = { personId: hawi, role: 'TREASURER' as const };
    const start = given(...associationWith(roleGranted(hawi, 'TREASURER'))).known({
      person: [personRegistered(hawi), erased],
    });
    start.when(RevokeRole, { ...revocation, reason: 'Left.' }).refuses('PERSON_ERASED');
    expect(start.when(RevokeRole, revocation).events).toMatchObject([{ data: { said: revocation } }]);
  });

  it('gives no authority once it is revoked', () => {
    given(...associationWith(roleGranted(hawi, 'COORDINATOR')))
      .when(RevokeRole, { personId: hawi, role: 'COORDINATOR' }, { actor: hawi })
      .next.known(known)
      .when(GrantRole, { personId: hawi, role: 'TREASURER' }, { actor: hawi })
      .refuses('NOT_PERMITTED');
  });
});

describe('the role of the last coordinator', () => {
  const temporary = roleGranted(hawi, 'COORDINATOR', { end: tomorrow });

  it('can’t be revoked', () => {
    given(...associationWith())
      .when(RevokeRole, { personId: coordinator, role: 'COORDINATOR' })
      .refuses('LAST_COORDINATOR');
  });

  it('can’t be revoked if the only other coordinator’s role has an end date', () => {
    given(...associationWith(temporary))
      .when(RevokeRole, { personId: coordinator, role: 'COORDINATOR' })
      .refuses('LAST_COORDINATOR');
  });

  it('can’t be given an end date', () => {
    given(...associationWith())
      .known({ person: [personRegistered(coordinator)] })
      .when(GrantRole, { personId: coordinator, role: 'COORDINATOR', end: tomorrow })
      .refuses('LAST_COORDINATOR');
  });

  it('can be revoked once there is another coordinator without an end date', () => {
    given(...associationWith(roleGranted(hawi, 'COORDINATOR')))
      .when(RevokeRole, { personId: coordinator, role: 'COORDINATOR' })
      .then({ type: 'RoleRevoked', data: { personId: coordinator, role: 'COORDINATOR' } });
  });
});

describe('an auditor', () => {
  const scope = { purpose: 'Audit of the year 2026' };
  const grant = (more: { scope?: typeof scope; end?: Instant }, role: Role = 'AUDITOR') =>
    given(...associationWith())
      .known({ person: [personRegistered(hawi)] })
      .when(GrantRole, { personId: hawi, role, ...more });

  it('is appointed with a scope to audit and an end date', () => {
    const given = { scope, end: tomorrow, awaitsConfirmation: true };
    grant({ scope, end: tomorrow }).then(roleGranted(hawi, 'AUDITOR', given));
  });

  it('is not appointed without a scope or without an end', () => {
    grant({ scope }).refuses('AUDIT_NOT_BOUNDED');
    grant({ end: tomorrow }).refuses('AUDIT_NOT_BOUNDED');
  });

  it('is the only role that can be given a scope', () => {
    grant({ scope }, 'VERIFIER').refuses('SCOPE_NOT_ALLOWED');
  });
});
