// How much a funding has raised, from members' pledges and from grants.
import { Decimal } from 'decimal.js';
import { compact } from 'es-toolkit';
import { Badge, Card, Figure, Meter, Row, RowMenu } from '../../components';
import { countDecimals } from '../../texts/decimals';
import type { Money } from '../../texts/formatter';
import { isStaff, useMemberVisit, useVisit } from '../../visit';
import { findPathOfAction } from '../joint-actions/folders';
import { ShareRequest } from '../notifications/share';
import { isAboveZero, subtract, sum } from '../money/amounts';
import { CallOffFunding, CorrectTarget, MoveDeadline } from './funding-forms';
import { findRefund, type Funded, type Funding, type FundingProps } from './query';

/** What pledges and grants come to. Undefined if the viewer may not see the sum of the pledges. */
export function raisedBy({
  target,
  pledged,
  granted,
  outcome,
}: Pick<Funding, 'target' | 'pledged' | 'granted' | 'outcome'>) {
  if (!pledged) return undefined;
  // After the funding is closed, members owe no more than is needed, and nothing if it failed or was cancelled.
  const hasFailed = outcome === 'FAILED' || outcome === 'CANCELLED';
  const neededFromMembers = hasFailed ? 0 : Decimal.max(0, Decimal.sub(target.amount, granted.amount));
  const fromMembers = outcome ? Decimal.min(pledged.amount, neededFromMembers) : new Decimal(pledged.amount);
  const decimals = countDecimals(target.amount);
  return { amount: fromMembers.plus(granted.amount).toFixed(decimals), currency: target.currency };
}

/**
 * Returns the amount by which the successful fundings exceed a price. Returns undefined if they don't exceed it, or if
 * the viewer may not see their sums.
 */
export function raisedBeyond(price: Money, fundings: readonly Funding[]): Money | undefined {
  const raised = fundings.filter(({ outcome }) => outcome === 'REACHED').map(raisedBy);
  const total = raised.includes(undefined) ? undefined : sum(compact(raised));
  const excess = total && subtract(total, price);
  return isAboveZero(excess) ? excess : undefined;
}

/** Whether the target is reached, but was corrected so lately that members can still withdraw. */
export const waitsForWithdrawals = ({ viewerActions }: Funded): boolean =>
  viewerActions.some(({ command, refusal }) => command === 'closeFunding' && refusal?.code === 'TARGET_CORRECTED');

const outcomeTones = { REACHED: 'good', SPENT: undefined, FAILED: 'bad', CANCELLED: 'bad' } as const;

/** Shows the progress of the latest funding. A viewer who may not see the sum yet sees only the target. */
export function Raised({ action }: { readonly action: Funded & { readonly title: string } }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const funding = action.fundings.at(-1);
  if (!funding) return null;
  const { target, outcome, closesAt } = funding;
  const raised = raisedBy(funding);
  // The target was reached, but the sum has fallen below it since.
  const hasFallenBelowTarget = outcome === 'REACHED' && raised !== undefined && isAboveZero(subtract(target, raised));
  // A fair, which has a fixed pledge, is shared with its deal.
  const mayShare = !outcome && !funding.fixedPledge && isStaff(visit);
  const path = visit.linkAs(undefined, ...(findPathOfAction(action.id) ?? []));
  const refunds = isStaff(visit) && sum(compact(funding.pledges.map(findRefund)));
  const status = !hasFallenBelowTarget && (
    <Badge tone={outcome ? outcomeTones[outcome] : 'wait'}>
      {outcome ? t(`funding.outcomes.${outcome}`) : t('common.closes', { day: format.lastDay(closesAt) })}
    </Badge>
  );
  return (
    <Card
      title={t(raised ? 'funding.raised' : 'funding.target')}
      action={
        <Row>
          {status}
          {mayShare && <ShareRequest command="pledge" title={action.title} dueAt={closesAt} path={path} />}
          <FundingMenu action={action} funding={funding} />
        </Row>
      }
    >
      <Figure
        value={raised ?? target}
        unit={
          raised &&
          t(Number(raised.amount) > Number(target.amount) ? 'programme.target' : 'common.ofTotal', {
            figure: format.money(target),
          })
        }
      />
      {raised && <Meter value={raised} of={target} tone="gold" isThick />}
      {!raised && <small>{t('funding.totalHidden')}</small>}
      {waitsForWithdrawals(action) && <p>{t('funding.waitsForWithdrawals')}</p>}
      {outcome === 'FAILED' && <p>{t(funding.fixedPledge ? 'fair.failed' : 'funding.failed')}</p>}
      {refunds && <p>{t('funding.refunds', { amount: format.money(refunds) })}</p>}
      {hasFallenBelowTarget && <p>{t('funding.lowered')}</p>}
    </Card>
  );
}

const FundingMenu = (props: FundingProps) => (
  <RowMenu about={useVisit().t('equipment.tabs.funding')}>
    <MoveDeadline {...props} />
    <CorrectTarget {...props} />
    <CallOffFunding {...props} />
  </RowMenu>
);
