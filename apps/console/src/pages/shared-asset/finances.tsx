// The tab that shows what a shared asset earns and costs, and how much it is used. These figures are its statement.
import { Temporal } from 'temporal-polyfill';
import { days, Decimal } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { Card, Columns, Facts, Notice, present, Stack, Stat, Stats } from '../../components';
import { lastMomentBefore, shift } from '../../texts/moments';
import type { StatProps } from '../../components/figures';
import { useVisit, type MemberVisit, type Visit } from '../../visit';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import type { Asset } from './asset.query';
import { costsDocument, statementDocument, type Statement } from './finances.query';
import { Costs } from './costs';
import { fundingAndOwnership } from './ownership';
import { Retirement } from './retirement';
import { loadSavings } from './savings';
import { loadSuppliersForOfficer } from './set-up';
import { rateInWords } from './tariff';
import { isBelowZero, withoutSign, isZero } from '../../parts/money/amounts';
import { findAuditedPeriod } from '../../components/shell/sections';

/**
 * An asset counts as settled once it has been in service for this long. Before that, few costs are entered and
 * depreciation is tiny, so ratios to the costs would mean nothing.
 */
const settlingTime = days(90);

/**
 * The ratio of income to costs is shown only up to this value. A higher ratio says only that costs are missing, as for
 * a lent machine.
 */
const highestRecovery = 3;

/** The price that would cover the costs is shown only after at least this many uses. */
const fewestUsesForBreakEven = 5;

const nameDays = ({ t, format }: Visit, start: string, end: string): string =>
  t('print.period', { from: format.dayAndYear(start), until: format.dayAndYear(lastMomentBefore(end)) });

/**
 * Loads the statement for the twelve months up to and including `asOf`. The API refuses that period to people who may
 * not see each single use. After a failure, the last twelve full calendar months are loaded instead. An auditor gets
 * the permit's period, or its last twelve months if it is longer.
 */
export function loadStatement(visit: MemberVisit, { id }: Pick<Asset, 'id'>, asOf?: string) {
  const audited = asOf ? undefined : findAuditedPeriod(visit);
  const loadYearUntil = async (end: Temporal.ZonedDateTime) => {
    const yearBefore = end.subtract({ years: 1 }).toInstant().toString();
    const start = audited?.start && audited.start > yearBefore ? audited.start : yearBefore;
    const period = { start, end: end.toInstant().toString() };
    const { sharedAsset } = await visit.query(statementDocument, { id, ...period });
    const { statement, commissionedAt } = sharedAsset ?? {};
    if (!statement) return statement;
    const isSettled = Boolean(commissionedAt && shift(commissionedAt, settlingTime) <= statement.end);
    const periodName = audited ? nameDays(visit, start, period.end) : visit.t('equipment.figures.period');
    return { ...statement, isSettled, periodName };
  };
  // A period does not include its end, so it ends one millisecond after `asOf`.
  const periodEnd = Temporal.Instant.from(audited?.end ?? shift(asOf ?? visit.format.now, 1)).toZonedDateTimeISO(
    visit.format.timeZone,
  );
  const loadFullMonths = () => {
    const startOfMonth = periodEnd.with({ day: 1 }).startOfDay();
    return loadYearUntil(startOfMonth);
  };
  return loadYearUntil(periodEnd).catch(loadFullMonths);
}

export function listStatementFigures(
  { t, format }: Visit,
  { uses, utilisation, costRecovery, isSettled, periodName }: Statement,
) {
  const formatHours = (text: string) => format.number(text, { maximumFractionDigits: 1 });
  const { income, cost, recovery, result } = costRecovery;
  const amount = format.money(withoutSign(result));
  // `recovery` is the income divided by the cost. Where this ratio would mislead, the result is shown instead.
  const hasRatio = isSettled && recovery !== null && Number(recovery) <= highestRecovery;
  // Use outside the opening hours counts too, so it can exceed the available hours.
  const isPartOfAvailable = Number(utilisation.usedHours) < Number(utilisation.availableHours);
  return present<StatProps & { readonly unit?: string }>([
    {
      label: t('equipment.figures.used'),
      value: formatHours(utilisation.usedHours),
      unit: isPartOfAvailable
        ? t('equipment.figures.ofHours', { hours: formatHours(utilisation.availableHours) })
        : t('equipment.figures.hours'),
      note: t('equipment.figures.uses', { uses }),
    },
    { label: t('equipment.figures.income'), value: income, note: periodName },
    { label: t('equipment.figures.cost'), value: cost, note: t('equipment.figures.withDepreciation') },
    !hasRatio && !isZero(result) && { label: t('equipment.figures.result'), value: result, note: periodName },
    hasRatio && {
      label: t('equipment.figures.recovery'),
      value: format.wholePercent(recovery, 'floor'),
      note: t(isBelowZero(result) ? 'equipment.figures.short' : 'equipment.figures.surplus', { amount }),
    },
  ]);
}

