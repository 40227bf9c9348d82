import type { PersonId } from '@jointly/kernel';
import { coordinator, idIn, secondTreasurer, Story, treasurer } from '../../testing';
import { CorrectEntry } from '../entry/commands';
import { ConfirmLostPhone, ReportLostPhone } from '../lost-phone/commands';
import { RegisterPerson, SignOutEverywhere } from '../person/commands';
import { ConfirmContact, RejectContact } from './commands';
import { ChangeOwnContacts } from './own';

const phone = '+251922000001';

/** The coordinator has recorded Hawi's login. */
function registered() {
  const story = new Story();
  const { world } = story;
  const personId = idIn(
    story.does(RegisterPerson, { name: 'Hawi', identity: 'keyed_hash_of_the_login_of_hawi' }),
    'personId',
  ) as PersonId;
  const decision = (contactId: string) => ({ personId, contact: 'PHONE' as const, contactId });
  const enters = (signInBy: PersonId = coordinator) => {
    const command = { ...world.command(ChangeOwnContacts, { phone }, personId), signInBy };
    return idIn(world.decide(ChangeOwnContacts, command), 'contactId');
  };
  const confirms = (contactId: string, by: PersonId = treasurer) =>
    story.tries(ConfirmContact, decision(contactId), by).refusal?.code;
  return { story, personId, decision, enters, confirms };
}

describe('A telephone number that a person entered for themselves', () => {
  it('can’t be confirmed after the person was signed out everywhere', () => {
    const { story, personId, enters, confirms } = registered();
    const contactId = enters();
    story.does(SignOutEverywhere, { personId }, personId);
    expect([confirms(contactId), confirms(enters())]).toEqual(['NOT_FOUND', undefined]);
  });

  it('can’t be confirmed after the person’s phone was reported lost, or after that report was confirmed', () => {
    const { story, personId, enters, confirms } = registered();
    const beforeReport = enters();
    const reportId = idIn(story.does(ReportLostPhone, { personId }, treasurer), 'reportId');
    expect(confirms(beforeReport)).toBe('NOT_FOUND');
    const beforeConfirmation = enters();
    story.does(ConfirmLostPhone, { personId, reportId }, secondTreasurer);
    expect(confirms(beforeConfirmation)).toBe('NOT_FOUND');
  });

  it('can be rejected, but not confirmed, by the officer who recorded the person’s login', () => {
    const { story, decision, enters, confirms } = registered();
    const contactId = enters();
    expect([confirms(contactId, coordinator), confirms(contactId)]).toEqual(['SAME_PERSON', undefined]);
    story.does(RejectContact, decision(enters()), coordinator);
  });

  it('can be confirmed by an officer who gave the person only one half of their sign-in code', () => {
    const { enters, confirms } = registered();
    expect(confirms(enters(treasurer), treasurer)).toBeUndefined();
  });
});

it('A number that a coordinator entered can still be confirmed after its owner was signed out everywhere', () => {
  const { story, personId, confirms } = registered();
  const contactId = idIn(story.does(CorrectEntry, { id: personId, phone }), 'contactId');
  story.does(SignOutEverywhere, { personId });
  expect(confirms(contactId)).toBeUndefined();
});
