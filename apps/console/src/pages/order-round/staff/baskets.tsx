// Two tabs of a round for officers. One lists the members that have answered, with their baskets. The other lists the
// members that have not answered.
import { idsOf, orThrow } from '@jointly/kernel';
import { maySend } from '../../../api/mutations';
import { unlessWithheld } from '../../../api/withheld';
import { Card, EmptyState, MenuLink, Table, type TableColumns } from '../../../components';
import type { PageContent } from '../../../frame';
import { Send } from '../../../parts/members/send';
import { placeColumn } from '../places/words';
import { subpage, tabPage, type RoundPage } from './head';
import { PlaceOrder } from './place-order';
import { loadAnswers } from './answers.query';
import { loadRound, type StaffProps, type StaffRound } from './query';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { nameColumn } from '../../../parts/members/member-column';
import { mayCorrectBasket } from './basket-correction';
import { mayMoveBaskets, MoveBasket } from './move';

type Answer = Awaited<ReturnType<typeof loadAnswers>>[number];

const enterpriseIdOf = ({ enterprise }: Answer): string => orThrow(enterprise, 'the enterprise of a basket').id;

interface Status {
  readonly text: string;
  readonly tone: 'good' | 'wait' | 'bad' | undefined;
}

function describeStatus({ t }: MemberVisit, { status, paperWaits, priceChanges, isPaidAhead, waived }: Answer): Status {
  // A basket that was entered from paper waits for a second person's approval.
  if (paperWaits) return { text: t('round.answer.paper'), tone: 'wait' };
  if (priceChanges.some(({ awaitsAnswer }) => awaitsAnswer)) return { text: t('round.answer.newPrices'), tone: 'wait' };
  if (status !== 'FILLED') return { text: t(`round.answer.${status}`), tone: undefined };
  const needsNoPaymentAhead = isPaidAhead === null;
  if (needsNoPaymentAhead) return { text: t(`round.answer.${status}`), tone: 'good' };
  if (!isPaidAhead) return { text: t('round.answer.unpaid'), tone: 'bad' };
  return { text: t(waived ? 'round.answer.waived' : 'round.answer.paid'), tone: 'good' };
}

function memberColumns(visit: MemberVisit, round: StaffRound): TableColumns<Answer> {
  const { t, linkTo } = visit;
  return {
    member: {
      ...nameColumn(visit),
      href: (answer) => linkTo('rounds', round.id, 'members', enterpriseIdOf(answer)),
      note: (answer) => answer.leftOutReason,
    },
    status: {
      label: t('common.status'),
      value: (answer) => describeStatus(visit, answer).text,
      tone: (answer) => describeStatus(visit, answer).tone,
      place: 'brief',
    },
  };
}

/** Shows a preview of the order without the ticked baskets, with the button that places this order. */
async function previewWithout(
  visit: MemberVisit,
  round: StaffRound,
  tickedAnswers: readonly Answer[],
): Promise<PageContent> {
  const leftOut = tickedAnswers.map((answer) => ({
    id: enterpriseIdOf(answer),
    name: visit.format.name(answer.enterprise),
  }));
  const leftOutIds = idsOf(leftOut);
  const reducedRound = orThrow(await loadRound(visit, round.id, { without: leftOutIds }), 'the round');
  return subpage(
    visit,
    round,
    { title: visit.t('round.place.leaveOut'), isNarrow: true },
    <PlaceOrder round={reducedRound} leftOut={leftOut} />,
  );
}

