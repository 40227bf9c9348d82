import { Decimal } from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Badge, Card, EmptyState, Figure, Meter, Table } from '../../components';
import { countDecimals } from '../../texts/decimals';
import { useVisit } from '../../visit';
import { counts, isWrittenOff, latestAmount, type Funded, type Funding } from './query';

/** What pledges and grants come to. Undefined if the viewer may not see the sum of the pledges. */
export function raisedBy({ target, pledged, granted, outcome }: Funding) {
  if (!pledged) return undefined;
  // After the funding is closed, members owe no more than is needed, and nothing if it failed or was cancelled.
  const needed =
    outcome === 'FAILED' || outcome === 'CANCELLED' ? 0 : Decimal.max(0, Decimal.sub(target.amount, granted.amount));
  const fromMembers = outcome ? Decimal.min(pledged.amount, needed) : new Decimal(pledged.amount);
  const decimals = countDecimals(target.amount);
  return { amount: fromMembers.plus(granted.amount).toFixed(decimals), currency: target.currency };
}

const outcomeTones = { REACHED: 'good', SPENT: undefined, FAILED: 'bad', CANCELLED: 'bad' } as const;

/** How far the funding is. If the viewer may not see the sum yet, what is needed. */
export function Raised({ funding }: { readonly funding: Funding }) {
  const { t, format } = useVisit();
  const { target, outcome, closesAt } = funding;
  const raised = raisedBy(funding);
  const status = (
    <Badge tone={outcome ? outcomeTones[outcome] : 'wait'}>
      {outcome ? t(`funding.outcomes.${outcome}`) : t('common.closes', { day: format.lastDay(closesAt) })}
    </Badge>
  );
  return (
    <Card title={t(raised ? 'funding.raised' : 'funding.target')} action={status}>
      <Figure value={raised ?? target} unit={raised && t('common.ofTotal', { figure: format.money(target) })} />
      {raised && <Meter value={raised} of={target} tone="gold" isThick />}
      {!raised && <small>{t('funding.totalHidden')}</small>}
      {outcome === 'FAILED' && <p>{t('funding.failed')}</p>}
    </Card>
  );
}

const statusTones = {
  PLEDGED: undefined,
  CALLED: 'wait',
  RECEIVED: 'good',
  RETURNED: undefined,
  GRANT: undefined,
  WRITTEN_OFF: undefined,
} as const;

/** `members` is null where even their number is hidden. */
const hidesPledges = ({ members, pledges }: Funding): boolean =>
  members === null || members > pledges.filter(({ status }) => status !== 'WITHDRAWN').length;

const listContributors = (fundings: readonly Funding[]) =>
  fundings.flatMap(({ grants, pledges, outcome }) => [
    ...grants.map(({ grantor, amount, borne }) => ({
      name: grantor,
      status: 'GRANT' as const,
      pledged: amount,
      share: borne ?? (outcome ? amount : undefined),
    })),
    ...pledges.filter(counts).map((pledge) => ({
      name: pledge.enterprise?.name,
      status: (pledge.status === 'RECEIVED' && isWrittenOff(pledge)
        ? 'WRITTEN_OFF'
        : pledge.status) as keyof typeof statusTones,
      pledged: pledge.amount,
      share: pledge.called ? latestAmount(pledge) : undefined,
    })),
  ]);

/** Who gives what, as far as the viewer may see it. Earlier attempts that raised money are included. */
export function Contributors({ action }: { readonly action: Funded }) {
  const { t, format } = useVisit();
  const fundings = action.fundings.filter((one) => one.outcome !== 'FAILED');
  const rows = listContributors(fundings);
  const isPartial = fundings.some(hidesPledges);
  const total = !isPartial || undefined;
  return (
    <Table
      id="contributors"
      title={t('funding.contributors')}
      note={isPartial && t('funding.othersHidden')}
      rows={rows}
      hasSearch={rows.length > 10}
      download="contributors"
      empty={maySend(action, 'recordGrant') && <EmptyState icon="people" title={t('funding.noPledges')} />}
      columns={{
        name: { label: t('funding.contributor'), value: format.name },
        status: {
          label: t('funding.status'),
          value: (one) => t(`funding.statuses.${one.status}`),
          tone: (one) => statusTones[one.status],
        },
        pledged: { label: t('funding.statuses.PLEDGED'), value: 'pledged', total, place: 'key' },
        share: rows.some(({ share }) => share) && { label: t('funding.share'), value: 'share', total },
      }}
    />
  );
}
