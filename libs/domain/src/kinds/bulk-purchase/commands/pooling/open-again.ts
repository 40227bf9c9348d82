// Opens a new purchase with the item and the terms of an earlier one. The deadlines keep the intervals that they had
// last time.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  described,
  ifSet,
  inputRefusal,
  isInstant,
  later,
  millisecondsBetween,
  optional,
  type Instant,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { omit, pick } from 'es-toolkit';
import { termsSchema, type Terms } from '../../events/schemas';
import { bookOwnerCanAct, requiresRole, type AssociationLookups } from '../../../../authority';
import { requireExisting } from '../../../../framework/existing';
import { withAssociation } from '../../../../framework/lookups';
import { noSuch } from '../../../../framework/refusals';
import { idSchema, instantSchema, nameSchema, objectSchema } from '../../../../framework/schemas';
import { associationBook, bookOf, bulkPurchaseStream } from '../../../../framework/streams';
import type { BulkPurchaseEvent } from '../../events';
import { awardedOffer } from '../../rules/pool';
import type { BulkPurchaseState, Purchase } from '../../state/purchase';
import { newPurchaseId, openedEvent, termsRefusal } from './open';

const repetitionSchema = objectSchema({
  previousPurchaseId: described(idSchema, 'The purchase to repeat.'),
  title: optional(nameSchema, 'The new title. Absent for the same one.'),
  taxRate: optional(termsSchema.properties.taxRate, 'The rate of tax on the goods. Absent for both earlier rates.'),
  freightTaxRate: termsSchema.properties.freightTaxRate,
  demandClosesAt: optional(
    instantSchema,
    'When the demand closes. Absent for as long as members had last time. The later deadlines follow at the same intervals as last time.',
  ),
});
type Repetition = Static<typeof repetitionSchema>;
type Lookups = AssociationLookups & { readonly previous: StreamState<BulkPurchaseState> };

/** The last terms of the earlier purchase, with all deadlines moved by the same time. */
function repeatedTerms({ terms, openedAt, knownPrice }: Purchase, repetition: Repetition, now: Instant): Terms {
  // A purchase at a known price had no time for demand, so its time for ordering is used.
  const timeForDemand = millisecondsBetween(openedAt, knownPrice ? terms.commitmentsCloseAt : terms.demandClosesAt);
  const demandClosesAt = repetition.demandClosesAt ?? later(now, timeForDemand);
  const shiftDeadline = (deadline: Instant): Instant =>
    later(demandClosesAt, millisecondsBetween(terms.demandClosesAt, deadline));
  const prepayment = terms.prepayment && {
    prepayment: { ...terms.prepayment, dueAt: shiftDeadline(terms.prepayment.dueAt) },
  };
  const deadlines = { demandClosesAt, commitmentsCloseAt: shiftDeadline(terms.commitmentsCloseAt) };
  const keptTerms = repetition.taxRate === undefined ? terms : omit(terms, ['freightTaxRate']);
  return { ...keptTerms, ...deadlines, ...prepayment, ...pick(repetition, ['taxRate', 'freightTaxRate']) };
}

/**
 * The sender must be a coordinator for the cluster of the earlier purchase. The input names no cluster, so the role is
 * checked with the earlier purchase's `clusterId`.
 */
const coordinatesItsCluster: Policy<Repetition, unknown, Lookups> = (command, state, known) => {
  const { clusterId } = known.previous.state as Partial<Purchase>;
  return requiresRole('COORDINATOR')({ ...command, data: { clusterId } }, state, known);
};

const hasValidTerms: Policy<Repetition, unknown, Lookups> = ({ data, now }, _state, { previous: { state } }) => {
  if (state.status === 'ABSENT') return noSuch('purchase', 'previousPurchaseId');
  const terms = repeatedTerms(state, data, now);
  const invalidTermsRefusal = termsRefusal(state.item, terms, now);
  if (invalidTermsRefusal) return { ...invalidTermsRefusal, field: 'demandClosesAt' };
  const isInRange = [terms.commitmentsCloseAt, terms.prepayment?.dueAt ?? now].every(isInstant);
  return isInRange ? undefined : inputRefusal('demandClosesAt', 'must leave time for the later deadlines before 2201');
};

export const OpenBulkPurchaseAgain = defineCommand<Repetition, BulkPurchaseState, Lookups, BulkPurchaseEvent>({
  type: 'OpenBulkPurchaseAgain',
  description:
    'A coordinator opens a purchase with the item, the terms and the members of an earlier one. It names last time’s supplier, whose new offer is recorded and approved as usual. One person is enough: it binds no member that does not agree.',
  input: repetitionSchema,
  stream: ({ association, id, data }) =>
    bulkPurchaseStream(association, newPurchaseId(id, bookOf(data.previousPurchaseId))),
  lookups: ({ association, data: { previousPurchaseId: purchaseId } }) => ({
    ...withAssociation({ association, data: { purchaseId } }),
    previous: bulkPurchaseStream(association, purchaseId),
  }),
  policies: [coordinatesItsCluster, bookOwnerCanAct, hasValidTerms],
  decide: ({ id, now, data }, { status }, known) => {
    // The id is derived from the command, so an existing purchase with this id was opened by this very command.
    if (status !== 'ABSENT') return accept();
    const previous = requireExisting(known.previous.state);
    const { previousPurchaseId, title = previous.title } = data;
    // The new purchase is kept in the same "book": the accounts of the association, or those of a consortium.
    const book = bookOf(previousPurchaseId);
    const consortiumField = book !== associationBook && { book };
    const supplierId = awardedOffer(previous)?.supplierId;
    const opening = {
      clusterId: previous.clusterId,
      title,
      item: previous.item,
      terms: repeatedTerms(previous, data, now),
    };
    const event = openedEvent(id, { ...opening, ...consortiumField }, known);
    const repetitionFields = { previousPurchaseId, ...ifSet({ previousSupplierId: supplierId }) };
    return accept({ ...event, data: { ...event.data, ...repetitionFields } });
  },
});
