// Opens a bulk purchase, and checks its terms. A purchase is kept in a "book": the accounts of the association or, if
// the input names a `book`, those of a consortium.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  actionKindTable,
  defineCommand,
  described,
  type CommandId,
  type Instant,
  type Refusal,
} from '@jointly/kernel';
import { salesTaxField } from '../../rules/tax';
import { bookOwnerCanAct, requiresRole, type AssociationLookups } from '../../../../authority';
import { clusterExists, type ClusterLookups } from '../../../../programme/lookups';
import { requireExisting } from '../../../../framework/existing';
import { bookField, withCluster } from '../../../../framework/lookups';
import { actionFields, objectSchema, suggestionField } from '../../../../framework/schemas';
import { bulkPurchaseStream, newOwnedIdOf } from '../../../../framework/streams';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { daysToAnswer, findPrepaymentCutOff } from '../../rules/prepayment';
import { itemSchema, quantityRefusal, type Item } from '../../../../parts/item';
import { termsSchema, type Terms } from '../../events/schemas';
import type { BulkPurchaseState } from '../../state/purchase';
import { fitsSuggestion } from '../../../../suggestion/opening';

const opening = objectSchema({
  ...actionFields,
  item: described(itemSchema, 'What is bought.'),
  terms: described(termsSchema, 'Its terms, version 1.'),
  ...bookField,
  ...suggestionField,
});
type Opening = Static<typeof opening>;
type Lookups = AssociationLookups & ClusterLookups;

/** The id of the purchase that this command opens. */
export const newPurchaseId = newOwnedIdOf(actionKindTable.bulkPurchase.prefix);

export const OpenBulkPurchase = defineCommand<Opening, BulkPurchaseState, Lookups, BulkPurchaseEvent>({
  type: 'OpenBulkPurchase',
  description:
    'A coordinator opens a bulk purchase, or the commission proposes one. It stays a draft until members are invited. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id, data }) => bulkPurchaseStream(association, newPurchaseId(id, data.book)),
  lookups: withCluster,
  input: opening,
  policies: [
    requiresRole('COORDINATOR', 'COMMISSION'),
    bookOwnerCanAct,
    clusterExists,
    fitsSuggestion('PURCHASE'),
    ({ data, now }) => termsRefusal(data.item, data.terms, now),
  ],
  // The id is derived from the command, so an existing purchase with this id was opened by this very command.
  decide: ({ id, data }, { status }, known) => (status === 'ABSENT' ? accept(openedEvent(id, data, known)) : accept()),
});

export function openedEvent(id: CommandId, { book, ...data }: Opening, { association }: AssociationLookups) {
  const { currency, rules } = requireExisting(association.state);
  const { disclosure, purchaseFee: fee = '0' } = rules;
  const isAssociationsBook = book === undefined;
  const takesFee = Number(fee) > 0 && isAssociationsBook;
  // The purchase keeps these rules, even if the association changes them later.
  // With `roundsAlike`, the same members get the odd cents if an invoice is entered again.
  const frozenRules = { currency, disclosure, ...(takesFee && { fee }), roundsAlike: true as const };
  const purchase = { purchaseId: newPurchaseId(id, book), termsVersion: 1, ...frozenRules, ...data };
  return { type: 'BulkPurchaseOpened' as const, data: { ...purchase, ...salesTaxField(data.terms, { association }) } };
}

/**
 * Returns the refusal if the prepayment is due too early or too late. Members pay after commitments close. If some
 * don't pay and the price rises, the others need `daysToAnswer` days to answer before the time for the confirmation
 * ends.
 */
export function prepaymentRefusal(terms: Terms): Refusal | undefined {
  const { prepayment, commitmentsCloseAt } = terms;
  if (!prepayment) return undefined;
  const latestDueAt = findPrepaymentCutOff(terms);
  const isInTime = prepayment.dueAt >= commitmentsCloseAt && prepayment.dueAt < latestDueAt;
  return isInTime ? undefined : refusal('PREPAYMENT_OUT_OF_TIME', { days: daysToAnswer });
}

const agreedPack = ({ unit }: Item, { packSize: value }: Terms) => (value === undefined ? undefined : { value, unit });

export function termsRefusal(item: Item, terms: Terms, now: Instant): Refusal | undefined {
  const invalidQuantity =
    quantityRefusal({ item }, terms.minimumQuantity, 'terms.minimumQuantity') ??
    quantityRefusal({ item }, agreedPack(item, terms), 'terms.packSize');
  if (invalidQuantity) return invalidQuantity;
  // If goods were shared equally, some members would pay more than their maximum, and others far less than their goods
  // are worth.
  if (terms.allocation.GOODS === 'EQUAL') return refusal('GOODS_BY_HEAD');
  if (terms.demandClosesAt <= now) return refusal('DEADLINE_PASSED', { field: 'terms.demandClosesAt' });
  if (terms.commitmentsCloseAt <= terms.demandClosesAt)
    return refusal('DEADLINES_OUT_OF_ORDER', { field: 'terms.commitmentsCloseAt' });
  return prepaymentRefusal(terms);
}
