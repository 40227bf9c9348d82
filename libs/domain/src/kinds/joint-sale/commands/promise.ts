// Opens a sale, and records what members promise to sell.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  actionKindTable,
  Decimal,
  defineCommand,
  money,
  described,
  optional,
  recordAs,
  type EnterpriseId,
} from '@jointly/kernel';
import { bookField, withCluster } from '../../../framework/lookups';
import {
  bookOwnerCanAct,
  requiresMembership,
  requiresRole,
  undoneByTwo,
  type AssociationLookups,
} from '../../../authority';
import { clusterExists, type ClusterLookups } from '../../../programme/lookups';
import { requireExisting } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { noSuch } from '../../../framework/refusals';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { inMinor, moneyRefusal } from '../../../joint-action/amounts';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { reasonSchema, objectSchema, suggestionField } from '../../../framework/schemas';
import { jointSaleStream, newOwnedIdOf } from '../../../framework/streams';
import { promiseFields, saleFields, type JointSaleEvent, type Promised } from '../events';
import { refusal } from '../refusals';
import {
  findBindingPromises,
  gatePricesNow,
  gradesRefusal,
  hasRoomForMember,
  isContracted,
  noContractWaits,
  findGradePrice,
  type SaleRule,
} from '../rules';
import type { JointSaleState, Sale } from '../state';
import { leaverSaleCommand, memberSaleCommand, saleCommand } from './sale-command';
import { cancelShares } from '../taken-back';
import { totalCost } from '../sharing';
import { isValidKnownBuyer, knownBuyerSchema, statePrices } from '../known-buyer';
import { fitsSuggestion } from '../../../suggestion/opening';

const opening = objectSchema({
  ...saleFields,
  ...bookField,
  ...suggestionField,
  knownBuyer: optional(
    knownBuyerSchema,
    'Set if the buyer is known. The deadline then proposes the contract, and the proceeds are shared once the buyer has paid.',
  ),
});

/** The id of the sale that this command opens. */
const newSaleId = newOwnedIdOf(actionKindTable.jointSale.prefix);

export const OpenJointSale = defineCommand<
  Static<typeof opening>,
  JointSaleState,
  AssociationLookups & ClusterLookups,
  JointSaleEvent
>({
  type: 'OpenJointSale',
  description:
    'A coordinator or the commission opens a joint sale. Members consent to its terms with their promise. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id, data }) => jointSaleStream(association, newSaleId(id, data.book)),
  lookups: withCluster,
  input: opening,
  policies: [
    requiresRole('COORDINATOR', 'COMMISSION'),
    bookOwnerCanAct,
    clusterExists,
    fitsSuggestion('SALE'),
    ({ data }) => quantityRefusal(data, data.terms.target, 'terms.target'),
    isValidKnownBuyer,
  ],
  // The id is derived from the command, so an existing sale with this id was opened by this very command.
  decide: ({ id, now, data: { book, knownBuyer, ...data } }, { status }, known) => {
    if (status !== 'ABSENT') return accept();
    const opened = {
      saleId: newSaleId(id, book),
      currency: requireExisting(known.association.state).currency,
      ...data,
    };
    if (!knownBuyer) return accept({ type: 'JointSaleOpened', data: opened });
    const { promisesDueAt, hasSeveralLots } = knownBuyer;
    return accept(
      { type: 'JointSaleOpened', data: { ...opened, promisesDueAt, ...(hasSeveralLots && { hasSeveralLots }) } },
      ...statePrices(opened.saleId, knownBuyer, now, known),
    );
  },
});

interface Promising {
  readonly enterpriseId: EnterpriseId;
  readonly promised: readonly Promised[];
}

export const promisesAreOpen: SaleRule = ({ proposed, contract }) =>
  proposed || contract ? refusal('PROMISES_CLOSED') : undefined;

const isValidPromise: SaleRule<Promising> = (sale, { data: { promised } }) =>
  gradesRefusal(sale.terms.grades, promised, { field: 'promised' }) ??
  findFirstRefusal(promised, ({ quantity, leastPrice }, index) => {
    const field = `promised.${index}.quantity`;
    const invalidQuantity = quantityRefusal(sale, quantity, field) ?? largeQuantityRefusal(quantity, field);
    return invalidQuantity ?? moneyRefusal(sale, leastPrice, `promised.${index}.leastPrice`);
  });

