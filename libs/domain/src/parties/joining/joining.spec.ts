import { daysAfter, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { enterpriseStream, personStream } from '../../framework/streams';
import { actsFor, isMember, type EnterpriseState } from '../../party-states/enterprise/state';
import { isContactConfirmed, type PersonState } from '../../party-states/person/state';
import {
  AssetStory,
  coordinator,
  delegateOf,
  enterpriseRegistered,
  identityOf,
  idIn,
  morning,
  personRegistered,
  testAssociation,
  treasurer,
} from '../../testing';
import { ConfirmMandate, EndMandate } from '../enterprise/mandates';
import { SignIn } from '../identity/commands';
import { RegisterPerson } from '../person/commands';
import { LetInByRequest } from './let-in';
import { EndJoinLink, OpenJoinLink } from './link';
import { AgreeToJoinRequest, AppointByRequest, ConfirmRequestedMandate } from './mandates';

const newFirm = 'enterprise_new' as EnterpriseId;

/** The coordinator has passed on Dan's request for the first member, or for a firm that is no member yet. */
function passedOn(isNewFirm = false) {
  const story = new AssetStory();
  const enterpriseId = isNewFirm ? newFirm : story.members[0]!;
  if (isNewFirm) story.world.tell(enterpriseStream(testAssociation, newFirm), enterpriseRegistered(newFirm));
  const personId = idIn(story.does(RegisterPerson, { name: 'Dan Reed' }), 'personId') as PersonId;
  const request = {
    enterpriseId,
    personId,
    requestId: 'request_1',
    lapsesAt: daysAfter(morning, 14),
    admits: isNewFirm,
  };
  const mandate = { enterpriseId, personId, mandateId: idIn(story.does(AppointByRequest, request), 'mandateId') };
  const firm = () => story.world.state<EnterpriseState>(enterpriseStream(testAssociation, enterpriseId));
  const confirm = (actor: PersonId, more = {}) =>
    story.tries(ConfirmRequestedMandate, { ...mandate, ...more }, actor).refusal?.code;
  const ids = { enterpriseId, mandateId: mandate.mandateId };
  return { story, request, mandate, ids, firm, confirm, delegate: delegateOf(enterpriseId) };
}

const withDelegate = { hasSignedInDelegate: true };

describe('The link by which people ask to join', () => {
  it('is made and ended by a coordinator or a treasurer, and lasts 14 days', () => {
    const story = new AssetStory();
    const member = delegateOf(story.members[0]!);
    expect(story.tries(OpenJoinLink, {}, member).refusal?.code).toBe('NOT_PERMITTED');
    const [opened] = story.does(OpenJoinLink, {}).events;
    expect(opened!.data['expiresAt']).toBe(daysAfter(opened!.occurredAt, 14));
    expect(story.tries(EndJoinLink, {}, member).refusal?.code).toBe('NOT_PERMITTED');
    expect(story.does(EndJoinLink, {}, treasurer).events).toMatchObject([{ type: 'JoinLinkEnded' }]);
    expect(story.tries(EndJoinLink, {}).refusal?.code).toBe('NOT_FOUND');
  });
});

describe('A mandate that a person asked for', () => {
  it('takes a second officer, and is confirmed neither by the firm’s delegate nor like a signed paper', () => {
    const { story, mandate, firm, confirm, delegate } = passedOn();
    expect([coordinator, mandate.personId, delegate].map((actor) => confirm(actor))).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      'NOT_PERMITTED',
    ]);
    expect(
      story.tries(ConfirmMandate, { ...mandate, identity: identityOf(mandate.personId) }, treasurer).refusal?.code,
    ).toBe('NOT_FOUND');
    expect(actsFor(firm(), mandate.personId, daysAfter(morning, 1))).toBe(false);
    expect(confirm(treasurer)).toBeUndefined();
    expect(actsFor(firm(), mandate.personId, daysAfter(morning, 1))).toBe(true);
  });

  it('admits a new firm only with the confirmation', () => {
    const { firm, confirm } = passedOn(true);
    expect(isMember(firm())).toBe(false);
    confirm(treasurer);
    expect(isMember(firm())).toBe(true);
  });

  it('waits a day if a delegate of the firm has signed in', () => {
    const { story, confirm } = passedOn();
    story.wait(23);
    expect(confirm(treasurer, withDelegate)).toBe('NOTICE_RUNS');
    story.wait(1);
    expect(confirm(treasurer, withDelegate)).toBeUndefined();
  });

  it('does not wait once that delegate has agreed', () => {
    const { story, ids, confirm, delegate } = passedOn();
    expect(story.tries(AgreeToJoinRequest, ids, delegateOf(story.members[1]!)).refusal?.code).toBe('NOT_PERMITTED');
    story.does(AgreeToJoinRequest, ids, delegate);
    expect(confirm(treasurer, withDelegate)).toBeUndefined();
  });

  it('is given against the delegate’s refusal only if both officers overrule it', () => {
    const { story, request, ids, confirm, delegate } = passedOn();
    story.does(EndMandate, ids, delegate);
    expect(confirm(treasurer)).toBe('NOT_FOUND');
    expect(story.tries(AppointByRequest, request).refusal?.code).toBe('ALREADY_DECIDED');
    const mandateId = idIn(story.does(AppointByRequest, { ...request, overrules: true }), 'mandateId');
    expect(story.tries(EndMandate, { ...ids, mandateId }, delegate).refusal?.code).toBe('NOT_PERMITTED');
    expect(confirm(treasurer, { ...withDelegate, mandateId })).toBeUndefined();
  });

  it('is passed on once at a time, and again after the coordinator has taken it back', () => {
    const { story, request, ids } = passedOn();
    expect(story.tries(AppointByRequest, request).refusal?.code).toBe('NOT_FOUND');
    story.does(EndMandate, ids);
    expect(story.tries(AppointByRequest, request).refusal).toBeUndefined();
  });

  it('lapses with its request', () => {
    const { story, ids, confirm } = passedOn();
    story.wait(14 * 24);
    expect(confirm(treasurer)).toBe('NOT_FOUND');
    expect(story.world.log.at(-1)).toMatchObject({ type: 'MandateEnded', data: { ...ids, isLapsed: true } });
  });
});

