// The auditor's review has four tables that compare figures. A row has a mark if it deserves a look.
// - `members` compares the value of what each member got with what it was billed.
// - `gaps` lists the cases in which bills are missing or too low.
// - `officerPrices` compares the prices of officers' firms with those of other members.
// - `baselines` compares the price of acting alone, on which a saving rests, with the joint price.
import { Alert, Badge, Notice, Table, type TableColumns } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../visit';
import type { Comparisons } from './comparison-query';

const listNames = ['members', 'gaps', 'officerPrices', 'baselines'] as const;
type ListName = (typeof listNames)[number];
type Row<Name extends ListName> = Comparisons[Name][number];

const rowsPerPage = 10;

const hasMark = (row: Row<ListName>): boolean => ('mark' in row ? row.mark !== null : row.isMarked);

function markColumn<Marked>(
  { t }: MemberVisit,
  nameMark: (row: Marked) => string | null,
): TableColumns<Marked>[string] {
  return {
    label: t('review.marksTitle'),
    value: nameMark,
    cell: (row) => nameMark(row) && <Badge tone="bad">{nameMark(row)}</Badge>,
    isSelfExplanatory: true,
    place: 'full',
  };
}

const billingColumns = ({ t }: MemberVisit) =>
  ({
    got: { label: t('review.compared.got'), value: 'got', place: 'brief' },
    billed: { label: t('review.compared.billed'), value: 'billed', place: 'brief' },
    unbilled: { label: t('review.compared.unbilled'), value: 'unbilled', place: 'brief' },
  }) as const;

const memberColumns = (visit: MemberVisit): TableColumns<Row<'members'>> => ({
  member: { label: visit.t('common.member'), value: ({ member }) => visit.format.name(member) },
  ...billingColumns(visit),
  overdue: { label: visit.t('money.show.overdue'), value: 'overdue', place: 'brief' },
  mark: markColumn<Row<'members'>>(visit, ({ isMarked }) => (isMarked ? visit.t('review.compared.unpaid') : null)),
});

function nameMembers({ t, format }: MemberVisit, { members, memberCount }: Row<'gaps'>): string {
  const named = members.map(({ member, unbilled }) => `${format.name(member)} (${format.money(unbilled)})`);
  const count = memberCount - members.length;
  return joinWithDots(...named, count > 0 && t('review.compared.moreMembers', { count }));
}

const nameAction = ({ t, format }: MemberVisit, { action, kind }: Row<'gaps' | 'baselines'>): string =>
  joinWithDots(t(`review.compared.kinds.${kind}`), format.name(action));

function gapColumns(visit: MemberVisit): TableColumns<Row<'gaps'>> {
  const { t } = visit;
  return {
    what: {
      label: t('audit.history.what'),
      value: (gap) => nameAction(visit, gap),
      note: (gap) =>
        joinWithDots(
          nameMembers(visit, gap),
          gap.kind === 'USE' && gap.mark === 'BILLED_IN_PART' && t('review.compared.bookedTime'),
        ),
    },
    date: {
      label: t('common.date'),
      day: 'at',
      note: ({ mark }) => !mark && t('review.compared.notLate'),
      place: 'brief',
    },
    ...billingColumns(visit),
    mark: markColumn<Row<'gaps'>>(visit, ({ mark }) => mark && t(`review.compared.marks.${mark}`)),
  };
}

function priceColumns(visit: MemberVisit): TableColumns<Row<'officerPrices'>> {
  const { t, format } = visit;
  return {
    member: { label: t('common.member'), value: ({ member }) => format.name(member) },
    what: {
      label: t('audit.history.what'),
      value: ({ kind, article, action }) => joinWithDots(article ?? t(`review.compared.kinds.${kind}`), action?.name),
      note: ({ quantity: value, unit }) => unit && format.quantity({ value, unit }),
      isSelfExplanatory: true,
      place: 'full',
    },
    price: {
      label: t('review.compared.price'),
      value: 'price',
      cell: (row) => format.price(row.price),
      place: 'brief',
    },
    othersPrice: {
      label: t('review.compared.othersPrice'),
      value: 'othersPrice',
      cell: (row) => format.price(row.othersPrice),
      place: 'brief',
    },
    advantage: { label: t('review.compared.advantage'), value: 'advantage', place: 'brief' },
    mark: markColumn<Row<'officerPrices'>>(visit, ({ isMarked }) => (isMarked ? t('review.compared.favoured') : null)),
  };
}

