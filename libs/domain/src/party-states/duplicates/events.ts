// Two entries of one enterprise or person are joined. These events are in the stream of the duplicate.
import { defineEvent, described, type EventOf } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, listSchema, personIdSchema } from '../../framework/schemas';

export const duplicateIdSchema = described(
  idSchema,
  'The second entry of an enterprise or a person. It has no history, and leaves all lists.',
);

export const joinFields = {
  duplicateId: duplicateIdSchema,
  originalId: described(idSchema, 'The entry that stays, with its name, contacts and history.'),
  personIds: described(listSchema(personIdSchema, 100), 'For an enterprise: the duplicate’s delegates.'),
  enterpriseIds: described(
    listSchema(enterpriseIdSchema, 100),
    'For a person: the enterprises that the duplicate acts for.',
  ),
};

const joinEventFields = { joinId: idSchema, ...joinFields };

export const JoinProposed = defineEvent(
  'JoinProposed',
  'A coordinator found that two entries are one enterprise or person. They are joined once another officer confirms it.',
  joinEventFields,
);

export const EntriesJoined = defineEvent(
  'EntriesJoined',
  'Another officer confirmed that two entries are one. The duplicate’s confirmed mandates pass to the original.',
  joinEventFields,
);

export const JoinRejected = defineEvent('JoinRejected', 'The joining of two entries was rejected. Both stay.', {
  joinId: idSchema,
  duplicateId: idSchema,
});

export const EntriesSeparated = defineEvent(
  'EntriesSeparated',
  'The joining of two entries was taken back. The duplicate is listed again, and the mandates that had passed end.',
  joinEventFields,
);
export type JoinEvent = EventOf<typeof import('./events')>;
export type Join = EventOf<typeof JoinProposed>['data'];
