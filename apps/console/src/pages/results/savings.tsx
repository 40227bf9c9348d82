// What joint actions saved. Each basis and each currency has a total of its own.
import { Decimal } from 'decimal.js';
import { gatePrice } from '@jointly/kernel';
import { BarChart, Card, Stat, Table } from '../../components';
import { sumOf } from '../../components/table/columns';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { monthEndingAt } from '../programme/months';
import type { Month } from './query';

/** A joint action: its amounts alone and together, and the difference. */
export interface Row {
  readonly title: string;
  readonly href: string;
  readonly basis: string;
  readonly baselineCost: Money;
  readonly jointCost: Money;
  readonly saving: Money;
  /** What members owe for it. */
  readonly open: Money;
}

/** At least one row, all with the same basis and currency. */
type Group = readonly Row[];

export const basisText = ({ t }: Visit, basis: string): string | undefined => t.optional(`results.bases.${basis}`);

/** The amounts of a sale are income, not costs. */
const wordsFor = ({ t }: Visit, [first]: Group) =>
  t.labels(first!.basis === gatePrice ? 'results.sale' : 'results', ['saved', 'alone', 'together', 'saving']);

const totalOf = (rows: Group, column: 'baselineCost' | 'saving') => sumOf(rows.map((row) => row[column])) as Money;

const rateOf = ({ format }: Visit, saving: Money, alone: Money): string =>
  Number(alone.amount) > 0
    ? format.number(Number(saving.amount) / Number(alone.amount), { style: 'percent', maximumFractionDigits: 1 })
    : '';

export function Total({ rows }: { readonly rows: Group }) {
  const visit = useVisit();
  return (
    <Stat
      label={wordsFor(visit, rows).saved}
      value={totalOf(rows, 'saving')}
      note={basisText(visit, rows[0]!.basis)}
      isSaved
    />
  );
}

/** @param months beginning with the one before the first that is shown */
export function ByMonth({ rows, months }: { readonly rows: Group; readonly months: readonly Month[] }) {
  const visit = useVisit();
  const { t } = visit;
  const {
    basis,
    saving: { currency },
  } = rows[0]!;
  const reached = months.map(
    ({ savings }) =>
      savings.find((one) => one.basis === basis && one.class === 'HARD' && one.realised?.saving.currency === currency)
        ?.realised?.saving.amount ?? 0,
  );
  const values = reached.slice(1).map((amount, before) => new Decimal(amount).minus(reached[before]!).toNumber());
  if (values.filter(Boolean).length < 2) return null;
  const label = `${wordsFor(visit, rows).saving} (${currency})`;
  const title = t('results.byMonth', { what: label });
  return (
    <Card title={title} note={basisText(visit, basis)}>
      <BarChart
        title={title}
        across={t('results.month')}
        labels={months.slice(1).map(({ asOf }) => monthEndingAt(visit, asOf))}
        series={{ label, values }}
        isUnfinished
      />
    </Card>
  );
}

export function ByAction({ rows, id }: { readonly rows: Group; readonly id: string }) {
  const visit = useVisit();
  const { t } = visit;
  const words = wordsFor(visit, rows);
  const amount = (label: string, name: 'baselineCost' | 'jointCost' | 'saving' | 'open') =>
    ({ label, value: (row: Row) => row[name], total: true }) as const;
  return (
    <Table
      id={id}
      name={words.saved}
      title={t('results.byAction', { what: words.saving })}
      note={basisText(visit, rows[0]!.basis)}
      rows={rows}
      sort="-saving"
      sortable={['action', 'alone', 'together', 'saving', 'open']}
      hasSearch={rows.length > 20}
      columns={{
        action: { label: t('results.action'), value: (row) => row.title, href: (row) => row.href },
        alone: amount(words.alone, 'baselineCost'),
        together: amount(words.together, 'jointCost'),
        saving: { ...amount(words.saving, 'saving'), place: 'key' },
        rate: {
          label: t('results.rate'),
          value: (row) => rateOf(visit, row.saving, row.baselineCost),
          total: rateOf(visit, totalOf(rows, 'saving'), totalOf(rows, 'baselineCost')),
        },
        open: amount(t('results.unpaid'), 'open'),
      }}
    />
  );
}