function baselineColumns(visit: MemberVisit): TableColumns<Row<'baselines'>> {
  const { t } = visit;
  return {
    what: { label: t('audit.history.what'), value: (row) => nameAction(visit, row) },
    alone: { label: t('review.compared.alone'), value: 'alone', place: 'brief' },
    together: { label: t('review.compared.together'), value: 'together', place: 'brief' },
    saving: { label: t('review.compared.saving'), value: 'saving', place: 'brief' },
    mark: markColumn<Row<'baselines'>>(visit, ({ isMarked }) => (isMarked ? t('review.compared.farApart') : null)),
  };
}

/** Counts the marks, and links to the tables that have them. */
export function ComparisonNotice({ of: comparisons }: { readonly of: Comparisons }) {
  const { t } = useMemberVisit();
  if (comparisons.markedCount === 0) return null;
  const markedLists = listNames.filter((name) => comparisons[name].some(hasMark));
  return (
    <Notice>
      {t('review.compared.help', { count: comparisons.markedCount })}{' '}
      {markedLists.map((name, index) => (
        <>
          {index > 0 && ' · '}
          <a href={`#${name}Marked`}>{t(`review.compared.titles.${name}`)}</a>
        </>
      ))}
    </Notice>
  );
}

/** Shows the marked rows, and below them the whole tables, folded. */
export function ComparisonTables({ of: comparisons }: { readonly of: Comparisons }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { members, gaps, officerPrices, baselines } = comparisons;
  const frame = (id: ListName) =>
    ({
      id,
      title: t(`review.compared.titles.${id}`),
      pageSize: rowsPerPage,
      empty: false,
      outcome: t(comparisons[id].some(hasMark) ? 'review.show.all' : 'review.compared.noMark'),
    }) as const;
  return (
    <>
      <MarkedComparisons of={comparisons} />
      <Table
        {...frame('members')}
        note={`${t('review.compared.tax')} ${t('review.compared.laterBills')}`}
        rows={members}
        columns={memberColumns(visit)}
        download="reviewMembers"
      />
      <Table
        {...frame('gaps')}
        rows={gaps}
        columns={gapColumns(visit)}
        download="reviewGaps"
        fileCells={{ members: (gap) => nameMembers(visit, gap) }}
      />
      <Table
        {...frame('officerPrices')}
        rows={officerPrices}
        columns={priceColumns(visit)}
        download="reviewPrices"
        fileCells={{ quantity: ({ quantity }) => Number(quantity), unit: ({ unit }) => unit }}
      />
      <Table {...frame('baselines')} rows={baselines} columns={baselineColumns(visit)} download="reviewBaselines" />
    </>
  );
}

/** Shows only the marked rows. */
export function MarkedComparisons({
  of: comparisons,
  isPrinted,
}: {
  readonly of: Comparisons;
  readonly isPrinted?: boolean;
}) {
  const visit = useMemberVisit();
  const { members, gaps, officerPrices, baselines } = comparisons;
  function show<Marked>(name: ListName, rows: readonly Marked[], columns: TableColumns<Marked>) {
    const title = visit.t(`review.compared.titles.${name}`);
    const card = { id: `${name}Marked`, title: joinWithDots(title, visit.t('review.show.marked')) };
    if (!isPrinted) return <Table {...card} rows={rows} columns={columns} pageSize={rowsPerPage} empty={false} />;
    const table = <Table id={name} name={title} rows={rows} columns={columns} pageSize={Infinity} isBare />;
    return rows.length > 0 && [<h3>{title}</h3>, table];
  }
  return (
    <>
      {!comparisons.isComplete && <Alert>{visit.t('review.compared.tooMany')}</Alert>}
      {show('members', members.filter(hasMark), memberColumns(visit))}
      {show('gaps', gaps.filter(hasMark), gapColumns(visit))}
      {show('officerPrices', officerPrices.filter(hasMark), priceColumns(visit))}
      {show('baselines', baselines.filter(hasMark), baselineColumns(visit))}
    </>
  );
}
