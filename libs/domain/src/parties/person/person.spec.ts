import { later, platform, systemActor } from '@jointly/kernel';
import {
  anHourLater,
  coordinator,
  given,
  hawi,
  operator,
  operatorAppointed,
  personRegistered,
  associationWith,
  roleGranted,
  stranger,
} from '../../testing';
import { EraseEntry } from '../entry/erasure';
import { RegisterPerson } from './commands';

const known = { association: associationWith(), platform: [operatorAppointed] };
const contact = { name: 'Hawi Tolosa', phone: '+251911234567', email: 'hawi@example.org' };
const registered = {
  type: 'PersonRegistered',
  data: { personId: expect.stringMatching(/^person_[0-9a-f]{32}$/) as string, ...contact },
};

describe('registering a person', () => {
  it('is allowed for a coordinator, and refused for a person without a role', () => {
    given().known(known).when(RegisterPerson, contact).then(registered);
    given().known(known).when(RegisterPerson, contact, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('is allowed for an operator only before the association exists', () => {
    given()
      .known({ platform: [operatorAppointed] })
      .when(RegisterPerson, contact, { actor: operator })
      .then(registered);
    given().known(known).when(RegisterPerson, contact, { actor: operator }).refuses('ASSOCIATION_EXISTS');
  });

  it('is allowed for the system itself while no operator has been appointed', () => {
    given().when(RegisterPerson, contact, { actor: systemActor, association: platform }).then(registered);
    given().when(RegisterPerson, contact, { actor: stranger, association: platform }).refuses('NOT_PERMITTED');
  });

  it('records nothing if the same command is repeated', () => {
    given().known(known).when(RegisterPerson, contact).next.when(RegisterPerson, contact).then();
  });

  it.each([
    ['phone', { ...contact, phone: '0911' }],
    ['email', { ...contact, email: 'hawi' }],
    ['name', { ...contact, name: ' ' }],
    ['name', { ...contact, name: '\u200b\u2060' }],
    ['name', { ...contact, name: '\u3164' }],
    ['name', { ...contact, name: '\u{e0041}' }],
  ])('refuses an invalid %s by the field’s name, without echoing the value', (field, data) => {
    const { refusal } = given().known(known).when(RegisterPerson, data);
    expect(refusal).toMatchObject({ code: 'INVALID_INPUT', field });
    expect(refusal!.message).not.toContain('0911');
  });
});

describe('erasing a person', () => {
  const erasure = { id: hawi, reason: 'CONSENT_WITHDRAWN' as const };
  const erased = { type: 'EntryErased', data: { subjectId: hawi, reason: 'CONSENT_WITHDRAWN' } };
  const start = given(personRegistered(hawi)).known(known);

  it('is allowed for the person themselves and for a coordinator', () => {
    start.when(EraseEntry, erasure, { actor: hawi }).then(erased);
    start.when(EraseEntry, erasure).then(erased);
  });

  it('is refused if the sender is somebody else and has no role', () => {
    start.when(EraseEntry, erasure, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('changes nothing the second time', () => {
    start.when(EraseEntry, erasure).next.when(EraseEntry, erasure, { key: 'again' }).then();
  });

  it('is refused for an unknown person', () => {
    given().known(known).when(EraseEntry, erasure).refuses('NOT_FOUND');
  });

  it('is refused until all their roles are revoked', () => {
    const self = { id: coordinator, reason: 'OBJECTION' as const };
    const two = associationWith(roleGranted(hawi, 'COORDINATOR'));
    const { refusal } = given(personRegistered(coordinator))
      .known({ ...known, association: two })
      .when(EraseEntry, self);
    expect(refusal).toMatchObject({ code: 'HOLDS_ROLES', message: expect.stringContaining('coordinator') as string });
    const revoked = { type: 'RoleRevoked', data: { personId: coordinator, role: 'COORDINATOR' } };
    given(personRegistered(coordinator))
      .known({ ...known, association: [...two, revoked] })
      .when(EraseEntry, self)
      .then({ type: 'EntryErased', data: { subjectId: coordinator, reason: 'OBJECTION' } });
  });

  it('is not blocked by a role that has expired', () => {
    const audit = roleGranted(hawi, 'AUDITOR', { scope: { purpose: 'Audit of 2025' }, end: anHourLater });
    const auditor = start.known({ ...known, association: associationWith(audit) });
    auditor.when(EraseEntry, erasure, { now: later(anHourLater, -1) }).refuses('HOLDS_ROLES');
    auditor.when(EraseEntry, erasure).then(erased);
  });
});
