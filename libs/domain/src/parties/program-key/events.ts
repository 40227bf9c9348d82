// The events of keys for programs.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, type EventOf } from '@jointly/kernel';
import { countSchema, idSchema, instantSchema, keyedHashSchema, nameSchema } from '../../framework/schemas';

export const keyScopeSchema = enumSchema('KeyScope', 'A part of an association’s records that a key can read.', {
  MONEY: 'Accounts, payments, dues, financial years, raising money and sharing it out.',
  JOINT_ACTIONS: 'Purchases, order rounds, assets, sales, campaigns, quality marks and consortia, with their invoices.',
  MEMBERS: 'Members, people, networks and suppliers.',
  GOVERNANCE: 'Rules, roles, clusters, disputes, audits, and whatever has no other scope.',
  NAMES: 'The names and member numbers of enterprises and suppliers, in `partyNames`. Nothing about people.',
});
export type KeyScope = Static<typeof keyScopeSchema>;

export const keyFields = {
  name: described(nameSchema, 'The program that uses the key, such as "Accounting".'),
  scopes: described(
    Type.Array(keyScopeSchema, { minItems: 1, maxItems: 5, uniqueItems: true }),
    'The events that the key reads, with every member’s figures.',
  ),
  endsAt: described(instantSchema, 'When the key stops working, at most two years after it was made.'),
};

export const programKeyId = described(idSchema, 'The key, by the id that it got when it was requested.');
export const secretHash = described(keyedHashSchema, 'SHA-256 of the secret, as base64url.');

export const ProgramKeyProposed = defineEvent(
  'ProgramKeyProposed',
  'A coordinator or treasurer made a key with which a program reads events. Another person has to approve it.',
  {
    programKeyId,
    ...keyFields,
    secretHash,
    associationRevision: described(
      countSchema,
      'The revision of the association’s stream. The key ends if its maker loses their role after it.',
    ),
  },
);

export const ProgramKeyResumptionProposed = defineEvent(
  'ProgramKeyResumptionProposed',
  'Somebody proposed to resume a key that a restore has suspended. Another person has to approve it.',
  { programKeyId, ...keyFields },
);

export const ProgramKeyResumptionRejected = defineEvent(
  'ProgramKeyResumptionRejected',
  'The proposal to resume a key was rejected or withdrawn. The key stays suspended.',
  { programKeyId },
);

export const ProgramKeyApproved = defineEvent('ProgramKeyApproved', 'A second person approved a program’s key.', {
  programKeyId,
  epoch: described(countSchema, 'That of the latest restore, or 0. The next restore suspends the key.'),
});

export const ProgramKeyRevoked = defineEvent('ProgramKeyRevoked', 'A program’s key was revoked or rejected.', {
  programKeyId,
});
export type KeyEvent = EventOf<typeof import('./events')>;
