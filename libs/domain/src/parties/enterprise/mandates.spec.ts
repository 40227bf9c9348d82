import { days, later, type Instant } from '@jointly/kernel';
import {
  anHourLater,
  cda,
  coordinator,
  delegateAppointed,
  given,
  hawi,
  identityOf,
  memberPress,
  paper,
  personRegistered,
  press,
  associationWith,
  roleGranted,
  stranger,
  treasurer,
} from '../../testing';

import { AppointDelegate, ConfirmMandate, EndMandate } from './mandates';
import { actsFor } from '../../party-states/enterprise/state';

const association = associationWith();

describe('a delegate', () => {
  const known = { association, person: [personRegistered(hawi)] };
  const appointment = {
    enterpriseId: press,
    personId: hawi,
    identity: identityOf(hawi),
    scopes: ['COMMIT', 'VOTE'] as ('COMMIT' | 'VOTE')[],
    evidence: paper,
  };
  const { identity: _, evidence: _evidence, ...mandate } = appointment;
  const mandateId = expect.stringMatching(/^mandate_[0-9a-f]{32}$/) as string;
  const start = given(...memberPress()).known(known);

  it('is appointed by a coordinator only with a document that the enterprise signed', () => {
    const consent = { how: 'RECORDED_ON_BEHALF', evidence: paper };
    start
      .when(AppointDelegate, appointment)
      .then({ type: 'DelegateAppointed', data: { ...mandate, start: anHourLater, mandateId, consent } });
    const { evidence: _none, ...unsigned } = appointment;
    start.when(AppointDelegate, unsigned).refuses('EVIDENCE_NEEDED');
  });

  it('is appointed by a coordinator, or by another delegate within that delegate’s own mandate', () => {
    start.when(AppointDelegate, appointment, { actor: stranger }).refuses('NOT_PERMITTED');
    const byDelegate = (scopes: ('COMMIT' | 'VOTE')[], identity = identityOf(hawi), end?: Instant) =>
      given(...memberPress(delegateAppointed(stranger, { scopes, ...(end && { end }) })))
        .known(known)
        .when(AppointDelegate, { ...mandate, identity }, { actor: stranger });
    const consent = { how: 'DELEGATE', mandateId: `mandate_${stranger}` };
    byDelegate(['COMMIT', 'VOTE']).then({
      type: 'DelegateAppointed',
      data: { ...mandate, start: anHourLater, mandateId, consent },
    });
    expect(actsFor(byDelegate(['COMMIT', 'VOTE']).state(), hawi, anHourLater)).toBe(true);
    byDelegate(['COMMIT']).refuses('NOT_PERMITTED');
    byDelegate(['COMMIT', 'VOTE'], identityOf(hawi), later(anHourLater, days(9))).refuses('NOT_PERMITTED');
    byDelegate(['COMMIT', 'VOTE'], identityOf(coordinator)).refuses('SIGNS_IN_OTHERWISE');
  });

  it('can be appointed only if both the person and the enterprise are registered', () => {
    start.known({ person: [] }).when(AppointDelegate, appointment).refuses('NOT_FOUND');
    given().known(known).when(AppointDelegate, appointment).refuses('NOT_FOUND');
  });

  it('can’t be a cluster development agent', () => {
    start
      .known({ association: associationWith(roleGranted(hawi, 'CDA')) })
      .when(AppointDelegate, appointment)
      .refuses('CDA_IS_IMPARTIAL');
  });

  it.each([
    ['over already', { end: anHourLater }],
    ['over before it begins', { start: later(anHourLater, days(3)), end: later(anHourLater, days(2)) }],
  ])('is not appointed for a time that is %s', (_when, period) => {
    start.when(AppointDelegate, { ...appointment, ...period }).refuses('ENDS_IN_THE_PAST');
  });

  it('is refused if the mandate permits nothing (no scopes)', () => {
    start.when(AppointDelegate, { ...appointment, scopes: [] }).refuses('INVALID_INPUT');
  });

  describe('a delegate whom a coordinator appointed from a signed paper', () => {
    const signed = start.when(AppointDelegate, appointment);
    const { mandateId: id } = signed.events[0]!.data as { readonly mandateId: string };
    const confirmation = { enterpriseId: press, mandateId: id, personId: hawi, identity: identityOf(hawi) };
    const officers = associationWith(roleGranted(treasurer, 'TREASURER'), roleGranted(cda, 'CDA'));
    const waiting = signed.next.known({ association: officers, person: [personRegistered(hawi)] });
    const ending = { enterpriseId: press, mandateId: id };

    it('can’t act until a second person has confirmed the mandate', () => {
      expect(actsFor(signed.state(), hawi, anHourLater)).toBe(false);
      waiting.when(ConfirmMandate, confirmation).refuses('SAME_PERSON');
      waiting.when(ConfirmMandate, confirmation, { actor: hawi }).refuses('NOT_PERMITTED');
      waiting.when(ConfirmMandate, confirmation, { actor: stranger }).refuses('NOT_PERMITTED');
      const confirmed = waiting.when(ConfirmMandate, confirmation, { actor: treasurer });
      confirmed.then({ type: 'MandateConfirmed', data: ending });
      expect(actsFor(confirmed.state(), hawi, anHourLater)).toBe(true);
      confirmed.next
        .known({ association: officers, person: [personRegistered(hawi)] })
        .when(ConfirmMandate, confirmation, { actor: cda })
        .refuses('NOT_FOUND');
    });

    it('is not confirmed if the second person states the wrong login, unless the delegate is already an officer', () => {
      const other = { ...confirmation, identity: identityOf(coordinator) };
      waiting.when(ConfirmMandate, other, { actor: treasurer }).refuses('SIGNS_IN_OTHERWISE');
      // Two people have checked the login of an officer already.
      const withHer = associationWith(roleGranted(treasurer, 'TREASURER'), roleGranted(hawi, 'VERIFIER'));
      const known = { association: withHer, person: [personRegistered(hawi)] };
      const confirmed = signed.next.known(known).when(ConfirmMandate, other, { actor: treasurer });
      confirmed.then({ type: 'MandateConfirmed', data: ending });
    });

    it('can be rejected by anybody who could confirm the mandate', () => {
      const alone = given(...memberPress(...signed.events)).known({ association: officers });
      alone.when(EndMandate, ending, { actor: treasurer }).then({ type: 'MandateEnded', data: ending });
      alone.when(EndMandate, ending, { actor: stranger }).refuses('NOT_PERMITTED');
    });
  });
});
