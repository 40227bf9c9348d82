// "Was it worth it?": what a member saved and gained, what membership cost it, and what it owns.
// A stake is the member's share in something that is owned jointly, such as a machine.
// `saved` is a proven saving, and `softSaved` an estimated one. A row `isCompared` if it has costs or income that count
// in the proven saving.
import type { ComponentChildren } from 'preact';
import { Card, Facts, LinkButton, Table } from '../../components';
import type { Page } from '../../page';
import { noteOpenSale } from '../../parts/results/open-sale';
import { add, isAboveZero, isZero, negate, subtract, unlessZero, withoutSign } from '../../parts/money/amounts';
import { realisedGain } from '../../parts/money/gain';
import { withHeader } from '../../parts/page-content';
import { isCompared, Unproven } from '../../parts/results/calculation';
import {
  chooseSort,
  Estimate,
  estimatedAndProvenColumns,
  isOnlyEstimated,
  sortByEstimate,
} from '../../parts/results/estimate';
import type { Money } from '../../texts/formatter';
import { joinWithDots } from '../../texts/join';
import { isStaff, useMemberVisit, type Visit } from '../../visit';
import { actionPage, duesPage } from './sources';
import { loadBenefits, type ActionRow, type Benefits } from './query';

/** `/benefits/<member>`. The bills are at `/benefits/<member>/<joint action>` and `/benefits/<member>/dues`. */
export const benefits: Page = async (visit, id = visit.firm?.id, subpage) => {
  const { t, format, linkTo } = visit;
  const figures = id && (await loadBenefits(visit, id));
  if (!figures) return undefined;
  if (subpage) return subpage === 'dues' ? duesPage(visit, figures) : actionPage(visit, figures, subpage);
  const name = format.name(figures.enterprise);
  return withHeader(
    {
      back: isStaff(visit) ? [linkTo('members', id), name] : [linkTo(), t('navigation.to.home')],
      title: t('benefits.title'),
      note: joinWithDots(name, t('results.periods.all')),
      actions: (
        <LinkButton href={linkTo('print', 'statement', id)} icon="paper">
          {t('print.statementTitle')}
        </LinkButton>
      ),
      isNarrow: true,
    },
    <>
      <Balance {...figures} />
      <Savings {...figures} />
      <Dividends {...figures} />
      <Stakes {...figures} />
    </>,
  );
};

function chooseVerdict(balance: Money) {
  if (isZero(balance)) return 'even';
  return isAboveZero(balance) ? 'ahead' : 'behind';
}

/**
 * The balance is savings less dues, plus the dividends and the change in value of shares in consortia. A machine's wear
 * and surplus are in the savings already.
 */
function Balance({ enterprise, total, stakes, byAction }: Benefits) {
  const { t, format, linkTo } = useMemberVisit();
  const { saved, gained, account } = total;
  if (!account) return null;
  const machines = byAction.filter((row) => row.kind === 'SHARED_ASSET' && !isRecorded(row));
  const changesOfShares = stakes.flatMap((stake) => stake.changeInValue ?? []);
  // Only the dividends of consortia are added. Those of machines would count their surplus twice.
  const dividends = add(
    account.dividends,
    ...machines.flatMap((row) => (row.account ? negate(row.account.dividends) : [])),
  );
  // `saved` includes `gained`, which is the extra income from selling together. The card shows the two apart.
  const balanceWithoutStakes = add(saved, dividends, negate(account.dues));
  const balance = add(balanceWithoutStakes, ...changesOfShares);
  const changeInValue = subtract(balance, balanceWithoutStakes);
  const isEstimate = isOnlyEstimated(total) && [gained, dividends, changeInValue].every(isZero);
  const duesLink = <a href={linkTo('benefits', enterprise.id, 'dues')}>{t('benefits.dues')}</a>;
  if (isEstimate) return <EstimatedBalance total={total} duesLink={duesLink} />;
  return (
    <Card title={t(`benefits.verdicts.${chooseVerdict(balance)}`, { amount: format.money(withoutSign(balance)) })}>
      <Facts
        of={[
          [t('benefits.saved'), subtract(saved, gained)],
          [t('results.sale.saved'), unlessZero(gained)],
          [t('benefits.consortiumDividends'), unlessZero(dividends)],
          [duesLink, negate(account.dues)],
          changesOfShares.length > 0 && [t('benefits.changeInValue'), changeInValue],
        ]}
      />
      {machines.length > 0 && <small>{t('benefits.equipmentHelp')}</small>}
      <Unproven of={total} />
    </Card>
  );
}

/** An estimate is never added to other amounts, so the dues stand beside it. */
function EstimatedBalance({ total, duesLink }: Pick<Benefits, 'total'> & { readonly duesLink: ComponentChildren }) {
  const { t, format } = useMemberVisit();
  const dues = unlessZero(total.account?.dues);
  return (
    <Card title={t('benefits.verdicts.estimated', { amount: format.money(total.softSaved) })}>
      <Estimate of={total} />
      {dues && <Facts of={[[duesLink, dues]]} />}
      {dues && <small>{t('benefits.duesNotDeducted')}</small>}
    </Card>
  );
}

