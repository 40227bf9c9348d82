import { systemActor, type PersonId } from '@jointly/kernel';
import { signInStream } from '../../framework/streams';
import { AssetStory, coordinator, idIn, testAssociation, treasurer } from '../../testing';
import { ConfirmFirstContacts } from '../contact/commands';
import { RegisterPerson } from '../person/commands';
import { RecordSignInCodeFailed, SendSignInCode } from './commands';
import type { SignInState } from './state';

function withPhone() {
  const story = new AssetStory();
  const personId = idIn(story.does(RegisterPerson, { name: 'Hawi', phone: '+251911234567' }), 'personId') as PersonId;
  story.does(ConfirmFirstContacts, { personId }, treasurer);
  const sendCode = () => {
    const sheetId = idIn(story.does(SendSignInCode, { personId, contact: 'PHONE' }, systemActor), 'sheetId');
    return { sheetId, personId, sentTo: 'PHONE' as const };
  };
  const failedCodes = () => story.world.state<SignInState>(signInStream(testAssociation)).failedCodes ?? [];
  return { story, sendCode, failedCodes };
}

describe('A sign-in code that could not be sent', () => {
  it('is listed as failed until the person is sent a new code', () => {
    const { story, sendCode, failedCodes } = withPhone();
    const code = sendCode();
    story.does(RecordSignInCodeFailed, code, systemActor);
    expect(failedCodes()).toEqual([code]);
    sendCode();
    expect(failedCodes()).toEqual([]);
  });

  it('does not count towards the limit of five codes a day', () => {
    const { story, sendCode } = withPhone();
    for (let count = 0; count < 5; count++) story.does(RecordSignInCodeFailed, sendCode(), systemActor);
    expect(sendCode().sheetId).toMatch(/^sheet_/);
  });

  it('is not listed as failed if the person was already sent a newer code', () => {
    const { story, sendCode, failedCodes } = withPhone();
    const older = sendCode();
    sendCode();
    story.does(RecordSignInCodeFailed, older, systemActor);
    expect(failedCodes()).toEqual([]);
  });

  it('can’t be recorded as failed by a coordinator, only by the server', () => {
    const { story, sendCode } = withPhone();
    expect(story.tries(RecordSignInCodeFailed, sendCode(), coordinator).refusal?.code).toBe('NOT_PERMITTED');
  });
});
