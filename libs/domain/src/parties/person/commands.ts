// Enters people, confirms their corrected logins, and signs them out.
import {
  accept,
  described,
  ifSet,
  newId,
  optional,
  orThrow,
  recordAs,
  type Aggregate,
  type Command,
  type CommandId,
  type Decision,
  type PersonId,
  type Policy,
} from '@jointly/kernel';
import {
  administersPeople,
  roleRefusal,
  requiresOffice,
  loginHashField,
  type AssociationLookups,
  type PlatformLookups,
} from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { refusal, noSuch } from '../../framework/refusals';
import {
  emailSchema,
  instantSchema,
  keyedHashSchema,
  nameSchema,
  personIdSchema,
  phoneSchema,
  objectSchema,
  type FieldValues,
} from '../../framework/schemas';
import { associationStream, personStream, platformStream } from '../../framework/streams';
import { ConfirmContact, ConfirmFirstContacts, RejectContact } from '../contact/commands';
import { ChangeOwnContacts } from '../contact/own';
import { joinCommands } from '../duplicates/commands';
import { CorrectCluster } from '../entry/cluster';
import { CorrectEntry } from '../entry/commands';
import { EraseEntry } from '../entry/erasure';
import { ConfirmCorrection, RejectCorrection } from '../entry/confirming';
import { LetInByRequest } from '../joining/let-in';
import { CancelLostPhone, ConfirmLostPhone, ReportLostPhone } from '../lost-phone/commands';
import { personDetails } from '../../party-states/person/details';
import { EndCopiedSession, EndSession, RecordDeviceAdded, signedOutEverywhere } from './sessions';
import { evolvePerson, type PersonState } from '../../party-states/person/state';
import type { PersonEvent } from '../../party-states/person/events';
import { personCommand, personSystemCommand } from './define';
import { withAssociation } from '../../framework/lookups';
import { commandsIn } from '../../framework/commands-in';

const registerPersonFields = {
  name: described(nameSchema, 'Their full name. Stored encrypted.'),
  phone: optional(
    phoneSchema,
    'Their telephone number, as people write it; it is kept as it is dialled from anywhere: "+251911223344".',
  ),
  email: optional(emailSchema, 'Their e-mail address.'),
  ...personDetails,
  identity: optional(keyedHashSchema, 'The keyed hash of their login. Absent for somebody who does not sign in.'),
};
type RegisterPersonInput = FieldValues<typeof registerPersonFields>;
type Lookups = AssociationLookups & PlatformLookups;

const withPlatform = ({ association }: Command<unknown>) => ({
  association: associationStream(association),
  platform: platformStream(),
});

/** Operators enter people only before an association is founded. Afterwards this is refused. */
const isNoOperatorAfterFounding: Policy<RegisterPersonInput, PersonState, Lookups> = (
  { actor },
  _state,
  { association, platform },
) =>
  association.state.status === 'ACTIVE' && platform.state.operators.includes(actor)
    ? refusal('ASSOCIATION_EXISTS')
    : undefined;

/** The id of the person that this command registers. */
export const newPersonId = (command: CommandId): PersonId => newId('person', command) as PersonId;

const { command: registeringCommand } = commandsIn<PersonState, PersonEvent, AssociationLookups>({
  stream: ({ association, id }) => personStream(association, newPersonId(id)),
  lookups: withAssociation,
});

/** Registers the person. The id is derived from the command, so if the person exists, the command is only a repeat. */
const register = ({ id, data }: Command<RegisterPersonInput>, { status }: PersonState): Decision<PersonEvent> =>
  status === 'ABSENT' ? accept({ type: 'PersonRegistered', data: { personId: newPersonId(id), ...data } }) : accept();

export const RegisterPerson = registeringCommand({
  type: 'RegisterPerson',
  description:
    'A coordinator enters a person who acts for a party. One person is enough: an entry can’t act or be paid until another person confirms that.',
  lookups: withPlatform,
  fields: registerPersonFields,
  rules: [isNoOperatorAfterFounding, administersPeople()],
  decide: register,
});

export const guestSchema = objectSchema({
  name: registerPersonFields.name,
  sex: personDetails.sex,
  yearOfBirth: personDetails.yearOfBirth,
});

