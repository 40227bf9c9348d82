// A coordinator opens or corrects a purchase at a known price with one input, the "statement". This file turns it into
// the events that other purchases record step by step: terms, baseline, offer and proposed award. The baseline is the
// "price alone", which a member would pay by itself. It is DECLARED at first, and VERIFIED once it is approved.
import { isEqual, pick } from 'es-toolkit';
import { ifSet, type Command } from '@jointly/kernel';
import { salesTaxField } from '../rules/tax';
import type { AssociationLookups } from '../../../authority';
import { replacedReason } from '../../../framework/approval';
import { requireExisting } from '../../../framework/existing';
import { newBaselineId } from '../../../joint-action/baseline';
import { awardProposedEvent, newOfferId } from '../commands/awarding/award';
import { openedEvent } from '../commands/pooling/open';
import type { BulkPurchaseEvent } from '../events';
import { withEvents } from '../state/evolve';
import type { BulkPurchaseState, Purchase } from '../state/purchase';
import { findVerifiedBaseline, judgeBasis } from './rules';
import { toStatedOffer, toStatedTerms, type Statement } from './statement';

type Stating = Command<Statement>;

/** The events that open the purchase or correct its terms. */
export function termsEvents(
  command: Stating,
  state: BulkPurchaseState,
  known: AssociationLookups,
): BulkPurchaseEvent[] {
  const { id, data, now } = command;
  const { clusterId, book, suggestionId, item, title = item.name } = data;
  const opened = openedEvent(
    id,
    { clusterId, ...ifSet({ book, suggestionId }), title, item, terms: toStatedTerms(data, now) },
    known,
  );
  const stated = {
    purchaseId: data.purchaseId ?? opened.data.purchaseId,
    ...pick(data, ['item', 'maximumQuantity', 'maximumUnitPrice', 'supplierMemberId', 'comparedAt']),
    offerHash: data.evidence.sha256,
    timeZone: requireExisting(known.association.state).timeZone,
  };
  const statedEvent = { type: 'KnownPriceStated' as const, data: stated };
  return state.status === 'ABSENT' ? [opened, statedEvent] : [statedEvent, ...correctedTermsEvents(state, data, known)];
}

function correctedTermsEvents(
  purchase: Purchase,
  statement: Statement,
  known: AssociationLookups,
): BulkPurchaseEvent[] {
  const { purchaseId } = purchase;
  const { commitmentsCloseAt, title = statement.item.name } = statement;
  const terms = toStatedTerms(statement, purchase.terms.demandClosesAt);
  const termsVersion = purchase.termsVersion + 1;
  const events: BulkPurchaseEvent[] = [];
  if (title !== purchase.title) events.push({ type: 'TitleCorrected', data: { subjectId: purchaseId, title } });
  if (commitmentsCloseAt !== purchase.terms.commitmentsCloseAt)
    events.push({ type: 'PurchaseDatesMoved', data: { purchaseId, commitmentsCloseAt } });
  if (!isEqual(terms, { ...purchase.terms, commitmentsCloseAt }))
    events.push({
      type: 'TermsChanged',
      data: { purchaseId, terms, termsVersion, ...salesTaxField(terms, known, purchase), keepsAnswers: true },
    });
  return events;
}

/** Whether an approved price alone is changed. The new one is then marked `isAfterOffer`, which auditors are shown. */
const changesPriceAlone = ({ baselines }: Purchase, { priceAlone }: Statement): boolean =>
  baselines.some(
    ({ status, schedule }) => status === 'VERIFIED' && schedule[0]?.unitPrice.amount !== priceAlone?.amount,
  );

/**
 * Rejects baselines that still wait, and declares the new one. `isWithOffer` has it approved together with the award. A
 * baseline needs evidence, so an estimate without a paper of its own cites the offer.
 */
function baselineEvents({ id, data, now, actor }: Stating, purchase: Purchase): BulkPurchaseEvent[] {
  const { purchaseId, baselines } = purchase;
  const rejections = [...baselines.filter(({ status }) => status === 'DECLARED').keys()].map((baselineId) => ({
    type: 'BaselineRejected' as const,
    data: { purchaseId, baselineId, reason: replacedReason },
  }));
  if (!data.priceAlone) return rejections;
  const baseline = {
    purchaseId,
    baselineId: newBaselineId(id),
    schedule: [{ from: '0', unitPrice: data.priceAlone }],
    source: data.item.name,
    quotedAt: data.comparedAt ?? now,
    evidence: data.comparisonEvidence ?? data.evidence,
    declaredBy: actor,
    ...ifSet({ corrects: findVerifiedBaseline(purchase) }),
    ...(changesPriceAlone(purchase, data) && { isAfterOffer: true as const }),
  };
  const basis = judgeBasis(purchase, data, now);
  return [...rejections, { type: 'BaselineDeclared', data: { ...baseline, basis, isWithOffer: true } }];
}

function awardEvents(command: Stating, purchase: Purchase, known: AssociationLookups): BulkPurchaseEvent[] {
  const { id, data, actor: proposedBy } = command;
  const { purchaseId, termsVersion, offers, award } = purchase;
  const offerId = newOfferId(id);
  const corrects = award?.offerId ?? offers.findKey(({ expired }) => !expired);
  const offer = { purchaseId, offerId, ...toStatedOffer(data), evidence: data.evidence, termsVersion };
  const recorded = { type: 'OfferRecorded' as const, data: { ...offer, ...ifSet({ corrects }) } };
  const proposal = awardProposedEvent(withEvents(purchase, [recorded], command), offerId, known, 'The price is known.');
  const papers = pick(data, ['evidence', 'comparisonEvidence']);
  return [recorded, { ...proposal, data: { ...proposal.data, ...papers, proposedBy } }];
}

export function statementEvents(command: Stating, state: BulkPurchaseState, known: AssociationLookups) {
  const firstEvents = termsEvents(command, state, known);
  const purchase = withEvents(state, firstEvents, command);
  return [...firstEvents, ...baselineEvents(command, purchase), ...awardEvents(command, purchase, known)];
}
