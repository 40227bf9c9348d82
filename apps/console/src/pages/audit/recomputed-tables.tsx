// The tables that put recomputed figures beside those of the server.
import { camelCase } from 'es-toolkit';
import type { NameIn } from '@jointly/languages';
import { graphql, type ResultField } from '../../api/graphql';
import { Table } from '../../components';
import { isZero } from '../../parts/money/amounts';
import { groupName } from '../../parts/money/group-name';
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
type Compared = Amount | ReplayedPeriod['counts'][number];

const differs = (row: Compared): boolean =>
  'difference' in row ? !isZero(row.difference) : row.shown !== row.recomputed;

const figureLabel = ({ t }: MemberVisit, { name }: Compared): string =>
  t(`recompute.figure.${camelCase(name) as NameIn<'recompute.figure'>}`);

function comparingColumns({ t, format }: MemberVisit, { hasCounts }: { readonly hasCounts: boolean }) {
  const asText = (value: Compared['shown']) => (typeof value === 'number' ? format.number(value) : format.money(value));
  const differenceOf = (row: Compared) => ('difference' in row ? row.difference : row.shown - row.recomputed);
  return {
    recomputed: { label: t('recompute.recomputed'), value: (row: Compared) => row.recomputed, place: 'key', hasCounts },
    shown: { label: t('recompute.shown'), value: (row: Compared) => row.shown, hasCounts },
    result: {
      label: t('recompute.result'),
      value: (row: Compared) =>
        differs(row) ? t('recompute.differsBy', { difference: asText(differenceOf(row)) }) : t('recompute.agrees'),
      tone: (row: Compared) => (differs(row) ? 'bad' : 'good'),
    },
  } as const;
}

export function RecomputedTables({ of: { amounts, counts } }: { readonly of: ReplayedPeriod }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const all: readonly Compared[] = [...amounts, ...counts];
  const comparing = comparingColumns(visit, { hasCounts: true });
  const figure = { label: t('recompute.what'), value: (row: Compared) => figureLabel(visit, row) };
  return (
    <>
      <Table
        id="results"
        title={t('recompute.results')}
        rows={all.filter(({ name, party }) => name !== 'BALANCE' && !party)}
        columns={{ figure, ...comparing }}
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
          ...comparingColumns(visit, { hasCounts: false }),
        }}
      />
      <Table
        id="parties"
        title={t('recompute.parties')}
        rows={all.filter(({ party }) => party)}
        hasSearch
        sort="party"
        filters={{ all: t('review.show.all'), differing: { label: t('recompute.differing'), keeps: differs } }}
        columns={{
          party: { label: t('common.name'), value: ({ party }) => party?.name },
          figure: { ...figure, place: 'full' },
          ...comparing,
        }}
      />
    </>
  );
}
