// The commands by which an association leaves its host. See docs/operations/leaving.md.
import { accept, daysAfter, latest, orThrow, recordAs, refuse, type Instant, type Policy } from '@jointly/kernel';
import { mayKeepBooks, needsSecondPerson, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { requireExisting } from '../../framework/existing';
import { withAssociation } from '../../framework/lookups';
import { noSuch, refusal } from '../../framework/refusals';
import { associationStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import {
  debtorsSchema,
  erasureRecordFields,
  type Closing,
  type LeavingEvent,
} from '../../party-states/association/leaving';
import { findAuditPermit, holdsRole } from '../../party-states/association/roles';
import { grantsIn, type AssociationState } from '../../party-states/association/state';

type Rule = Policy<unknown, AssociationState, AssociationLookups>;

/** Members and auditors have this long to fetch what they need, and to object. */
const daysBeforeErasure = 90;
/** They are told of the consent to the erasure, and have at least this long from then. */
const daysOfNotice = 14;

export const findClosing = (association: AssociationState): Closing | undefined =>
  association.status === 'ACTIVE' ? association.closed : undefined;

const requireClosing = (association: AssociationState): Closing => orThrow(findClosing(association), 'the closing');

export const calculateErasureTime = ({ at, erasureAllowedAt = at }: Closing) =>
  latest(daysAfter(at, daysBeforeErasure), daysAfter(erasureAllowedAt, daysOfNotice));

const isClosed: Rule = (_command, association) => {
  if (association.status === 'ABSENT') return noSuch('association');
  return association.closed ? undefined : refusal('NOT_READY_TO_LEAVE', { step: 'Close the association first.' });
};

const isNotErased: Rule = (_command, association) =>
  findClosing(association)?.erasedAt ? noSuch('association') : undefined;

/**
 * An approval checks this with the time of the proposal. If two officers proposed the same step, one proposal is left
 * waiting. It must not count at the next closing, when the debtors are others.
 */
const isNotOutdated: Rule = ({ now }, association) => {
  const { closed, closures } = requireExisting(association);
  const changedAt = closed?.at ?? closures?.at(-1)?.until;
  return changedAt && now < changedAt ? noSuch('proposal') : undefined;
};

const { command } = commandsIn<AssociationState, LeavingEvent, AssociationLookups>({
  stream: ({ association }) => associationStream(association),
  lookups: withAssociation,
});

export const AllowArchive = needsSecondPerson(
  command({
    type: 'AllowArchive',
    description:
      'A coordinator or treasurer makes the archive available to officers, and to auditors whose permit has no limits. It takes two people.',
    rules: mayKeepBooks,
    decide: (_command, association) =>
      requireExisting(association).archiveAllowedAt ? accept() : accept({ type: 'ArchiveAllowed', data: {} }),
  }),
);

const mayHaveArchive: Rule = ({ actor, now }, association) => {
  const grants = grantsIn(association);
  const scope = findAuditPermit(grants, actor, now)?.scope;
  const auditsEverything = scope && !scope.actions && !scope.start && !scope.end;
  if (!auditsEverything && !holdsRole(grants, actor, ['COORDINATOR', 'TREASURER'], now))
    return refusal('NOT_PERMITTED', { who: 'a coordinator, a treasurer or an auditor whose permit has no limits' });
  const isAllowed = requireExisting(association).archiveAllowedAt !== undefined;
  return isAllowed ? undefined : refusal('NOT_READY_TO_LEAVE', { step: 'Have two officers allow the archive.' });
};

/** The server sends it in the reader's name, once the whole archive was delivered. */
export const TakeArchive = command({
  type: 'TakeArchive',
  description: 'An officer or an auditor downloads the archive. One person is enough: two people allowed it before.',
  rules: [mayHaveArchive],
  decide: recordAs('ArchiveTaken'),
});

export const CloseAssociation = needsSecondPerson(
  command({
    type: 'CloseAssociation',
    description:
      'A coordinator or treasurer closes the association. People can still read, but nothing is recorded in its books and joint actions, and nobody becomes late. It is refused while `leaving` lists an obstacle. It takes two people.',
    rules: [...mayKeepBooks, isNotOutdated],
    decide: ({ actor: proposedBy }) => accept({ type: 'AssociationClosed', data: { proposedBy } }),
  }),
);

export const ReopenAssociation = needsSecondPerson(
  command({
    type: 'ReopenAssociation',
    description:
      'A coordinator or treasurer reopens the closed association. Members get a week to pay what fell due meanwhile. It takes two people.',
    fields: { debtors: debtorsSchema },
    foundByServer: ['debtors'],
    rules: [...mayKeepBooks, isClosed, isNotErased, isNotOutdated],
    decide: ({ data }, association) =>
      accept({ type: 'AssociationReopened', data: { closedAt: requireClosing(association).at, ...data } }),
  }),
);

export const AllowErasure = needsSecondPerson(
  command({
    type: 'AllowErasure',
    description: `A coordinator or treasurer allows the operator to destroy the closed association’s keys and papers, ${daysBeforeErasure} days after the closing and ${daysOfNotice} days after this consent at the earliest. It takes two people.`,
    rules: [...mayKeepBooks, isClosed, isNotErased, isNotOutdated],
    decide: ({ actor: proposedBy }) => accept({ type: 'ErasureAllowed', data: { proposedBy } }),
  }),
);

export const WithdrawLeavingConsent = command({
  type: 'WithdrawLeavingConsent',
  description:
    'A coordinator or treasurer withdraws the consent to the erasure or, while the association is open, to the archive. One person is enough: nothing is given away or destroyed.',
  rules: mayKeepBooks,
  decide(_command, association) {
    const { closed, archiveAllowedAt } = requireExisting(association);
    const hasConsented = closed ? closed.erasureAllowedBy : archiveAllowedAt;
    return hasConsented ? accept({ type: 'LeavingConsentWithdrawn', data: {} }) : accept();
  },
});

/**
 * Whether somebody who decided on neither the closing nor the erasure has downloaded the archive. The officers who
 * decided must not be the only ones with the records of their own work.
 */
export const isArchiveWithOthers = ({ archiveHolders, by, erasureAllowedBy = [] }: Closing): boolean =>
  archiveHolders.some((holder) => !by.includes(holder) && !erasureAllowedBy.includes(holder));

/** The server sends it for `jointly association erase`. A repeat records nothing. */
export const EraseAssociation = command({
  type: 'EraseAssociation',
  description: 'The system erases a closed association on the operator’s order.',
  rules: [systemOnly, isClosed],
  decide({ now }, association) {
    const closing = requireClosing(association);
    if (closing.erasedAt) return accept();
    const step = findStepBeforeErasure(closing, now);
    return step ? refuse(refusal('NOT_READY_TO_LEAVE', { step })) : accept({ type: 'AssociationErased', data: {} });
  },
});

const exists: Rule = (_command, association) => (association.status === 'ABSENT' ? noSuch('association') : undefined);

/** The server sends it for `jointly association erase --record`, once it has verified the record. */
export const RepeatErasure = command({
  type: 'RepeatErasure',
  description: 'The system erases an association again that a restore brought back, whether it is open or closed.',
  fields: erasureRecordFields,
  rules: [systemOnly, exists],
  decide({ data }, association) {
    if (findClosing(association)?.erasedAt) return accept();
    return accept({ type: 'ErasureRecordAccepted', data }, { type: 'AssociationErased', data: {} });
  },
});

/** Says what has to happen before the association may be erased. Undefined if nothing is missing. */
export function findStepBeforeErasure(closing: Closing, now: Instant): string | undefined {
  if (closing.hasErasureRecord) return undefined;
  if (!closing.erasureAllowedBy) return 'Have two officers allow the erasure.';
  if (!isArchiveWithOthers(closing))
    return 'Have an auditor, or an officer who decided on neither closing nor erasure, download the archive.';
  const erasableAt = calculateErasureTime(closing);
  return now < erasableAt
    ? `Wait until ${erasableAt}, which is at least ${daysBeforeErasure} days after the closing and ${daysOfNotice} days after the consent.`
    : undefined;
}
