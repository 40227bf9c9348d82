import { systemActor, type PersonId } from '@jointly/kernel';
import { AssetStory, coordinator, delegateOf, idIn, stranger, treasurer } from '../../testing';
import { ConfirmContact, ConfirmFirstContacts } from '../contact/commands';
import { CorrectEntry } from '../entry/commands';
import { SignIn } from '../identity/commands';
import { RegisterPerson, SignOutEverywhere } from '../person/commands';
import { GiveOwnSignInCode, SendSignInCode } from '../sign-in/commands';
import { CancelLostPhone, ConfirmLostPhone, ReportLostPhone } from './commands';

/** Hawi has a confirmed number, and the treasurer has reported her phone lost. */
function reported() {
  const story = new AssetStory();
  const personId = idIn(story.does(RegisterPerson, { name: 'Hawi', phone: '+251911234567' }), 'personId') as PersonId;
  story.does(ConfirmFirstContacts, { personId }, treasurer);
  const answer = story.does(ReportLostPhone, { personId }, treasurer);
  const [memberId, otherId] = story.members;
  const report = { personId, reportId: idIn(answer, 'reportId') };
  const signIn = (sheetId: string) =>
    story.tries(SignIn, { identity: `login_${sheetId}`, personId, sheetId }, personId).refusal?.code;
  return {
    story,
    personId,
    answer,
    report,
    signIn,
    confirm: () => story.does(ConfirmLostPhone, { ...report, memberId: memberId! }, delegateOf(memberId!)),
    object: () => story.tries(CancelLostPhone, { ...report, memberId: otherId! }, delegateOf(otherId!)).refusal?.code,
    getsCodes: () => !story.tries(SendSignInCode, { personId, contact: 'PHONE' }, systemActor).refusal,
  };
}

describe('A person who has lost their phone', () => {
  it('is sent no more sign-in codes once the report of the loss is confirmed', () => {
    const { answer, confirm, getsCodes } = reported();
    expect([answer.events.at(-1)!.type, getsCodes()]).toEqual(['SignedOutEverywhere', true]);
    expect([confirm().events.at(-1)!.type, getsCodes()]).toEqual(['SignedOutEverywhere', false]);
  });

  it('can sign in with a one-time replacement code a day after the report is confirmed', () => {
    const { story, report, confirm, signIn } = reported();
    story.wait(30);
    expect(signIn(report.reportId)).toBe('CODE_NOT_GOOD');
    confirm();
    story.wait(23);
    expect(signIn(report.reportId)).toBe('CODE_NOT_GOOD');
    story.wait(1);
    expect([signIn(report.reportId), signIn(report.reportId)]).toEqual([undefined, 'CODE_USED']);
  });

  it('gets sign-in codes again once a new number is confirmed', () => {
    const { story, personId, confirm, getsCodes } = reported();
    confirm();
    const contactId = idIn(story.does(CorrectEntry, { id: personId, phone: '+251922000001' }), 'contactId');
    story.wait(1).does(ConfirmContact, { personId, contact: 'PHONE', contactId }, treasurer);
    expect(getsCodes()).toBe(true);
  });

  it('can’t sign in with a code that they created before they were signed out everywhere', () => {
    const { story, personId, signIn } = reported();
    const sheetId = idIn(story.wait(1).does(GiveOwnSignInCode, {}, personId), 'sheetId');
    story.wait(1).does(SignOutEverywhere, { personId });
    expect(signIn(sheetId)).toBe('CODE_NOT_GOOD');
  });
});

describe('The report of a lost phone', () => {
  it('can be confirmed only by a second authorised person, and only within three days', () => {
    const { story, personId, report } = reported();
    const confirms = (by: PersonId) => story.tries(ConfirmLostPhone, report, by).refusal?.code;
    expect([treasurer, personId, stranger].map(confirms)).toEqual(['SAME_PERSON', 'NOT_PERMITTED', 'NOT_PERMITTED']);
    story.wait(72);
    expect(confirms(coordinator)).toBe('NOT_FOUND');
  });

  it('has its replacement sign-in code refused once another member objects to the report', () => {
    const { story, report, confirm, object, signIn, getsCodes } = reported();
    confirm();
    expect(object()).toBeUndefined();
    story.wait(24);
    expect([signIn(report.reportId), getsCodes()]).toEqual(['CODE_NOT_GOOD', true]);
  });

  it('can’t be cancelled from the lost phone before it is confirmed', () => {
    const { story, personId, report, confirm } = reported();
    const cancels = () => story.tries(CancelLostPhone, report, personId).refusal?.code;
    expect(cancels()).toBe('NOT_PERMITTED');
    confirm();
    expect(cancels()).toBeUndefined();
  });

  it('keeps sign-in codes from going to the old number, even after a later report is cancelled', () => {
    const { story, personId, report, confirm, object, signIn, getsCodes } = reported();
    confirm();
    story.wait(96);
    expect([signIn(report.reportId), object()]).toEqual(['CODE_NOT_GOOD', 'NOT_PERMITTED']);
    const reportId = idIn(story.does(ReportLostPhone, { personId }, treasurer), 'reportId');
    story.does(CancelLostPhone, { personId, reportId }, treasurer);
    expect(getsCodes()).toBe(false);
  });
});
