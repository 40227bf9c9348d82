// What an asset earns and costs, and how much it is used.
import { Temporal } from 'temporal-polyfill';
import { days, Decimal } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { Card, Columns, Facts, Notice, present, Stack, Stat, Stats } from '../../components';
import { shift } from '../../texts/moments';
import type { StatProps } from '../../components/figures';
import { useVisit, type MemberVisit, type Visit } from '../../visit';
import { FindSupplier } from '../../parts/pickers/find-supplier';
import type { Asset } from './asset.query';
import { costsDocument, statementDocument, type Statement } from './finances.query';
import { Costs, RecordCost } from './costs';
import { suppliersFor } from './set-up';
import { rateInWords } from './tariff';
import { withoutSign, isZero } from '../../parts/money/amounts';

/** Before that, few costs are entered, and the loss in value is tiny. Ratios to them would mean nothing. */
const settlingTime = days(90);

/** Income of more than this many times the costs says only that costs are missing, as for a lent machine. */
const highestRecovery = 3;

/** A price that would cover the costs needs more than a few uses. */
const fewestUses = 5;

/** The last twelve months, including this moment. People who may not see each use get the last twelve that are over. */
export function loadStatement(visit: MemberVisit, { id }: Pick<Asset, 'id'>, asOf: string = visit.format.now) {
  const load = async (end: Temporal.ZonedDateTime) => {
    const period = { start: end.subtract({ years: 1 }).toInstant().toString(), end: end.toInstant().toString() };
    const { statement, commissionedAt } = (await visit.query(statementDocument, { id, ...period })).sharedAsset ?? {};
    return (
      statement && {
        ...statement,
        isSettled: Boolean(commissionedAt && shift(commissionedAt, settlingTime) <= statement.end),
      }
    );
  };
  const now = Temporal.Instant.from(shift(asOf, 1)).toZonedDateTimeISO(visit.format.timeZone);
  return load(now).catch(() => load(now.with({ day: 1 }).startOfDay()));
}

export function statementFigures({ t, format }: Visit, { uses, utilisation, costRecovery, isSettled }: Statement) {
  const hours = (text: string) => format.number(text, { maximumFractionDigits: 1 });
  const { income, cost, recovery, result } = costRecovery;
  const amount = format.money(withoutSign(result));
  const hasRatio = isSettled && recovery !== null && Number(recovery) <= highestRecovery;
  return present<StatProps & { readonly unit?: string }>([
    {
      label: t('equipment.figures.used'),
      value: hours(utilisation.usedHours),
      unit: t('equipment.figures.ofHours', { hours: hours(utilisation.availableHours) }),
      note: t('equipment.figures.uses', { uses }),
    },
    { label: t('equipment.figures.income'), value: income, note: t('equipment.figures.period') },
    { label: t('equipment.figures.cost'), value: cost, note: t('equipment.figures.withDepreciation') },
    !hasRatio &&
      !isZero(result) && { label: t('equipment.figures.result'), value: result, note: t('equipment.figures.period') },
    hasRatio && {
      label: t('equipment.figures.recovery'),
      value: format.wholePercent(recovery, 'floor'),
      note: t(Number(result.amount) < 0 ? 'equipment.figures.short' : 'equipment.figures.surplus', { amount }),
    },
  ]);
}

export const Figures = ({ statement }: { readonly statement: Statement }) => (
  <Stats>
    {statementFigures(useVisit(), statement).map((figure) => (
      <Stat {...figure} />
    ))}
  </Stats>
);

const incomes = ['usageIncomeOfMembers', 'usageIncomeOfOthers', 'feeIncome', 'runIncome'] as const;
const costs = ['variableCosts', 'fixedCosts', 'runCosts', 'depreciation'] as const;

export async function financesTab(visit: MemberVisit, asset: Asset) {
  const { t, format } = visit;
  const statement = await loadStatement(visit, asset);
  if (!statement) return <Notice>{t('frame.withheld')}</Notice>;
  const [rows, suppliers] = await Promise.all([
    loadAll(async (after) => (await visit.query(costsDocument, { id: asset.id, after })).sharedAsset?.costs),
    suppliersFor(visit),
  ]);
  const { costRecovery: sums, utilisation } = statement;
  const lines = (names: typeof incomes | typeof costs) =>
    names.map((name) => !isZero(sums[name]) && ([t(`equipment.lines.${name}`), sums[name]] as const));
  const rate = (amount: string | null, per: 'HOUR' | 'METER') =>
    statement.isSettled &&
    statement.uses >= fewestUses &&
    Number(amount) > 0 &&
    amount &&
    rateInWords(
      visit,
      asset,
      { amount: new Decimal(amount).toSignificantDigits(3, Decimal.ROUND_UP).toFixed(), currency: asset.currency },
      per,
    );
  return (
    <>
      <Figures statement={statement} />
      <Columns hasAside>
        <Stack>
          <Card title={t('equipment.figures.statement')} note={t('equipment.figures.period')}>
            <Facts of={lines(incomes)} total={[t('equipment.figures.income'), sums.income]} />
            <Facts of={lines(costs)} total={[t('equipment.figures.cost'), sums.cost]} />
            {!isZero(sums.depreciation) && <small>{t('equipment.figures.depreciationNote')}</small>}
          </Card>
          <Costs asset={asset} costs={rows} suppliers={suppliers?.nodes} />
        </Stack>
        <Stack>
          <Card title={t('equipment.figures.use')}>
            <Facts
              of={[
                [
                  t('equipment.figures.breakEven'),
                  rate(sums.breakEvenPerUnit, 'METER') || rate(sums.breakEvenPerHour, 'HOUR'),
                ],
                [
                  t('equipment.figures.downtime'),
                  format.number(utilisation.downtimeHours, { maximumFractionDigits: 1 }),
                ],
                utilisation.noShows.n > 0 && [
                  t('equipment.figures.noShows'),
                  t('equipment.figures.some', utilisation.noShows),
                ],
              ]}
            />
          </Card>
          <FindSupplier of={suppliers} />
          <RecordCost asset={asset} suppliers={suppliers?.nodes} />
        </Stack>
      </Columns>
    </>
  );
}