/** The menu of a basket. An officer corrects the basket, and records what was taken, on the member's page. */
function BasketMenu({ round, answer }: StaffProps & { readonly answer: Answer }) {
  const visit = useMemberVisit();
  const { t, linkTo, address } = visit;
  const memberPage = linkTo('rounds', round.id, 'members', enterpriseIdOf(answer));
  const correction = new URL(memberPage, address);
  correction.searchParams.set('form', 'correctBasket');
  const correctLabel = t('round.correctBasket.title');
  return (
    <>
      {maySend(round, 'recordRoundHandOut') && <MenuLink href={memberPage} label={t('round.handOut.correct')} />}
      {round.phase === 'OPEN' && keepsBooks(visit) && <MenuLink href={memberPage} label={correctLabel} />}
      {mayCorrectBasket(visit, round, answer) && (
        <MenuLink href={correction.pathname + correction.search} label={correctLabel} />
      )}
      <MoveBasket round={round} answer={answer} />
    </>
  );
}

export const basketsPage: RoundPage = async (visit, round) => {
  const { t, form } = visit;
  const rows = await loadAnswers(visit, round);
  // Before the order is placed, the officers who may move the deadline can tick baskets to leave out. The ticks are
  // sent back to this page as the field `without`.
  const mayLeaveOut = round.phase === 'CLOSED' && maySend(round, 'changeRoundDeadline');
  const tickedAnswers = rows.filter(
    (answer) => answer.status === 'FILLED' && form?.getAll('without').includes(enterpriseIdOf(answer)),
  );
  if (mayLeaveOut && tickedAnswers.length > 0) return previewWithout(visit, round, tickedAnswers);
  const seesBills = unlessWithheld(() => rows.some(({ bill }) => bill));
  const mayHandOut = maySend(round, 'recordRoundHandOut');
  const filters = {
    all: t('round.answer.all'),
    unpaid: { label: t('round.answer.unpaid'), keeps: (answer: Answer) => answer.isPaidAhead === false },
  };
  return tabPage(
    visit,
    round,
    <Table
      name={t('round.baskets')}
      rows={rows}
      hasSearch={rows.length > 8}
      download={round.orderedAt ? 'baskets.ordered' : 'baskets'}
      fileCells={{ limit: (answer) => answer.limitWithTax }}
      {...(round.terms.paidAhead && !round.orderedAt && { filters })}
      {...(mayLeaveOut && {
        select: { name: 'without', value: enterpriseIdOf },
        buttons: <button>{t('round.place.leaveOutTicked')}</button>,
      })}
      columns={{
        ...memberColumns(visit, round),
        place: round.places.length > 0 && placeColumn(visit),
        goods: { label: t('round.sum.goods'), value: (answer) => answer.goods, total: true, place: 'key' },
        mostToPay: !round.orderedAt && { label: t('round.atMost'), value: 'mostToPay', place: 'brief' },
        billed: seesBills && {
          label: t('round.phase.BILLED'),
          value: (answer) => answer.bill?.total,
          total: true,
          place: 'brief',
        },
      }}
      menu={(mayHandOut || mayMoveBaskets(visit, round)) && ((answer) => <BasketMenu round={round} answer={answer} />)}
      empty={<EmptyState icon="basket" title={t('round.noBaskets')} />}
    />,
  );
};

/** Lists the members that have not answered, with a reminder to send to them. */
export const unansweredMembersPage: RoundPage = async (visit, round) => {
  const { t, format, linkAs, address } = visit;
  const rows = await loadAnswers(visit, round, { status: 'NO_ANSWER' });
  // All members get the same link, so it names no enterprise to act for.
  const noEnterprise = undefined;
  const link = new URL(linkAs(noEnterprise, 'rounds', round.id), address).href;
  const text = t('round.remind.text', { title: round.title, time: format.shortDayAndTime(round.closesAt), link });
  return tabPage(
    visit,
    round,
    <>
      {rows.length > 0 && (
        <Card title={t('round.remind.title', { count: rows.length })}>
          <p>{text}</p>
          <Send to={null} text={text} subject={round.title} />
        </Card>
      )}
      <Table
        name={t('round.answer.NO_ANSWER')}
        rows={rows}
        hasSearch={rows.length > 8}
        download="baskets.missing"
        columns={memberColumns(visit, round)}
        empty={<EmptyState icon="check" title={t('round.remind.nobody')} />}
      />
    </>,
  );
};
