// A mandate is a person's right to act for an enterprise. If an enterprise or a person was entered twice, the second
// entry (the duplicate) is joined to the first (the original). This file then moves the duplicate's mandates to the
// original, and ends the moved mandates if the two entries are separated again.
import { accept, ifSet, partId, type Instant, type PersonId, type StreamState } from '@jointly/kernel';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema } from '../../framework/schemas';
import { everMandated, type EnterpriseState, type Mandate } from '../../party-states/enterprise/state';
import { partyStream } from '../entry/commands';
import type { PersonState } from '../../party-states/person/state';
import type { EnterpriseEvent } from '../../party-states/enterprise/events';
import type { Join, JoinEvent } from '../../party-states/duplicates/events';
import { enterpriseSystemCommand } from '../enterprise/define';

type Lookups = { readonly duplicate: StreamState<EnterpriseState | PersonState> };

const movedMandateId = (joinId: string, enterpriseId: string, personId: string) =>
  partId('mandate', joinId, `${enterpriseId} ${personId}`);

/** A mandate moves if it was confirmed and had not ended when the entries were joined. Elected mandates never move. */
function canMove({ awaits, isElected, endedAt, end: endOfTerm }: Mandate, joinedAt: Instant): boolean {
  const awaitsConfirmation = Boolean(awaits);
  if (awaitsConfirmation || isElected) return false;
  const wasNotWithdrawn = !endedAt || endedAt >= joinedAt;
  const wasWithinTerm = !endOfTerm || endOfTerm > joinedAt;
  return wasNotWithdrawn && wasWithinTerm;
}

/**
 * Gives a person a mandate of an enterprise, on the terms of the duplicate's mandate. A person who has or once had a
 * mandate of this enterprise gets none, since a join must not give back what was taken away.
 */
export const MoveMandate = enterpriseSystemCommand({
  type: 'MoveMandate',
  description: 'The system passes the mandate of a duplicate entry to the original.',
  lookups: ({ association, data }) => ({ duplicate: partyStream({ association, data: { id: data.duplicateId } }) }),
  fields: {
    joinId: idSchema,
    duplicateId: idSchema,
    joinedAt: instantSchema,
    /** The new mandate is of this enterprise, for this person. */
    enterpriseId: enterpriseIdSchema,
    personId: personIdSchema,
  },
  decide: (
    { data: { joinId, duplicateId, joinedAt, enterpriseId, personId } },
    enterprise,
    { duplicate: { state: duplicate } }: Lookups,
  ) => {
    const join = 'join' in duplicate ? duplicate.join : undefined;
    if (enterprise.status !== 'REGISTERED' || join?.terms.joinId !== joinId) return accept();
    // Mandates are stored with the enterprise that gave them. That is either the duplicate, or the command's
    // enterprise.
    const isDuplicateEnterprise = 'mandates' in duplicate;
    const mandatingEnterprise = isDuplicateEnterprise ? duplicate : enterprise;
    const formerHolderId = isDuplicateEnterprise ? personId : duplicateId;
    const heldMandates = [...mandatingEnterprise.mandates.values()].filter(
      (mandate) => mandate.personId === formerHolderId && !mandate.isElected,
    );
    // A duplicate person's mandates end here. Those of a duplicate enterprise were ended by `ConfirmJoin`.
    const mandatesInThisStream = mandatingEnterprise === enterprise ? heldMandates : [];
    const endEvents = mandatesInThisStream
      .filter(({ endedAt }) => !endedAt)
      .map(({ mandateId }) => ({ type: 'MandateEnded' as const, data: { enterpriseId, mandateId } }));
    const movableMandate = heldMandates.find((mandate) => canMove(mandate, joinedAt));
    if (!movableMandate || everMandated(enterprise, personId)) return accept(...endEvents);
    // `most` is the largest amount that the holder can commit the enterprise to.
    const { scopes, most, start, end } = movableMandate;
    const terms = { scopes: [...scopes], start, ...ifSet({ most, end }) };
    const mandateId = movedMandateId(joinId, enterpriseId, personId);
    const movedMandate = { enterpriseId, mandateId, personId, ...terms, joinId, recordedBy: join.by };
    return accept<EnterpriseEvent>({ type: 'MandateMoved', data: movedMandate }, ...endEvents);
  },
});

/**
 * Lists the enterprise and the person of each mandate that a join can give. A join of enterprises has `personIds`, the
 * duplicate's delegates. A join of people has `enterpriseIds`, for which the duplicate acts.
 */
const mandateHolders = ({ originalId, personIds, enterpriseIds }: Join) => [
  ...personIds.map((personId) => ({ enterpriseId: originalId, personId })),
  ...enterpriseIds.map((enterpriseId) => ({ enterpriseId, personId: originalId as PersonId })),
];

export const joinProcess = defineProcessManager<JoinEvent>('joined-entries', {
  EntriesJoined: ({ data, occurredAt: joinedAt }) =>
    mandateHolders(data).map((enterpriseAndPerson): Reaction => {
      return {
        type: 'MoveMandate',
        data: { joinId: data.joinId, duplicateId: data.duplicateId, joinedAt, ...enterpriseAndPerson },
      };
    }),
  EntriesSeparated: ({ data }) =>
    mandateHolders(data).map(({ enterpriseId, personId }): Reaction => {
      const mandateId = movedMandateId(data.joinId, enterpriseId, personId);
      return { type: 'TakeMandateBack', data: { enterpriseId, mandateId } };
    }),
});