export const RegisterGuest = registeringCommand({
  type: 'RegisterGuest',
  description:
    'Somebody who records a training enters a trainer or a worker who came. That person has no login and no contact. One person is enough: it changes no money, rights or evidence.',
  fields: guestSchema.properties,
  rules: [
    (command, _state, { association }) => {
      const nobodyElseAllowed = undefined;
      // With 'ANYWHERE', a role also counts if it is limited to one cluster or joint action.
      return roleRefusal(
        association.state,
        command,
        ['COORDINATOR', 'CDA', 'COMMISSION'],
        nobodyElseAllowed,
        'ANYWHERE',
      );
    },
  ],
  decide: register,
});

/** Allows the person themselves, or a coordinator. The text 'the person' is only used in the refusal's message. */
const isSelfOrAdministrator: Policy<{ readonly personId: PersonId }, PersonState, Lookups> = (command, state, known) =>
  command.actor === command.data.personId ? undefined : administersPeople('the person')(command, state, known);

const isRegistered: Policy<unknown, PersonState, unknown> = (_command, { status }) =>
  status === 'ABSENT' ? noSuch('person', 'personId') : undefined;

const confirmationFields = { personId: personIdSchema, identity: loginHashField };
type ConfirmsLogin = Policy<FieldValues<typeof confirmationFields>, PersonState, AssociationLookups>;

/** `corrected` is the new login that waits for confirmation, with the person who entered it. */
const isProposedByAnother: ConfirmsLogin = ({ actor }, { corrected }) =>
  secondPersonRefusal(actor, corrected ?? noSuch('proposal'));

/**
 * Requires the confirmer to type the same login as the one that waits. The confirmer learns it from its owner. Without
 * this check, an officer could enter a login of their own, and sign in as the owner.
 */
const matchesCorrectedLogin: ConfirmsLogin = ({ data }, { corrected }) =>
  orThrow(corrected, 'the corrected login').identity === data.identity ? undefined : refusal('SIGNS_IN_OTHERWISE');

export const RejectLogin = personCommand({
  type: 'RejectLogin',
  description: 'Another person rejects the correction of a login, or its proposer withdraws it.',
  isStep: true,
  fields: { personId: personIdSchema },
  findProposer: ({ corrected }) => corrected?.by,
  rules: [requiresOffice, (_command, { corrected }) => (corrected ? undefined : noSuch('proposal'))],
  decide: recordAs('LoginRejected'),
});

export const ConfirmLogin = personCommand({
  type: 'ConfirmLogin',
  description: 'Another person confirms the correction of a login.',
  fields: confirmationFields,
  rules: [requiresOffice, isProposedByAnother, matchesCorrectedLogin],
  decide: ({ data }, { login }) =>
    accept({ type: 'LoginConfirmed', data: { ...data, ...ifSet({ formerly: login?.identity }) } }),
});

export const SignOutEverywhere = personCommand({
  type: 'SignOutEverywhere',
  description:
    'A person signs out on all devices, or a coordinator does it for them. Their earlier sessions, tokens and codes are refused from now on. One person is enough: protection can’t wait.',
  lookups: withPlatform,
  fields: { personId: personIdSchema },
  rules: [isSelfOrAdministrator, isRegistered],
  decide: ({ data }, state) => accept(...signedOutEverywhere(data.personId, state)),
});

export const EndTokens = personSystemCommand({
  type: 'EndTokens',
  description: 'The system records the real time at which a person was signed out, where the clock is set by hand.',
  fields: { personId: personIdSchema, realTime: instantSchema },
  decide: recordAs('SignedOutEverywhere'),
});

export const person: Aggregate<PersonState, PersonEvent> = {
  category: 'person',
  initial: { status: 'ABSENT' },
  evolve: evolvePerson,
  commands: [
    RegisterPerson,
    CorrectEntry,
    CorrectCluster,
    ConfirmCorrection,
    RejectCorrection,
    ConfirmLogin,
    RejectLogin,
    ChangeOwnContacts,
    ConfirmContact,
    RejectContact,
    ConfirmFirstContacts,
    EraseEntry,
    ...joinCommands,
    SignOutEverywhere,
    EndTokens,
    EndSession,
    EndCopiedSession,
    ReportLostPhone,
    ConfirmLostPhone,
    CancelLostPhone,
    RegisterGuest,
    RecordDeviceAdded,
    LetInByRequest,
  ],
};
