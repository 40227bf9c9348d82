// Opens or corrects a purchase at a known price. The coordinator enters goods, supplier and prices in one "statement".
// That proposes an award, the choice of the supplier, which is approved in ../commands/awarding/award.ts.
//
// The command has three layers. `stating` records the statement. `correctedByTwo` makes it wait for a second person if
// it corrects an approved price, and adds the commands that approve and reject it (`steps`). `approvingAward` extends
// the approving step.
import {
  accept,
  defineCommand,
  firstRefusal,
  type AnyCommandDefinition,
  type Command,
  type Policy,
} from '@jointly/kernel';
import {
  bookOwnerCanAct,
  coordinatorsOnly,
  needsSecondPerson,
  supplierIsActive,
  type AssociationLookups,
  type SupplierLookups,
} from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { withAssociation } from '../../../framework/lookups';
import { withAnyInput } from '../../../framework/replacing';
import { objectSchema } from '../../../framework/schemas';
import { bulkPurchaseStream, clusterStream, supplierStream } from '../../../framework/streams';
import { hasNoConflict } from '../../../joint-action/conflict';
import { clusterExists, type ClusterLookups } from '../../../programme/lookups';
import { awardApprovedEvents, mayApproveAwards } from '../commands/awarding/award';
import { newPurchaseId } from '../commands/pooling/open';
import type { BulkPurchaseEvent } from '../events';
import { refusal } from '../refusals';
import { awardedOffer } from '../rules/pool';
import type { BulkPurchaseState, Purchase } from '../state/purchase';
import { canBeCorrected, isValidStatement } from './checks';
import { ownSupplyRefusal } from './rules';
import { statementFields, type Statement } from './statement';
import { statementEvents } from './stating';
import { withEvents } from '../state/evolve';
import { fitsSuggestion } from '../../../suggestion/opening';

type Lookups = AssociationLookups & ClusterLookups & SupplierLookups;
type StatementPolicy = Policy<Statement, BulkPurchaseState, Lookups>;

/** Rights are also checked with an input that names no cluster or supplier, so both ids have a default. */
function lookUpParties({ association, data }: Command<Statement>) {
  const { purchaseId, book, clusterId = 'none', supplierId = 'none' }: Partial<Statement> = { ...data };
  return {
    ...withAssociation({ association, data: purchaseId ? { purchaseId } : { book } }),
    cluster: clusterStream(association, clusterId),
    supplier: supplierStream(association, supplierId),
  };
}

const partiesExist: StatementPolicy = (command, state, known) =>
  'supplierId' in command.data ? firstRefusal([clusterExists, supplierIsActive], command, state, known) : undefined;

const stating = defineCommand<Statement, BulkPurchaseState, Lookups, BulkPurchaseEvent>({
  type: 'BuyAtKnownPrice',
  description:
    'A coordinator opens a purchase with its supplier, price and comparison, or corrects one until the goods are ordered. It is approved like an award of the largest quantity. All members can then order. It takes two people.',
  stream: ({ association, id, data }) =>
    bulkPurchaseStream(association, data.purchaseId ?? newPurchaseId(id, data.book)),
  lookups: lookUpParties,
  input: objectSchema(statementFields),
  foundByServer: ['supplierMemberId'],
  replacesWaiting: withAnyInput,
  policies: [
    ...coordinatorsOnly,
    bookOwnerCanAct,
    canBeCorrected,
    partiesExist,
    fitsSuggestion('PURCHASE'),
    isValidStatement,
  ],
  decide(command, state, known) {
    const isRepeated = state.status !== 'ABSENT' && command.data.purchaseId === undefined;
    return isRepeated ? accept() : accept(...statementEvents(command, state, known));
  },
});

const mayApproveCorrection: StatementPolicy = (command, state, known) => {
  const roleRefusal = firstRefusal(mayApproveAwards, command, state, known);
  if (state.status === 'ABSENT') return roleRefusal;
  // The role comes last, since it is waived for a member's delegate who stands in for a missing officer.
  return (
    hasNoConflict(state, command, known) ??
    ownSupplyRefusal(command.data.supplierMemberId, command, known) ??
    ownSupplyRefusal(state.knownPrice?.supplierMemberId, command, known) ??
    roleRefusal
  );
};

/** An approved price counts until its correction is approved. */
const correctedByTwo = needsSecondPerson(
  stating,
  (state, { data }) => data.purchaseId && awardedOffer(requireExisting(state)),
  mayApproveCorrection,
);

/** A late approval must not move the deadline into the past, where the purchase could fail at once. */
function setsNoPastDeadline({ data, now }: Command<{ readonly said: Statement }>, { terms }: Purchase) {
  const { commitmentsCloseAt } = data.said;
  const isMoved = commitmentsCloseAt !== terms.commitmentsCloseAt;
  return isMoved && commitmentsCloseAt <= now ? refusal('DEADLINE_PASSED') : undefined;
}

/** Whoever approves a correction has seen the new award, and so approves that too. */
const approvingAward = (step: AnyCommandDefinition): AnyCommandDefinition => ({
  ...step,
  policies: [...step.policies, setsNoPastDeadline],
  decide(command: Command, purchase: Purchase, known: Lookups) {
    const { events } = step.decide(command, purchase, known);
    const corrections = events.filter(({ type }) => type !== 'ChangeApproved') as BulkPurchaseEvent[];
    return accept(...events, ...awardApprovedEvents(withEvents(purchase, corrections, command)));
  },
});

export const BuyAtKnownPrice = {
  ...correctedByTwo,
  steps: (correctedByTwo.steps ?? []).map((step) => (step.type.startsWith('Approve') ? approvingAward(step) : step)),
};
