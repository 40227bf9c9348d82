// The page on which an officer enters what members said by phone, and corrects or withdraws those rows.
import { MenuForm, MenuLink, Table } from '../../components';
import { withHeader } from '../../parts/page-content';
import { describePhoneOrder } from '../../parts/phone-orders/words';
import { useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { Grid } from './grid';
import { loadSheet, type Order, type Sheet } from './query';

/** A waiting row is withdrawn at once. The withdrawal of a confirmed one is a new row, which waits in its turn. */
function Corrections({ sheet, order }: { readonly sheet: Sheet; readonly order: Order }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { proposal, enterprise, lines, amount } = order;
  if (!proposal) return null;
  const isConfirmed = proposal.status === 'ACCEPTED';
  const mayChange = sheet.isOpen && !(isConfirmed && sheet.kind === 'BOOKING');
  const withdrawal = { title: t('mend.withdraw'), row: proposal.id, isDangerous: true };
  return (
    <>
      {mayChange && <MenuLink href={withParameter(visit, 'correct', proposal.id)} label={t('mend.correct')} />}
      {proposal.mayWithdraw && (
        <MenuForm
          {...withdrawal}
          mutation="decide"
          values={{ 'decisions.0.proposalId': proposal.id, 'decisions.0.verdict': 'WITHDRAW' }}
          done={t('ownEntries.withdrawn')}
        />
      )}
      {mayChange && isConfirmed && (lines.length > 0 || amount) && (
        <MenuForm
          {...withdrawal}
          mutation="recordPhoneOrders"
          values={{ actionId: sheet.id, 'rows.0.enterpriseId': enterprise?.id, 'rows.0.isWithdrawal': 'true' }}
        />
      )}
    </>
  );
}

function EnteredOrders({ sheet }: { readonly sheet: Sheet }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Table
      title={t('phone.entered')}
      rows={sheet.orders}
      columns={{
        member: { label: t('common.member'), value: ({ enterprise }) => format.name(enterprise) },
        details: { label: t('common.details'), value: (order) => describePhoneOrder(visit, order), place: 'full' },
        status: {
          label: t('common.status'),
          value: ({ proposal }) => t('phone.status', { status: proposal?.status ?? '' }),
          note: ({ proposal }) => proposal?.reason,
          place: 'key',
        },
      }}
      menu={(order) => <Corrections sheet={sheet} order={order} />}
    />
  );
}

type Place = { readonly folder: string; readonly id: string; readonly kind: string | undefined };

export async function phoneOrdersPage(visit: MemberVisit, place: Place) {
  const { t, linkTo, address } = visit;
  const sheet = await loadSheet(visit, place.id, place.kind);
  if (!sheet) return undefined;
  const { kind, orders, isOpen } = sheet;
  const corrected = orders.find(({ proposal }) => proposal?.id === address.searchParams.get('correct'));
  const back = linkTo(place.folder, place.id);
  return withHeader(
    {
      title: t('phone.title', { kind }),
      note: isOpen && t('phone.about', { kind }),
      back: [back, sheet.title],
      isNarrow: true,
    },
    <>
      <Grid sheet={sheet} corrected={corrected} back={back} />
      {!corrected && orders.length > 0 && <EnteredOrders sheet={sheet} />}
    </>,
  );
}
