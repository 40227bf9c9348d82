// The API’s query for the newest message to each person, and why messages do not reach somebody.
import { Type, type Static } from '@sinclair/typebox';
import { flatMapAsync, sortBy, uniq } from 'es-toolkit';
import {
  idSchema,
  instantSchema,
  personIdSchema,
  isNoticeToDeliver,
  noticeDeliveryId,
  type Contact,
} from '@jointly/domain';
import { nullable, described, enumSchema, later } from '@jointly/kernel';
import { directory, defineDocument, type PersonDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { forbidden } from '../../core/http/fault';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { loadMessages, refusedContacts } from '../../core/queries/messages';
import { loadSignIn } from '../../core/queries/states';
import { loadNotices } from './notices';
import { contactsFor, listPeople } from './people';
import { parseSubjectId } from './tasks';

const obstacles = enumSchema('MessageObstacle', 'Why messages do not reach a person.', {
  NO_SERVICE: 'This installation sends no messages.',
  UNCONFIRMED: 'Nobody has confirmed the person’s telephone number or e-mail address yet.',
  NO_GATEWAY: 'The person has a telephone number, but this installation has no gateway for text messages.',
  NO_MAIL_SERVER: 'The person has an e-mail address, but this installation has no mail server.',
  NO_ADDRESS: 'The person has no telephone number or e-mail address to which it can send.',
  STOPPED: 'The person wants no more messages.',
  REFUSED: 'The person’s telephone number or e-mail address does not exist.',
  NOT_DELIVERED: 'The newest message could not be delivered yet.',
});
type Obstacle = Static<typeof obstacles>;

const sentShape = defineDocument('MessagesToPerson', 'How messages reach a person, and the newest one.', {
  personId: described(personIdSchema, 'The receiver of the messages.'),
  isReached: described(
    Type.Boolean(),
    'Whether messages reach them: there is a way to send one, and the newest one was delivered.',
  ),
  obstacle: nullable(obstacles, 'Why messages do not reach them. Null if they do.'),
  hasFailedCode: described(
    Type.Boolean(),
    'Whether the server gave up sending their newest sign-in code. False once they have signed in with a code from two officers.',
  ),
  writtenAt: nullable(instantSchema, 'When the newest message was first sent. Null if there was none.'),
  subjectIds: described(Type.Array(idSchema), 'What it is about.'),
});

/**
 * Finds why messages do not reach a person, or returns null if they do. If several obstacles apply, the first one in
 * the table below is returned. The table begins with the most lasting obstacles.
 */
function findObstacle(
  person: PersonDocument,
  { stopped, refused }: Readonly<Record<'stopped' | 'refused', readonly Contact[]>>,
  isUndelivered: boolean,
  models: ReadModels,
) {
  // `hasNoAddress` means that the person has no confirmed contact for which this installation has a channel. `newPhone`
  // and `newEmail` are contacts that still wait for confirmation.
  const hasNoAddress = contactsFor(person, [], models).length === 0;
  const applies: Partial<Record<Obstacle, boolean>> = {
    NO_SERVICE: models.contacts.length === 0,
    NO_GATEWAY: hasNoAddress && !person.newEmail && Boolean(person.phone),
    NO_MAIL_SERVER: hasNoAddress && !person.newPhone && Boolean(person.email),
    UNCONFIRMED: hasNoAddress && Boolean(person.newPhone ?? person.newEmail),
    NO_ADDRESS: hasNoAddress,
    STOPPED: contactsFor(person, stopped, models).length === 0,
    REFUSED: contactsFor(person, [...stopped, ...refused], models).length === 0,
    NOT_DELIVERED: isUndelivered,
  };
  return (Object.keys(applies) as Obstacle[]).find((obstacle) => applies[obstacle]) ?? null;
}

/** Lists the people whose newest sent code failed, unless they have used their newest halves from officers. */
async function loadPeopleWithFailedCode(models: ReadModels): Promise<string[]> {
  const { failedCodes = [], sheets } = await loadSignIn(models);
  const halves = failedCodes.flatMap(({ personId }) => {
    const sheet = sheets.findLast(({ isOwn, personIds }) => !isOwn && personIds.includes(personId));
    return sheet ? [{ sheetId: sheet.sheetId, personIds: [personId] }] : [];
  });
  const signedInIds = new Set((await models.directory.usedCodes(halves)).map(({ personId }) => personId));
  return failedCodes.map(({ personId }) => personId).filter((id) => !signedInIds.has(id));
}

/** In its first minute, a notice may still be on its way. */
async function isNoticeOverdue(noticeId: string, personId: string, models: ReadModels): Promise<boolean> {
  const { last } = await loadMessages(noticeDeliveryId(noticeId, personId), models);
  return last?.isDone === false && later(last.since, 60_000) <= models.clock.now();
}

class MessagesArgs {
  @OptionalArg(Boolean, 'True for only the people whose obstacle is `REFUSED` or `NOT_DELIVERED`.')
  failingOnly?: boolean | null;
}

/** @throws Fault FORBIDDEN */
export const messages = defineField('Query', 'messages', {
  description: 'The newest message to each person. Those whom messages do not reach come first. Only for coordinators.',
  type: [sentShape],
  args: MessagesArgs,
  // About 50 ms of work, since the newest message of every person is read.
  cost: 5_000,
  waitsFor: [directory],
  async answer(viewer, { failingOnly }, models): Promise<Static<typeof sentShape>[]> {
    if (!viewer.holds('COORDINATOR')) throw forbidden('Only coordinators can see whom messages reach.');
    if (failingOnly && models.contacts.length === 0) return [];
    const people = (await listPeople(models)).filter(({ erasedAt }) => !erasedAt);
    const idsWithFailedCode = await loadPeopleWithFailedCode(models);
    const notice = (await loadNotices(models)).find((candidate) => isNoticeToDeliver(candidate, models.clock.now()));
    const rows = await flatMapAsync(people, async (person) => {
      const state = await loadMessages(person.id, models);
      const { last: lastMessage, choice } = state;
      const refused = await refusedContacts(person.id, state, models);
      // A message that `isOld` was only noted and never sent.
      const writtenMessage = lastMessage?.isOld ? undefined : lastMessage;
      const hasUnsentNotice = notice !== undefined && (await isNoticeOverdue(notice.noticeId, person.id, models));
      const isUndelivered = state.hasLostMessage === true || writtenMessage?.isDone === false || hasUnsentNotice;
      // This spares decrypting everybody's contacts.
      if (failingOnly && !isUndelivered && refused.length === 0) return [];
      const obstacle = findObstacle(person, { stopped: choice.stopped, refused }, isUndelivered, models);
      if (failingOnly && obstacle !== 'REFUSED' && obstacle !== 'NOT_DELIVERED') return [];
      const row = {
        personId: person.id,
        isReached: obstacle === null,
        obstacle,
        hasFailedCode: idsWithFailedCode.includes(person.id),
        writtenAt: writtenMessage?.since ?? null,
        subjectIds: uniq(writtenMessage?.about.map(parseSubjectId) ?? []),
      };
      return [row];
    });
    return sortBy(rows, [({ isReached, hasFailedCode }) => isReached && !hasFailedCode]);
  },
});