/** The column that names a row's joint action, and links to the member's bills for it. */
function useActionColumn({ id }: Benefits['enterprise']) {
  const { t, linkTo } = useMemberVisit();
  type Row = Pick<Benefits['stakes'][number], 'action'>;
  return {
    label: t('results.action'),
    value: ({ action }: Row) => action?.title,
    href: ({ action }: Row) => action && linkTo('benefits', id, action.id),
  };
}

/** Whether the member used the joint action. It did if it has a price alone, an estimated saving, a bill or earnings. */
function wasUsed(row: ActionRow): boolean {
  const { softSaved: estimatedSaving, costAlone, account } = row;
  return [costAlone, estimatedSaving, account?.billed, account?.earned].some(isNonZero);
}

const isRecorded = ({ action }: ActionRow): boolean => action?.__typename === 'RecordedAction';

const isNonZero = (amount: Money | undefined): boolean => Boolean(unlessZero(amount));

/** Names what was billed or earned where that differs from the compared amount, and any write-off or subsidy. */
function describeAccount({ t, format }: Visit, { account, costTogether, incomeTogether, subsidy }: ActionRow) {
  if (!account) return undefined;
  const { billed, earned, writtenOff } = account;
  return joinWithDots(
    !isZero(billed) && billed.amount !== costTogether.amount && `${t('benefits.billed')} ${format.exact(billed)}`,
    isZero(account.earnedOutside) &&
      earned.amount !== incomeTogether.amount &&
      `${t('benefits.earned')} ${format.exact(earned)}`,
    !isZero(writtenOff) && `${t('benefits.writtenOff')} ${format.exact(writtenOff)}`,
    !isZero(subsidy) && `${t('results.subsidy')} ${format.exact(subsidy)}`,
  );
}

function Savings({ enterprise, byAction }: Benefits) {
  const visit = useMemberVisit();
  const { t } = visit;
  const rows = byAction
    .filter((row) => isCompared(row) || wasUsed(row) || isRecorded(row))
    .map((row) => ({ ...row, saved: row.membersSaved }));
  const hasComparison = rows.some(isCompared);
  const note = (row: ActionRow) =>
    joinWithDots(
      // Many recorded actions have the same title, so their days tell them apart.
      row.action?.__typename === 'RecordedAction'
        ? visit.format.dayAndYear(row.action.happenedAt)
        : row.kind && t(`results.kinds.${row.kind}`),
      describeAccount(visit, row),
      !isCompared(row) && isZero(row.softSaved) && (noteOpenSale(t, row.action, row) ?? t('benefits.notCompared')),
    );
  return (
    <Table<(typeof rows)[number]>
      id="savings"
      title={t('saving.saved')}
      note={t('benefits.savingsHelp')}
      rows={sortByEstimate(rows)}
      sort={chooseSort(rows)}
      columns={{
        action: { ...useActionColumn(enterprise), note },
        alone: hasComparison && {
          label: t('results.alone'),
          value: (row) => realisedGain(row)?.baselineCost,
          place: 'brief',
        },
        together: hasComparison && {
          label: t('results.together'),
          value: (row) => realisedGain(row)?.jointCost,
          place: 'brief',
        },
        ...estimatedAndProvenColumns(visit, rows, rows.length > 1),
      }}
      empty={false}
    />
  );
}

function Dividends({ enterprise, byAction }: Benefits) {
  const { t } = useMemberVisit();
  return (
    <Table
      id="dividends"
      title={t('benefits.dividends')}
      rows={byAction.filter(({ account }) => isNonZero(account?.dividends))}
      columns={{
        action: useActionColumn(enterprise),
        amount: { label: t('common.amount'), value: ({ account }) => account?.dividends, place: 'key' },
      }}
      empty={false}
    />
  );
}

function Stakes({ enterprise, stakes, byAction }: Benefits) {
  const { t } = useMemberVisit();
  const unusedAssets = byAction.filter((row) => row.kind === 'SHARED_ASSET' && !wasUsed(row));
  const unusedAssetIds = new Set(unusedAssets.map(({ action }) => action?.id));
  // A row of totals is shown only for several stakes.
  const total = stakes.length > 1 ? true : undefined;
  return (
    <Table
      id="stakes"
      title={t('benefits.stakes')}
      note={t('benefits.stakesHelp')}
      rows={stakes}
      columns={{
        action: {
          ...useActionColumn(enterprise),
          note: ({ action }) => unusedAssetIds.has(action?.id) && t('benefits.unused'),
        },
        paidIn: { label: t('benefits.paidIn'), value: 'paidIn', total, place: 'brief' },
        owed: stakes.some(({ owed }) => isNonZero(owed)) && {
          label: t('results.unpaid'),
          value: 'owed',
          total,
          place: 'brief',
        },
        value: { label: t('benefits.value'), value: 'value', total, place: 'key' },
      }}
      empty={false}
    />
  );
}