export const PromiseToSell = memberSaleCommand({
  type: 'PromiseToSell',
  description:
    'A member promises quantities by grade, each with a minimum price. This replaces its earlier promise, and is binding once a buyer’s contract pays these prices. It takes two people unless the member’s own delegate does it.',
  fields: promiseFields,
  mandate: 'COMMIT',
  // If a promise is recorded from a signed paper, another person has to confirm it.
  binds: true,
  // The member's earlier promise from a paper is rejected if it still waits.
  replacesUnconfirmed: 'SAME_MATTER',
  // A delegate's mandate may be limited to an amount, which is compared with this one. The quantity is valued at the
  // traders' price, or at the member's least price if that is higher. While the traders' price is unknown, the promise
  // could be worth any amount, so it exceeds every limit.
  worth: ({ promised }, sale) => {
    const prices = gatePricesNow(sale);
    const amounts = promised.map(({ grade, quantity, leastPrice }) => {
      const tradersPrice = findGradePrice(prices, grade) ?? Infinity;
      const unitPrice = Decimal.max(leastPrice?.amount ?? 0, tradersPrice);
      return unitPrice.times(quantity.value);
    });
    return inMinor(Decimal.sum(0, ...amounts), sale.currency);
  },
  allowed: [requiresMembership],
  rules: [promisesAreOpen, hasRoomForMember, isValidPromise],
  // An empty list withdraws the earlier promise, if there is one.
  decide: ({ data }, { promises }) =>
    data.promised.length > 0 || promises.has(data.enterpriseId) ? accept({ type: 'SalePromised', data }) : accept(),
});

const hasSomethingToCorrect: SaleRule<Promising> = ({ promises }, { data }) =>
  promises.has(data.enterpriseId) || data.promised.length > 0 ? undefined : noSuch('promise', 'enterpriseId');

export const CorrectSalePromise = memberSaleCommand({
  type: 'CorrectSalePromise',
  description:
    'A coordinator corrects a wrong promise that a contract has made binding, or adds one that was left out, by the member’s signed paper. It counts once another person who does not act for the member has confirmed it.',
  fields: promiseFields,
  mandate: 'COMMIT',
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  // The member can't correct a binding promise itself. A coordinator records the correction.
  witnesses: ['COORDINATOR'],
  rules: [notInOwnMatter, isContracted, noContractWaits, hasSomethingToCorrect, isValidPromise],
  decide: recordAs('SalePromised'),
});

export const EndPromiseOfLeaver = leaverSaleCommand({
  type: 'EndPromiseOfLeaver',
  description: 'The system ends a former member’s promise, unless a contract binds the member to it.',
  ends: (sale, { enterpriseId, leftAt }) => {
    const { saleId, status, promises, contract, contractedAt } = sale;
    // If the contract was approved after the member left, it is unknown whether an earlier one bound the member. So its
    // promise stays.
    const isContractedSince = contractedAt !== undefined && contractedAt > leftAt;
    const isBound = contract && (isContractedSince || findBindingPromises(sale, contract, enterpriseId).length > 0);
    const canLapse = status === 'UNDERWAY' && promises.has(enterpriseId) && !isBound;
    return canLapse ? [{ type: 'SalePromiseLapsed', data: { saleId, enterpriseId } }] : [];
  },
  // A promise on a signed paper that still waits for confirmation is rejected too.
  rejects: ({ command }) => command === PromiseToSell.type,
});

const nothingIsHandedOver: SaleRule = ({ deliveries }) => (deliveries.isEmpty() ? undefined : refusal('HANDED_OVER'));

const cancelJointSale = saleCommand({
  type: 'CancelJointSale',
  description:
    'A coordinator cancels a sale before anything is handed over. It takes two people once a contract is approved.',
  fields: { reason: described(reasonSchema, 'Why the sale is cancelled.') },
  allowed: [requiresRole('COORDINATOR')],
  rules: [nothingIsHandedOver],
  decide: (command, sale) =>
    accept<JointSaleEvent>(...cancelShares(sale, command), {
      type: 'JointSaleCancelled',
      data: { ...command.data, lost: money(totalCost(sale), sale.currency) },
    }),
});

/** Once a contract is approved, a second person has to approve the cancellation. */
export const CancelJointSale = undoneByTwo(cancelJointSale, (sale: Sale) => sale.contract);
