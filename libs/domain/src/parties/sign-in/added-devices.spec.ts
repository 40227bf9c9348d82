import { systemActor, type PersonId } from '@jointly/kernel';
import { AssetStory, idIn } from '../../testing';
import { SignIn } from '../identity/commands';
import { RegisterPerson } from '../person/commands';
import { EndSession, RecordDeviceAdded } from '../person/sessions';
import { AddDevice } from './commands';

function withPerson() {
  const story = new AssetStory();
  const personId = idIn(story.does(RegisterPerson, { name: 'Hawi' }), 'personId') as PersonId;
  const getCode = () => idIn(story.does(AddDevice, { fromSessionId: 'session_phone' }, personId), 'sheetId');
  const signIn = (sheetId: string) =>
    story.tries(SignIn, { identity: `login_${sheetId}`, personId, sheetId }, personId).refusal?.code;
  return { story, personId, getCode, signIn };
}

describe('A code that adds a device', () => {
  it('works once, and only the newest does', () => {
    const { getCode, signIn } = withPerson();
    const first = getCode();
    const second = getCode();
    expect([first, second, second].map(signIn)).toEqual(['CODE_NOT_GOOD', undefined, 'CODE_USED']);
  });

  it('expires after ten minutes', () => {
    const { story, getCode, signIn } = withPerson();
    const code = getCode();
    story.wait(1 / 6);
    expect(signIn(code)).toBe('CODE_NOT_GOOD');
  });

  it('ends with the session that asked for it', () => {
    const { story, personId, getCode, signIn } = withPerson();
    const code = getCode();
    story.does(EndSession, { sessionId: 'session_phone' }, personId);
    expect(signIn(code)).toBe('CODE_NOT_GOOD');
    const added = { personId, sessionId: 'session_tablet', fromSessionId: 'session_phone' };
    expect(story.tries(RecordDeviceAdded, added, systemActor).refusal?.code).toBe('CODE_NOT_GOOD');
  });
});

describe('Signing a device out', () => {
  /** The tablet was added from the phone, and the laptop from the tablet. */
  function end(...endings: readonly { sessionId: string; isFromElsewhere?: boolean }[]) {
    const { story, personId } = withPerson();
    story.does(
      RecordDeviceAdded,
      { personId, sessionId: 'session_tablet', fromSessionId: 'session_phone' },
      systemActor,
    );
    story.does(
      RecordDeviceAdded,
      { personId, sessionId: 'session_laptop', fromSessionId: 'session_tablet' },
      systemActor,
    );
    return endings.map((ending) =>
      story.does(EndSession, ending, personId).events.map(({ data }) => data['sessionId']),
    );
  }

  it('from elsewhere ends all that were added from it, and not the one that added it', () => {
    expect(end({ sessionId: 'session_tablet', isFromElsewhere: true })).toEqual([['session_tablet', 'session_laptop']]);
  });

  it('on the device itself ends no other, and does not hide the rest from a later sign-out', () => {
    const endings = [{ sessionId: 'session_tablet' }, { sessionId: 'session_phone', isFromElsewhere: true }];
    expect(end(...endings)).toEqual([['session_tablet'], ['session_phone', 'session_laptop']]);
  });
});
