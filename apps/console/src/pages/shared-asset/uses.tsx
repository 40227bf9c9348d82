// The uses of an asset that can still be corrected.
import { days } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { graphql, type ResultField } from '../../api/graphql';
import { EmptyState, Input, SignedPaperInput, Table, type Some } from '../../components';
import { linksColumn, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import { nameColumn } from '../../parts/members/member-column';
import { shift } from '../../texts/moments';
import { isCoordinator, type MemberVisit } from '../../visit';
import type { Asset, AssetData } from './asset.query';
import { canSayWhen } from './exchanges';
import { decidesOn } from './missed';
import { WaitingOnPaper } from './on-behalf';

const document = graphql(`
  query RecentUses($id: ID!, $from: DateTime!, $after: String) {
    sharedAsset(id: $id) {
      bookings(first: 100, start: $from, after: $after, statuses: [RETURNED, BILLED]) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          start
          end
          enterprise {
            id
            name
          }
          handOver {
            at
          }
          return {
            at
          }
          bill {
            amount {
              amount
              currency
            }
          }
        }
      }
    }
  }
`);

type Use = ResultField<typeof document, 'sharedAsset'>['bookings']['nodes'][number];

/** Uses since then, and their meter readings, can still be corrected. */
export const correctableSince = ({ format }: MemberVisit): string => shift(format.now, days(-32));

const timesOf = (use: Use) => ({ start: use.handOver?.at ?? use.start, end: use.return?.at ?? use.end });

function correctionForm(visit: MemberVisit, use: Use): RowForm {
  const { t, format } = visit;
  const { start, end } = timesOf(use);
  return {
    ...mendingWords(visit, 'correct', `${format.name(use.enterprise)}, ${format.weekday(start)}`),
    mutation: 'correctUse',
    note: use.bill ? t('equipment.uses.billChanges', { bill: format.money(use.bill.amount) }) : t('step.pledge.help'),
    values: { bookingId: use.id },
    fields: (
      <>
        <Input name="start" label={t('equipment.missed.when')} value={start} />
        <Input name="end" label={t('equipment.returnedAt')} value={end} />
        <SignedPaperInput />
      </>
    ),
  };
}

export async function usesTab(visit: MemberVisit, asset: Asset, { data }: { readonly data: AssetData }) {
  const { t, format } = visit;
  const asked = { id: asset.id, from: correctableSince(visit) };
  const uses = await loadAll(async (after) => (await visit.query(document, { ...asked, after })).sharedAsset?.bookings);
  const rows = uses.toReversed();
  const mayCorrect = isCoordinator(visit) && canSayWhen(visit, asset);
  const formsOf = (use: Use): Some<RowForm> => [
    mayCorrect && decidesOn(visit, asset, use) && correctionForm(visit, use),
  ];
  return (
    <>
      {isCoordinator(visit) && <WaitingOnPaper asset={asset} toDecide={data.proposals ?? []} />}
      <OpenedForm rows={rows} formsOf={formsOf} />
      <Table
        title={t('equipment.tabs.uses')}
        note={t('equipment.uses.help')}
        rows={rows}
        hasSearch={rows.length > 10}
        empty={<EmptyState icon="clock" title={t('equipment.uses.none')} />}
        columns={{
          time: {
            label: t('equipment.booking.time'),
            value: (use) => ({ at: timesOf(use).start }),
            cell: (use) => format.weekday(timesOf(use).start),
            note: (use) => format.span(timesOf(use)),
          },
          member: nameColumn(visit),
          bill: { label: t('funding.cost'), value: ({ bill }) => bill?.amount, place: 'key' },
          actions: linksColumn(visit, rows, formsOf),
        }}
      />
    </>
  );
}
