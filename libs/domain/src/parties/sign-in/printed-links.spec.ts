import { systemActor, type PersonId } from '@jointly/kernel';
import { AssetStory, coordinator, idIn, treasurer } from '../../testing';
import { SignIn } from '../identity/commands';
import { RegisterPerson, SignOutEverywhere } from '../person/commands';
import { PrintSignInLink } from './commands';

function withLink() {
  const story = new AssetStory();
  const personId = idIn(story.does(RegisterPerson, { name: 'Hawi' }), 'personId') as PersonId;
  const sheetId = idIn(story.does(PrintSignInLink, { personId }, systemActor), 'sheetId');
  const signIn = () => story.tries(SignIn, { identity: `login_${sheetId}`, personId, sheetId }, personId).refusal?.code;
  return { story, personId, signIn };
}

describe('A sign-in link printed on the server’s command line', () => {
  it('signs in a person who has no login, once', () => {
    const { signIn } = withLink();
    expect([signIn(), signIn()]).toEqual([undefined, 'CODE_USED']);
  });

  it('can’t be created by an officer, or by the person whom it signs in', () => {
    const { story, personId } = withLink();
    for (const actor of [coordinator, treasurer, personId])
      expect(story.tries(PrintSignInLink, { personId }, actor).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('expires after three days', () => {
    const { story, signIn } = withLink();
    story.wait(72);
    expect(signIn()).toBe('CODE_NOT_GOOD');
  });

  it('stops working when its owner is signed out everywhere', () => {
    const { story, personId, signIn } = withLink();
    story.wait(1).does(SignOutEverywhere, { personId });
    expect(signIn()).toBe('CODE_NOT_GOOD');
  });
});
