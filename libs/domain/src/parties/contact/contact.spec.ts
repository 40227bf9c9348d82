import { systemActor, type PersonId } from '@jointly/kernel';
import { personStream } from '../../framework/streams';
import { AssetStory, coordinator, idIn, testAssociation, stranger, treasurer } from '../../testing';
import { CorrectEntry } from '../entry/commands';
import { isContactConfirmed, type PersonState } from '../../party-states/person/state';
import { SignIn } from '../identity/commands';
import { RegisterPerson, SignOutEverywhere } from '../person/commands';
import { SendSignInCode } from '../sign-in/commands';
import { ConfirmContact, ConfirmFirstContacts, RejectContact } from './commands';
import type { Contact } from '../../party-states/contact/state';

describe('a telephone number for sign-in codes', () => {
  const enters = () => {
    const story = new AssetStory();
    const personId = idIn(
      story.does(RegisterPerson, { name: 'Hawi Tolosa', phone: '+251911234567' }),
      'personId',
    ) as PersonId;
    const isConfirmed = (contact: Contact = 'PHONE') =>
      isContactConfirmed(story.world.state<PersonState>(personStream(testAssociation, personId)), contact);
    const proposes = (change: object) => idIn(story.does(CorrectEntry, { id: personId, ...change }), 'contactId');
    return { story, personId, isConfirmed, proposes };
  };

  it('is confirmed together with the person’s role or mandate, by somebody who did not enter it', () => {
    const { story, personId, isConfirmed } = enters();
    story.does(ConfirmFirstContacts, { personId }, coordinator);
    expect(isConfirmed()).toBe(false);
    expect(story.tries(ConfirmFirstContacts, { personId }, stranger).refusal?.code).toBe('NOT_PERMITTED');
    story.does(ConfirmFirstContacts, { personId }, treasurer);
    expect([isConfirmed(), isConfirmed('EMAIL')]).toEqual([true, false]);
  });

  it('changes once another person has confirmed exactly this change', () => {
    const { story, personId, isConfirmed, proposes } = enters();
    const earlier = proposes({ phone: '+251922000001' });
    const contactId = proposes({ phone: '+251922000002' });
    const confirms = (id: string, by: PersonId) =>
      story.tries(ConfirmContact, { personId, contact: 'PHONE', contactId: id }, by).refusal?.code;
    expect([confirms(contactId, coordinator), confirms(contactId, stranger), confirms(earlier, treasurer)]).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      'NOT_FOUND',
    ]);
    expect(isConfirmed()).toBe(false);
    expect([confirms(contactId, treasurer), isConfirmed(), confirms(contactId, treasurer)]).toEqual([
      undefined,
      true,
      'NOT_FOUND',
    ]);
  });

  it('stays confirmed while a change waits, and after the change is rejected', () => {
    const { story, personId, isConfirmed, proposes } = enters();
    story.does(ConfirmFirstContacts, { personId }, treasurer);
    const contactId = proposes({ phone: '+251922000001', email: 'hawi@example.org' });
    story.does(RejectContact, { personId, contact: 'PHONE', contactId }, treasurer);
    expect([isConfirmed(), isConfirmed('EMAIL')]).toEqual([true, false]);
    story.does(ConfirmContact, { personId, contact: 'EMAIL', contactId }, treasurer);
    expect(isConfirmed('EMAIL')).toBe(true);
  });

  it('can be removed by a coordinator, which also drops a proposed new number', () => {
    const { story, personId, isConfirmed, proposes } = enters();
    story.does(ConfirmFirstContacts, { personId }, treasurer);
    const contactId = proposes({ phone: '+251922000001' });
    story.does(CorrectEntry, { id: personId, removes: ['PHONE'] });
    expect(isConfirmed()).toBe(false);
    expect(story.tries(ConfirmContact, { personId, contact: 'PHONE', contactId }, treasurer).refusal?.code).toBe(
      'NOT_FOUND',
    );
  });

  it('stops accepting the codes already sent to it once it is reported lost, changed or removed', () => {
    const { story, personId, proposes } = enters();
    story.does(ConfirmFirstContacts, { personId }, treasurer);
    const sent = () => {
      const sheetId = idIn(story.does(SendSignInCode, { personId, contact: 'PHONE' }, systemActor), 'sheetId');
      return () => story.tries(SignIn, { identity: `login_${sheetId}`, personId, sheetId }, personId).refusal?.code;
    };
    const beforeLoss = sent();
    story.does(SignOutEverywhere, { personId });
    story.wait(0.01);
    const beforeChange = sent();
    const contactId = proposes({ phone: '+251922000001' });
    story.wait(0.01).does(ConfirmContact, { personId, contact: 'PHONE', contactId }, treasurer);
    const beforeRemoval = sent();
    const good = sent();
    expect([beforeLoss(), beforeChange(), good()]).toEqual(['CODE_NOT_GOOD', 'CODE_NOT_GOOD', undefined]);
    story.does(CorrectEntry, { id: personId, removes: ['PHONE'] });
    expect(beforeRemoval()).toBe('CODE_NOT_GOOD');
  });

  it('is sent at most five codes a day, with no fallback to e-mail', () => {
    const { story, personId, proposes } = enters();
    story.does(ConfirmFirstContacts, { personId }, treasurer);
    const contactId = proposes({ email: 'hawi@example.org' });
    story.does(ConfirmContact, { personId, contact: 'EMAIL', contactId }, treasurer);
    const sends = (contact: Contact) => story.does(SendSignInCode, { personId, contact }, systemActor).events.length;
    expect(Array.from({ length: 6 }, () => sends('PHONE'))).toEqual([1, 1, 1, 1, 1, 0]);
    expect(sends('EMAIL')).toBe(0);
    story.does(CorrectEntry, { id: personId, removes: ['PHONE'] });
    expect(sends('EMAIL')).toBe(1);
  });

  it('counts as unconfirmed if an earlier software version changed it without a second person', () => {
    const { story, personId, isConfirmed } = enters();
    story.does(ConfirmFirstContacts, { personId }, treasurer);
    const corrected = { type: 'EntryCorrected', data: { subjectId: personId, phone: '+251922000001' } };
    story.world.tell(personStream(testAssociation, personId), corrected);
    expect(isConfirmed()).toBe(false);
  });
});
