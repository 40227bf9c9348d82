// These tables put each figure that was recomputed from the log beside the one that the server shows (`shown`).
// A figure is an amount or a count. It is about one `party` or, without a party, about the whole association.
import { groupName, type NameIn } from '@jointly/languages';
import { camelCase } from 'es-toolkit';
import { graphql, type ResultField } from '../../api/graphql';
import { Table } from '../../components';
import { isZero } from '../../parts/money/amounts';
import { useMemberVisit, type MemberVisit } from '../../visit';

export const periodDocument = graphql(`
  query ReplayPeriod($start: DateTime, $end: DateTime) {
    replayPeriod(start: $start, end: $end) {
      asOf
      agrees
      givenBalances
      givenActions
      givenCommitments
      amounts {
        name
        group
        party {
          name
        }
        opening {
          amount
          currency
        }
        recomputed {
          amount
          currency
        }
        shown {
          amount
          currency
        }
        difference {
          amount
          currency
        }
      }
      counts {
        name
        party {
          name
        }
        recomputed
        shown
      }
    }
  }
`);

export type ReplayedPeriod = ResultField<typeof periodDocument, 'replayPeriod'>;

type Amount = ReplayedPeriod['amounts'][number];
type ComparedFigure = Amount | ReplayedPeriod['counts'][number];

const differs = (row: ComparedFigure): boolean =>
  'difference' in row ? !isZero(row.difference) : row.shown !== row.recomputed;

const figureLabel = ({ t }: MemberVisit, { name }: ComparedFigure): string =>
  t(`recompute.figure.${camelCase(name) as NameIn<'recompute.figure'>}`);

function formatDifference({ format }: MemberVisit, row: ComparedFigure): string {
  return 'difference' in row ? format.money(row.difference) : format.number(row.shown - row.recomputed);
}

function buildComparisonColumns(visit: MemberVisit, { hasCounts }: { readonly hasCounts: boolean }) {
  const { t } = visit;
  return {
    recomputed: {
      label: t('recompute.recomputed'),
      value: (row: ComparedFigure) => row.recomputed,
      place: 'key',
      hasCounts,
    },
    shown: { label: t('recompute.shown'), value: (row: ComparedFigure) => row.shown, hasCounts },
    result: {
      label: t('recompute.result'),
      value: (row: ComparedFigure) =>
        differs(row) ? t('recompute.differsBy', { difference: formatDifference(visit, row) }) : t('recompute.agrees'),
      tone: (row: ComparedFigure) => (differs(row) ? 'bad' : 'good'),
    },
  } as const;
}

export function RecomputedTables({ of: { amounts, counts } }: { readonly of: ReplayedPeriod }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const figures: readonly ComparedFigure[] = [...amounts, ...counts];
  const comparisonColumns = buildComparisonColumns(visit, { hasCounts: true });
  const figureColumn = { label: t('recompute.what'), value: (row: ComparedFigure) => figureLabel(visit, row) };
  return (
    <>
      <Table
        id="results"
        title={t('recompute.results')}
        rows={figures.filter(({ name, party }) => name !== 'BALANCE' && !party)}
        columns={{ figure: figureColumn, ...comparisonColumns }}
      />
      <Table
        id="books"
        title={t('audit.replay.of.books')}
        note={t('recompute.signs')}
        rows={amounts.filter(({ group }) => group)}
        pageSize={Infinity}
        columns={{
          group: { label: t('recompute.what'), value: ({ group }) => group && groupName(t, group) },
          opening: { label: t('recompute.opening'), value: 'opening' },
          ...buildComparisonColumns(visit, { hasCounts: false }),
        }}
      />
      <Table
        id="parties"
        title={t('recompute.parties')}
        rows={figures.filter(({ party }) => party)}
        hasSearch
        sort="party"
        filters={{ all: t('review.show.all'), differing: { label: t('recompute.differing'), keeps: differs } }}
        columns={{
          party: { label: t('common.name'), value: ({ party }) => party?.name },
          figure: { ...figureColumn, place: 'full' },
          ...comparisonColumns,
        }}
      />
    </>
  );
}
