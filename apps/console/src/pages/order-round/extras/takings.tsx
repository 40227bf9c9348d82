// A taking is the goods that a member took in addition to its basket, without signing a slip. The goods are not billed
// until the member confirms them. This file has the member's card, the officers' list, and the slips to print.
import { maySend } from '../../../api/mutations';
import { Card, EmptyState, Facts, Form, Input, MenuForm, Notice, PrintSheet, Row, Table } from '../../../components';
import { nameColumn } from '../../../parts/members/member-column';
import { isCoordinator, nameOfBook, useMemberVisit, type MemberVisit } from '../../../visit';
import type { StaffProps } from '../staff/query';
import { getListPrice } from '../words';
import type { Taking } from './takings.query';
import { describePrice } from './words';

interface Props {
  readonly round: { readonly id: string; readonly takingsToConfirm: readonly Taking[] };
}

const describeLine = (
  { format }: MemberVisit,
  { quantity, article: { name, unit } }: Taking['lines'][number],
): string => `${name}, ${format.quantity({ value: quantity, unit })}`;

/** Builds the hidden values of a form that says yes or no to a taking, with the total that the page shows. */
const answerValues = (
  { format }: MemberVisit,
  roundId: string,
  { enterprise, total }: Taking,
  { isAccepted }: { readonly isAccepted: boolean },
) => ({
  roundId,
  enterpriseId: enterprise?.id,
  isAccepted: String(isAccepted),
  'total.amount': format.typed(total.amount),
  'total.currency': total.currency,
});

function TakenGoods({ taking }: { readonly taking: Taking }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const lines = taking.lines.map((line) => {
    const price = describePrice(visit, { ...line.article, unitPrice: getListPrice(line.article) });
    return [describeLine(visit, line), price] as const;
  });
  return (
    <>
      <Facts of={lines} total={[t('round.taking.total'), taking.total]} />
      {taking.sharesFreight && <small>{t('round.taking.freight')}</small>}
    </>
  );
}

/** Prints a slip for each waiting taking, so that a member without a phone can confirm it on paper. */
export function SlipsToSign({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const waitingTakings = round.takingsToConfirm?.filter(({ isDeclined }) => !isDeclined) ?? [];
  if (waitingTakings.length === 0) return <EmptyState icon="check" title={t('round.taking.noneWaits')} />;
  return (
    <>
      {waitingTakings.map((taking) => (
        <PrintSheet
          from={nameOfBook(visit)}
          title={format.name(taking.enterprise)}
          details={round.reference}
          signatures={[t('round.slips.receivedBy'), t('round.slips.handedOutBy')]}
        >
          <TakenGoods taking={taking} />
        </PrintSheet>
      ))}
    </>
  );
}

function TakingCard({ roundId, taking }: { readonly roundId: string; readonly taking: Taking }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Card title={t('round.taking.title')} note={t('round.taking.about', { name: format.name(taking.enterprise) })}>
      <TakenGoods taking={taking} />
      <Row>
        <Form
          mutation="answerRoundTaking"
          values={answerValues(visit, roundId, taking, { isAccepted: true })}
          submit={t('round.taking.yes', { amount: format.money(taking.total) })}
        />
        <Form
          mutation="answerRoundTaking"
          values={answerValues(visit, roundId, taking, { isAccepted: false })}
          submit={t('round.taking.no')}
          look="plain"
          done={t('round.taking.declined')}
        />
      </Row>
    </Card>
  );
}

/** Shows a card for each taking that one of the viewer's own enterprises is asked to confirm. */
export const OwnTakings = ({ round: { id, takingsToConfirm } }: Props) => (
  <>
    {takingsToConfirm
      ?.filter(({ isOwn, isDeclined }) => isOwn && !isDeclined)
      .map((taking) => (
        <TakingCard roundId={id} taking={taking} />
      ))}
  </>
);

/** The officers' forms for one taking: confirm it with the member's signed slip, or withdraw it. */
function SlipOrWithdrawal({ round, taking }: StaffProps & { readonly taking: Taking }) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <>
      {isCoordinator(visit) && (
        <MenuForm
          title={t('round.taking.slip')}
          row={taking.enterprise?.id}
          mutation="answerRoundTaking"
          values={answerValues(visit, round.id, taking, { isAccepted: true })}
          submit={t('round.handOut.submit')}
          done={t('round.taking.signed')}
        >
          <TakenGoods taking={taking} />
          <Input name="evidence" label={t('round.handOut.slip')} required />
        </MenuForm>
      )}
      <MenuForm
        title={t('mend.withdraw')}
        mutation="withdrawRoundTaking"
        values={{ roundId: round.id, enterpriseId: taking.enterprise?.id }}
        isDangerous
      >
        <TakenGoods taking={taking} />
      </MenuForm>
    </>
  );
}

/**
 * The officers' table of the takings that are not confirmed.
 * @param slips the address of the slips to sign
 */
export function WaitingTakings({ round, slips }: StaffProps & { readonly slips: string }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (!round.takingsToConfirm?.length) return null;
  return (
    <Table
      id="takings"
      title={t('round.taking.list')}
      note={t('round.taking.notBilled')}
      action={<a href={slips}>{t('round.taking.print')}</a>}
      rows={round.takingsToConfirm}
      columns={{
        member: {
          ...nameColumn(visit),
          note: ({ lines }) => format.list(lines.map((line) => describeLine(visit, line))),
        },
        status: {
          label: t('common.status'),
          cell: ({ isDeclined }) => t(isDeclined ? 'round.taking.saidNo' : 'round.taking.waits'),
          tone: ({ isDeclined }) => (isDeclined ? 'bad' : 'wait'),
          place: 'brief',
        },
        total: { label: t('round.sum.total'), value: 'total', place: 'key' },
      }}
      menu={
        maySend(round, 'recordRoundHandOut') &&
        ((taking) => !taking.isDeclined && <SlipOrWithdrawal round={round} taking={taking} />)
      }
    />
  );
}

/** Tells the person who bills the round that the unconfirmed takings are left out of the bills. */
export function UnconfirmedNotice({ round: { id, takingsToConfirm } }: Props) {
  const { t, format, linkTo } = useMemberVisit();
  if (!takingsToConfirm?.length) return null;
  const names = format.list(takingsToConfirm.map(({ enterprise }) => format.name(enterprise)));
  return (
    <Notice tone="wait">
      {t('round.taking.leftOut', { names })} <a href={linkTo('rounds', id, 'extras')}>{t('round.extras.title')}</a>
    </Notice>
  );
}
