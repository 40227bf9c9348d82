// What joint actions saved. Each basis and each currency has a total of its own.
import { Decimal } from 'decimal.js';
import { gatePrice } from '@jointly/kernel';
import { Card, Stat, Stats, Table } from '../../components';
import type { Sheet } from '../../download';
import type { Money } from '../../texts/formatter';
import { useVisit, useMemberVisit, type Visit } from '../../visit';
import { folders } from '../../parts/joint-actions/folders';
import type { Savings } from './query';
import { basisText, wordsFor, SavingsChart, type MonthsProps } from '../../parts/results/charts';
import { memberColumn } from '../../parts/members/member-column';
import { savingColumns } from '../../parts/results/saving-columns';
import { listHeadings } from '../../download-columns';

interface SavingsProps {
  readonly of: Savings;
}

/** What members owe for a joint action now, in this currency. */
export type Unpaid = (actionId: string | undefined, currency: string) => Money;

const percent = ({ format }: Visit, rate: string | null): string =>
  rate === null ? '–' : format.number(rate, { style: 'percent', minimumFractionDigits: 1, maximumFractionDigits: 1 });

export function Totals({ of, hardShare }: SavingsProps & { readonly hardShare: string | null }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { basis, saving, rate, members } = of;
  const average = { ...saving, amount: new Decimal(saving.amount).div(members).toFixed(2) };
  return (
    <Stats>
      <Stat label={wordsFor(visit, of).saved} value={saving} note={basisText(visit, basis)} isSaved />
      <Stat
        label={t('results.rate')}
        value={percent(visit, rate)}
        note={t(basis === gatePrice ? 'results.sale.rateNote' : 'results.rateNote')}
      />
      <Stat
        label={t('results.average')}
        value={format.whole(average, 'floor')}
        unit={saving.currency}
        note={t('results.across', { count: members })}
      />
      {hardShare !== null && (
        <Stat
          label={t('results.hardShare')}
          value={format.wholePercent(hardShare, 'floor')}
          note={t('results.hardShareNote')}
        />
      )}
    </Stats>
  );
}

export function ByMonth(props: MonthsProps) {
  const visit = useVisit();
  if (props.months.length < 2) return null;
  const what = `${wordsFor(visit, props.of).saving} (${props.of.saving.currency})`;
  return (
    <Card title={visit.t('results.byMonth', { what })}>
      <SavingsChart {...props} />
    </Card>
  );
}

const amountColumns = (visit: Visit, of: Savings) => ({
  ...savingColumns(wordsFor(visit, of)),
  rate: { label: visit.t('results.rate'), value: ({ rate }: Pick<Savings, 'rate'>) => percent(visit, rate) },
});

export function ByAction({ id, unpaid, of }: SavingsProps & { readonly id: string; readonly unpaid: Unpaid }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  return (
    <Table
      id={id}
      title={t('results.byAction', { what: wordsFor(visit, of).saving })}
      rows={of.byAction}
      sort="-saving"
      sortable={['action', 'members', 'alone', 'together', 'saving', 'open']}
      hasSearch={of.byAction.length > 20}
      pageSize={20}
      columns={{
        action: {
          label: t('results.action'),
          value: ({ action }) => action?.title,
          href: ({ action }) => action && linkTo(folders[action.__typename], action.id),
        },
        members: { label: t('common.members'), value: 'members' },
        ...amountColumns(visit, of),
        open: {
          label: t('results.unpaid'),
          value: ({ action, saving }) => unpaid(action?.id, saving.currency),
          total: true,
        },
      }}
    />
  );
}

export function ByMember({ id, of }: SavingsProps & { readonly id: string }) {
  const visit = useMemberVisit();
  return (
    <Table
      id={id}
      title={visit.t('results.byMember', { what: wordsFor(visit, of).saving })}
      rows={of.byMember}
      sort="-saving"
      sortable={['member', 'alone', 'together', 'saving']}
      hasSearch={of.byMember.length > 5}
      download={of.basis === gatePrice ? 'savings.sales' : 'savings'}
      pageSize={5}
      columns={{
        member: memberColumn(visit),
        ...amountColumns(visit, of),
      }}
    />
  );
}

/** All joint actions in one file, each with its basis and currency. */
export function buildSheet(visit: Visit, all: readonly Savings[], unpaid: Unpaid): Sheet {
  const { t } = visit;
  return {
    name: t('results.title'),
    head: listHeadings(t, all.some(({ basis }) => basis === gatePrice) ? 'results.sales' : 'results'),
    rows: all.flatMap(({ basis, byAction }) =>
      byAction.map(({ action, baselineCost, jointCost, saving }) => [
        action?.title,
        ...[baselineCost, jointCost, saving, unpaid(action?.id, saving.currency)].map(({ amount }) => ({ amount })),
        saving.currency,
        basisText(visit, basis),
      ]),
    ),
  };
}
