// The figures at the top of a purchase's page for officers.
import { orThrow } from '@jointly/kernel';
import Decimal from 'decimal.js';
import { Meter, Stat, Stats } from '../../../components';
import { keepsBooks, useVisit, useMemberVisit } from '../../../visit';
import { sumUnorderedRequests } from './answers';
import { findHoldingBack } from './held-back';
import { isOver } from '../stage';
import { LeftOver } from '../mending/leftover';
import type { OfPurchase } from './data';
import { ActionSavings, type ActionSaving } from '../../../parts/results/action-savings';

/**
 * Shows how far the purchase is from its minimum (`threshold`). While members can order, the figures count their
 * binding orders (`committed`). Before that, the figures count their requests (`demanded`).
 */
export function BeforeOrder({ purchase }: OfPurchase) {
  const { t, format } = useVisit();
  const { threshold, committed, demanded, item, phase, participants, knownPrice } = purchase;
  const isOrdering = phase === 'COMMITTING';
  const totals = isOrdering ? committed : demanded;
  if (!totals || phase === 'DRAFT' || isOver(phase) || (knownPrice && !isOrdering)) return null;
  const formatQuantity = (value: Decimal.Value) =>
    format.quantity({ value: new Decimal(value).toFixed(), unit: item.unit });
  const value = Number(totals.quantity.value);
  const minimum = Number(threshold.quantity.value);
  const missingQuantity = new Decimal(threshold.quantity.value).minus(totals.quantity.value);
  const missingMembers = threshold.members - totals.members;
  const unansweredCount = participants.filter(({ response }) => response === 'NONE').length;
  // The minimum may be ordered while the purchase is still held back, because an order does not count if the member's
  // maximum price is too low.
  const reachedText = isOrdering && findHoldingBack(purchase).length > 0 ? 'heldBack' : 'reached';
  return (
    <Stats>
      <Stat
        label={t(isOrdering ? 'purchase.figures.ordered' : 'purchase.figures.requested')}
        value={format.quantity(totals.quantity)}
        note={t(missingQuantity.gt(0) ? 'purchase.figures.missing' : `purchase.figures.${reachedText}`, {
          missing: formatQuantity(missingQuantity),
          minimum: formatQuantity(minimum),
        })}
      >
        <Meter value={value} of={Math.max(value, minimum)} tone="gold" />
      </Stat>
      {knownPrice && (
        <Stat label={t('change.field.maximumQuantity')} value={format.quantity(knownPrice.maximumQuantity)} />
      )}
      {isOrdering && !knownPrice && (
        <Stat label={t('purchase.figures.notOrderedYet')} value={formatQuantity(sumUnorderedRequests(purchase))} />
      )}
      <Stat
        label={t('common.members')}
        value={totals.members}
        unit={
          participants.length >= Math.max(totals.members, 1) &&
          t('common.ofTotal', { figure: format.number(participants.length) })
        }
        note={missingMembers > 0 && t('purchase.missingMembers', { count: missingMembers })}
      />
      {unansweredCount > 0 && <Stat label={t('purchase.status.noAnswer')} value={unansweredCount} />}
    </Stats>
  );
}

/** What was saved, what was ordered, and what it costs. */
export function AfterOrder({ purchase, saving }: OfPurchase & { readonly saving: ActionSaving }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { confirmation, acceptedQuantity, award, item } = purchase;
  const { quantity, landedCost, unitPrice } = orThrow(confirmation, 'the confirmation of an ordered purchase');
  if (!quantity) return null;
  return (
    <Stats>
      <ActionSavings
        of={saving}
        label={t('saving.membersSaved')}
        href={keepsBooks(visit) && !visit.book ? linkTo('results') : undefined}
      />
      <Stat label={t('purchase.figures.ordered')} value={format.quantity(quantity)} note={award?.supplier?.name} />
      {acceptedQuantity && <Stat label={t('purchase.figures.accepted')} value={format.quantity(acceptedQuantity)} />}
      <LeftOver purchase={purchase} />
      {landedCost && (
        <Stat
          label={t('purchase.figures.cost')}
          value={landedCost}
          note={t('purchase.costParts', { price: format.perUnit(unitPrice, item.unit) })}
        />
      )}
    </Stats>
  );
}