describe('Signing in after a request', () => {
  const signIn = ({ story, mandate: { personId, mandateId: sheetId } }: ReturnType<typeof passedOn>) =>
    story.tries(SignIn, { identity: identityOf(personId), personId, sheetId }, personId).refusal?.code;

  it('takes the second officer, who also confirms the typed contacts, and works once', () => {
    const scene = passedOn();
    const { story, mandate } = scene;
    expect(signIn(scene)).toBe('CODE_NOT_GOOD');
    expect(story.tries(LetInByRequest, mandate).refusal?.code).toBe('SAME_PERSON');
    story.does(LetInByRequest, { ...mandate, phone: '+251911223344', email: 'dan@example.org' }, treasurer);
    const person = story.world.state<PersonState>(personStream(testAssociation, mandate.personId));
    expect([isContactConfirmed(person, 'PHONE'), isContactConfirmed(person, 'EMAIL')]).toEqual([true, true]);
    expect([signIn(scene), signIn(scene)]).toEqual([undefined, 'CODE_USED']);
  });

  it('is possible for 14 days', () => {
    const scene = passedOn();
    scene.story.does(LetInByRequest, scene.mandate, treasurer);
    scene.story.wait(14 * 24);
    expect(signIn(scene)).toBe('CODE_NOT_GOOD');
  });

  it('is never possible as somebody with a role or a login', () => {
    const { story, request, mandate } = passedOn();
    story.grant(mandate.personId, 'VERIFIER');
    expect(story.tries(LetInByRequest, mandate, treasurer).refusal?.code).toBe('SIGNS_IN_OTHERWISE');
    const personId = 'person_with_login' as PersonId;
    story.world.tell(personStream(testAssociation, personId), personRegistered(personId));
    const mandateId = idIn(story.does(AppointByRequest, { ...request, personId, requestId: 'request_2' }), 'mandateId');
    expect(story.tries(LetInByRequest, { ...mandate, personId, mandateId }, treasurer).refusal?.code).toBe(
      'SIGNS_IN_OTHERWISE',
    );
  });
});
