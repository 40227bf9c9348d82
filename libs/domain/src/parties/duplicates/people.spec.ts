import { systemActor, type PersonId } from '@jointly/kernel';
import { enterpriseStream, personStream } from '../../framework/streams';
import { delegateAppointed, idIn, memberId, Story, testAssociation, treasurer } from '../../testing';
import { GrantRole } from '../association/officers';
import { ConfirmFirstContacts } from '../contact/commands';
import { actsFor, type EnterpriseState } from '../../party-states/enterprise/state';
import { CorrectEntry } from '../entry/commands';
import { ConfirmLogin, RegisterPerson } from '../person/commands';
import { SendSignInCode } from '../sign-in/commands';
import { ConfirmJoin, JoinEntries, SeparateEntries } from './commands';
import { SignIn } from '../identity/commands';
import { hasSessionEnded, type PersonState } from '../../party-states/person/state';

const enterpriseId = memberId(1);
const identity = 'keyed_hash_of_the_login_of_yussuf';

/** Yusuf is a delegate with a confirmed number. The coordinator enters him again as Yussuf. */
function enteredTwice(login: { readonly identity?: string } = {}) {
  const story = new Story();
  const stream = enterpriseStream(testAssociation, enterpriseId);
  const duplicateId = idIn(
    story.does(RegisterPerson, { name: 'Yusuf', phone: '+251911234567' }),
    'personId',
  ) as PersonId;
  const originalId = idIn(story.does(RegisterPerson, { name: 'Yussuf', ...login }), 'personId') as PersonId;
  story.world.tell(stream, delegateAppointed(duplicateId, { enterpriseId }));
  story.does(ConfirmFirstContacts, { personId: duplicateId }, treasurer);
  const terms = { duplicateId, originalId, personIds: [], enterpriseIds: [enterpriseId] };
  const propose = () => ({ joinId: idIn(story.does(JoinEntries, terms), 'joinId'), duplicateId, originalId });
  return {
    story,
    terms,
    propose,
    join: () => story.does(ConfirmJoin, propose(), treasurer),
    originalActs: () => actsFor(story.world.state<EnterpriseState>(stream), originalId, story.world.now),
  };
}

describe('The mandates of a person who was entered twice', () => {
  it('pass to the original entry only once a second person has confirmed its login', () => {
    const { story, terms, join, originalActs } = enteredTwice({ identity });
    expect(story.tries(JoinEntries, terms).refusal?.code).toBe('LOGIN_NOT_CONFIRMED');
    story.does(CorrectEntry, { id: terms.originalId, identity });
    story.does(ConfirmLogin, { personId: terms.originalId, identity }, treasurer);
    join();
    expect(originalActs()).toBe(true);
  });

  it('pass to the original entry without a further check of its login if that entry is an officer’s', () => {
    const { story, terms, join, originalActs } = enteredTwice({ identity });
    story.grant(terms.originalId, 'INSPECTOR');
    join();
    expect(originalActs()).toBe(true);
  });

  it('do not pass to an entry that became a cluster development agent while the merge waited for approval', () => {
    const { story, terms, propose } = enteredTwice();
    const join = propose();
    story.grant(terms.originalId, 'CDA');
    const answers = [story.tries(ConfirmJoin, join, treasurer), story.tries(JoinEntries, terms)];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(['CDA_IS_IMPARTIAL', 'CDA_IS_IMPARTIAL']);
  });
});

describe('The duplicate entry of a person', () => {
  it('can be merged into an entry with an unconfirmed login if it has no mandate', () => {
    const { story, terms } = enteredTwice({ identity });
    const duplicateId = idIn(story.does(RegisterPerson, { name: 'Yusuf A.' }), 'personId');
    expect(story.tries(JoinEntries, { ...terms, duplicateId, enterpriseIds: [] }).refusal).toBeUndefined();
  });

  it('can’t be given a role once it is merged into the original', () => {
    const { story, terms, join } = enteredTwice();
    join();
    const { refusal } = story.tries(GrantRole, { personId: terms.duplicateId, role: 'TREASURER' });
    expect(refusal?.code).toBe('ENTRY_IS_DUPLICATE');
  });

  it('can’t use an earlier code or session once it is merged into the original', () => {
    const { story, terms, join } = enteredTwice();
    const personId = terms.duplicateId;
    const sheetId = idIn(story.does(SendSignInCode, { personId, contact: 'PHONE' }, systemActor), 'sheetId');
    join();
    expect(story.tries(SignIn, { identity, personId, sheetId }, personId).refusal?.code).toBe('CODE_NOT_GOOD');
    const person = story.world.state<PersonState>(personStream(testAssociation, personId));
    expect(hasSessionEnded(person, { id: 'session_1', since: story.world.now })).toBe(true);
  });

  it('gets no sign-in code while it is merged into the original', () => {
    const { story, terms, join } = enteredTwice();
    const sends = () => story.tries(SendSignInCode, { personId: terms.duplicateId, contact: 'PHONE' }, systemActor);
    join();
    expect(sends().refusal?.code).toBe('ENTRY_IS_DUPLICATE');
    story.does(SeparateEntries, { duplicateId: terms.duplicateId });
    expect(sends().events).toHaveLength(1);
  });
});