export const Figures = ({ statement }: { readonly statement: Statement }) => (
  <Stats>
    {listStatementFigures(useVisit(), statement).map((figure) => (
      <Stat {...figure} />
    ))}
  </Stats>
);

const incomeLines = ['usageIncomeOfMembers', 'usageIncomeOfOthers', 'feeIncome', 'runIncome'] as const;
const costLines = ['variableCosts', 'fixedCosts', 'runCosts', 'depreciation'] as const;

/** Describes the price of use that would cover the costs. It is a price per unit of the meter, or else per hour. */
function describeBreakEven(visit: Visit, asset: Asset, { isSettled, uses, costRecovery }: Statement) {
  if (!isSettled || uses < fewestUsesForBreakEven) return undefined;
  const describeRate = (amount: string | null, per: 'HOUR' | 'METER') => {
    if (!amount || Number(amount) <= 0) return undefined;
    const roundedUp = new Decimal(amount).toSignificantDigits(3, Decimal.ROUND_UP).toFixed();
    return rateInWords(visit, asset, { amount: roundedUp, currency: asset.currency }, per);
  };
  return describeRate(costRecovery.breakEvenPerUnit, 'METER') ?? describeRate(costRecovery.breakEvenPerHour, 'HOUR');
}

export const financesTab = (visit: MemberVisit, asset: Asset) =>
  Promise.all([incomeAndCosts(visit, asset), fundingAndOwnership(visit, asset)]);

async function incomeAndCosts(visit: MemberVisit, asset: Asset) {
  const { t, format } = visit;
  const statement = await loadStatement(visit, asset);
  if (!statement) return <Notice>{t('frame.withheld')}</Notice>;
  const [costRows, suppliers] = await Promise.all([
    loadAll(async (after) => (await visit.query(costsDocument, { id: asset.id, after })).sharedAsset?.costs),
    loadSuppliersForOfficer(visit),
  ]);
  const { costRecovery: sums, utilisation } = statement;
  const listNonZeroLines = (names: typeof incomeLines | typeof costLines) =>
    names.map((name) => !isZero(sums[name]) && ([t(`equipment.lines.${name}`), sums[name]] as const));
  return (
    <>
      <Figures statement={statement} />
      <Columns hasAside>
        <Stack>
          <Card title={t('equipment.figures.statement')} note={statement.periodName}>
            <Facts of={listNonZeroLines(incomeLines)} total={[t('equipment.figures.income'), sums.income]} />
            <Facts of={listNonZeroLines(costLines)} total={[t('equipment.figures.cost'), sums.cost]} />
            {!isZero(sums.depreciation) && <small>{t('equipment.figures.depreciationNote')}</small>}
            {findAuditedPeriod(visit) && <small>{t('recompute.savingsAndIncome')}</small>}
          </Card>
          <Retirement asset={asset} statement={statement} />
          <WithSupplierSearch of={suppliers} forms={['recordAssetCost']}>
            <Costs asset={asset} costs={costRows} suppliers={suppliers?.nodes} />
          </WithSupplierSearch>
        </Stack>
        <Stack>
          <Card title={t('equipment.figures.use')}>
            <Facts
              of={[
                [t('equipment.figures.breakEven'), describeBreakEven(visit, asset, statement)],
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
          {await loadSavings(visit, asset.id)}
        </Stack>
      </Columns>
    </>
  );
}
