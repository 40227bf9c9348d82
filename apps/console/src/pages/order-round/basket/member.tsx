// The page of an order round for a member. While the round is open, the member fills its basket, which is its part of
// the joint order. Later the page shows what the member gets and pays.
import { orThrow } from '@jointly/kernel';
import { maySend } from '../../../api/mutations';
import { Card, Checks, Columns, Facts, Form, LinkButton, Notice, Row, Stat, Stats } from '../../../components';
import type { Page } from '../../../page';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { ProposalsToDecide } from '../../../parts/approvals/decisions';
import { add, subtract } from '../../../parts/money/amounts';
import { listBillChanges, loadBillChanges, type BillChanges } from '../../../parts/money/bill-changes';
import { OwnPlace } from '../places/choice';
import { OwnTakings } from '../extras/takings';
import { isCalledOff, Progress } from '../progress';
import { joinWithDots } from '../../../texts/join';
import { describeSums, isPositive, describeOrdering } from '../words';
import { writeFirstLines } from './changes';
import { toDraft } from './draft';
import { BasketEditor } from './editor';
import { loadEditing } from './editor.query';
import { BasketLines } from './lines';
import { memberDocument, type MemberRound } from './member.query';
import { explainMostToPay } from './most-to-pay';
import { PriceChanges } from './price-changes';
import { loadPriceChanges } from './price-changes.query';
import { loadToFill, ToFillContext } from './to-fill';
import { findUnsaved } from './unsaved';
import { withHeader } from '../../../parts/page-content';
import { ActionSavings } from '../../../parts/results/action-savings';

interface Props {
  readonly round: MemberRound;
  readonly changes?: BillChanges | undefined;
}

/** Builds the props of a form that sets the member's basket with one button. */
function basketForm(visit: MemberVisit, round: MemberRound, values: object) {
  const enterpriseId = orThrow(visit.firm, 'the enterprise of the visit').id;
  const firstLines = writeFirstLines(toDraft(round.basket?.lines ?? [], visit.format));
  return {
    mutation: 'setBasket',
    then: visit.linkTo('rounds', round.id),
    values: { roundId: round.id, enterpriseId, firstLines, ...values },
  } as const;
}

/** Shows the member's basket of the last round, with buttons to order the same again or to begin with it. */
function SameAsLastTime({ round }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const lastBasket = round.lastBasket;
  if (!lastBasket?.lines.length) return null;
  const lineFields: Record<string, string> = {};
  for (const [row, { article, quantity, most }] of lastBasket.lines.entries()) {
    lineFields[`lines.${row}.article`] = article.code;
    lineFields[`lines.${row}.quantity`] = format.typed(quantity);
    lineFields[`lines.${row}.most`] = format.typed(most);
  }
  const describeWanted = ({ quantity, most, article: { unit } }: (typeof lastBasket.lines)[number]) =>
    joinWithDots(
      format.quantity({ value: quantity, unit }),
      most !== quantity && t('round.basket.upTo', { most: format.number(most) }),
    );
  return (
    <Card
      title={t('round.last.title')}
      note={
        lastBasket.missingArticleNames.length > 0 &&
        t('round.last.missing', { names: format.list(lastBasket.missingArticleNames) })
      }
    >
      <Facts
        of={lastBasket.lines.map((line) => [line.article.name, describeWanted(line)])}
        total={[t('round.basket.youPayAtMost'), lastBasket.mostToPay]}
      />
      <Row>
        <Form
          {...basketForm(visit, round, { ...lineFields, version: String(round.version) })}
          submit={t('round.last.submit')}
        />
        <LinkButton href={linkTo('rounds', round.id, 'again')}>{t('round.last.change')}</LinkButton>
      </Row>
    </Card>
  );
}

function WhatHappensNext({ round }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { phase, closesAt, pickUp, deliveryAt, terms, progress, basket } = round;
  const isOpen = phase === 'OPEN';
  const mayDecline = isOpen && basket?.status !== 'EMPTY' && maySend(round, 'setBasket');
  const isBeforeOrder = isOpen || phase === 'CLOSED';
  // `progress` says roughly what percentage of the minimum order the baskets have reached, before any cut.
  const minimumText = (progress ?? 0) < 100 ? 'round.next.minimum' : 'round.next.minimumReached';
  const minimum = isOpen ? terms.minimumOrder : undefined;
  return (
    <Card title={t('round.next.title')}>
      <Checks
        of={[
          isOpen && { tone: 'good', text: t('round.next.change', { time: format.shortDayAndTime(closesAt) }) },
          deliveryAt &&
            phase !== 'RECEIVED' && { tone: 'good', text: t('round.next.delivery', { day: format.day(deliveryAt) }) },
          pickUp && { tone: 'good', text: t('round.next.pickUp', { place: pickUp }) },
          {
            tone: 'good',
            text: t(terms.paidAhead && isBeforeOrder ? 'round.next.payAhead' : 'round.next.invoice'),
          },
          isBeforeOrder && { text: t('round.next.cases') },
          basket?.lines.some(({ article }) => article.unitDecimals > 0) && { text: t('round.next.weighed') },
          minimum && { text: t(minimumText, { amount: format.money(minimum) }) },
        ]}
      />
      {mayDecline && (
        <Form
          {...basketForm(visit, round, { declines: 'true' })}
          submit={t('round.basket.decline')}
          look="plain"
          done={t('round.basket.declined')}
        />
      )}
    </Card>
  );
}

interface BillProps extends Props {
  readonly bill: NonNullable<NonNullable<MemberRound['basket']>['bill']>;
}

function Bill({ round: { id, results }, bill, changes }: BillProps) {
  const visit = useMemberVisit();
  const { t, linkTo, firm } = visit;
  const { total, ...parts } = bill;
  const billChanges = listBillChanges(visit, changes);
  const toPay = add(total, ...billChanges.map(([, amount]) => amount));
  return (
    <>
      <Stats>
        <Stat label={t('round.basket.yourBill')} value={toPay} />
        <ActionSavings of={results} label={t('common.youSaved')} href={firm && linkTo('benefits', firm.id, id)} />
      </Stats>
      <Card>
        <Facts of={[...describeSums(visit, parts, ['goods', 'freight', 'other', 'fee', 'tax']), ...billChanges]} />
        <Row>
          <LinkButton href={linkTo('invoices', 'for', id)} icon="paper">
            {t('round.basket.viewInvoice')}
          </LinkButton>
          <LinkButton href={linkTo('money')}>{t('round.basket.viewAccount')}</LinkButton>
        </Row>
      </Card>
    </>
  );
}

/** The top of the page: the member's bill or, before that, the most that its basket can cost. */
function BasketCost({ round, changes }: Props) {
  const { t, format, linkTo } = useMemberVisit();
  const { basket, orderedAt } = round;
  if (basket?.bill) return <Bill round={round} bill={basket.bill} changes={changes} />;
  if (basket?.status === 'LEFT_OUT')
    return (
      <Notice tone="bad" title={t('round.basket.leftOut')}>
        {basket.leftOutReason}
      </Notice>
    );
  if (basket?.status !== 'FILLED') {
    const isExplainedAbove = basket?.paperWaits || basket?.priceChanges.length;
    return isExplainedAbove ? null : <Notice>{t('round.basket.none')}</Notice>;
  }
  const { limitWithTax, provenSavingOnGoods: saving, goods, isPaidAhead, credit, waived } = basket;
  // `waived` is the part of the basket's highest cost that the member need not pay in advance.
  const toPayAhead = waived ? subtract(limitWithTax, waived) : limitWithTax;
  return (
    <>
      <Stats>
        {orderedAt ? (
          <Stat label={t('round.basket.yourGoods')} value={goods} note={t('round.basket.beforeCosts')} />
        ) : (
          <Stat label={t('round.basket.youPayAtMost')} value={basket.mostToPay} note={explainMostToPay(t, [basket])} />
        )}
        {saving && isPositive(saving.amount) && (
          <Stat label={t('round.basket.saving')} value={saving} note={t('round.basket.beforeCosts')} isSaved />
        )}
      </Stats>
      {waived && <Notice tone="good">{t('round.basket.waived', { amount: format.money(waived) })}</Notice>}
      {isPaidAhead === false && credit && (
        <Notice tone="wait">
          {t('round.basket.payAhead', { amount: format.money(toPayAhead), credit: format.money(credit) })}{' '}
          <a href={linkTo('money')}>{t('round.basket.viewAccount')}</a>
        </Notice>
      )}
    </>
  );
}

function Summary({ round, changes }: Props) {
  const { t, format, linkTo } = useMemberVisit();
  const { id, basket, phase, orderedAt, disclosure } = round;
  const refusal = phase === 'OPEN' && round.viewerActions.find(({ command }) => command === 'setBasket')?.refusal;
  if (isCalledOff(round)) return <Progress round={round} />;
  const isFilled = basket?.status === 'FILLED';
  const showsLines = isFilled || basket?.lines.some(({ taken }) => taken !== null);
  const tookGoodsWithoutSigning = basket?.lines.some(({ unsigned }) => isPositive(unsigned));
  return (
    <>
      {refusal && <Notice>{format.refusal(refusal)}</Notice>}
      <BasketCost round={round} changes={changes} />
      {phase !== 'BILLED' && <Progress round={round} />}
      {basket && showsLines && (
        <BasketLines
          lines={basket.lines}
          title={t('round.basket.yours')}
          shopPrices={phase === 'BILLED' ? round : undefined}
        />
      )}
      {tookGoodsWithoutSigning && (
        <Notice>
          {t('message.disputeTaken')} <a href={linkTo('money')}>{t('round.basket.viewAccount')}</a>
        </Notice>
      )}
      {orderedAt && disclosure === 'OPEN' && <a href={linkTo('rounds', id, 'sheet')}>{t('round.sheet.title')}</a>}
      {isFilled && phase !== 'BILLED' && <WhatHappensNext round={round} />}
      {isFilled && phase !== 'BILLED' && <a href={linkTo('rounds', 'baskets')}>{t('pickup.ownBaskets')}</a>}
    </>
  );
}

/**
 * The member's page. The last part of the address can be "basket" to change the saved basket, or "again" to begin with
 * the basket of the last round.
 */
export const memberPage: Page = async (visit, id = '', part) => {
  const { t, linkTo, firm, format } = visit;
  const round = firm && (await visit.query(memberDocument, { id, enterpriseId: firm.id })).orderRound;
  if (!firm || !round) return undefined;
  const { title, basket, lastBasket } = round;
  const mayChange = round.phase === 'OPEN' && maySend(round, 'setBasket');
  const phoneOrders = round.proposals.filter(
    ({ kind, enterprise }) => kind === 'PHONE_ORDER' && enterprise?.id === firm.id,
  );
  const isNew = basket?.status === 'NO_ANSWER' && phoneOrders.length === 0;
  const baskets = { saved: basket?.lines ?? [], last: lastBasket?.lines, isAgain: part === 'again' };
  const basketId = { roundId: id, enterpriseId: firm.id };
  const hasUnsaved = findUnsaved(visit, basketId, toDraft(baskets.saved, format)) !== undefined;
  // Only the basket's form has the field `searched`, so that field shows that the member is working on the basket.
  const hasBegunEditing = hasUnsaved || visit.form?.has('searched');
  const asksForForm = part === 'basket' || part === 'again';
  const isEditing = mayChange && (isNew || hasBegunEditing || asksForForm);
  const editing = isEditing ? await loadEditing(visit, basketId, baskets) : undefined;
  const note = joinWithDots(format.name(round.supplier), editing && describeOrdering(visit, round));
  // An officer can enter a basket from a signed paper or a phone call. It then waits for approval.
  const waitsAsSignedPaper = basket?.paperWaits && phoneOrders.length === 0;
  const hasAbandonedDraft = hasUnsaved && !editing && !round.orderedAt;
  const repricedRound = isCalledOff(round) ? undefined : await loadPriceChanges(visit, id, basket);
  const hasQuestion =
    phoneOrders.length > 0 || repricedRound?.basket?.priceChanges.some(({ awaitsAnswer }) => awaitsAnswer);
  const changeButton = mayChange && !editing && (
    <LinkButton href={linkTo('rounds', id, 'basket')} look={hasQuestion ? 'plain' : 'primary'}>
      {t('round.basket.change')}
    </LinkButton>
  );
  return withHeader(
    { title, note, back: [linkTo('rounds'), t('navigation.to.rounds')], actions: changeButton, isNarrow: !editing },
    <ToFillContext.Provider value={await loadToFill(visit, round)}>
      <ProposalsToDecide all={phoneOrders} />
      <OwnTakings round={round} />
      {waitsAsSignedPaper && <Notice tone="wait">{t('round.basket.paperWaits')}</Notice>}
      <PriceChanges
        round={repricedRound}
        enterpriseId={firm.id}
        mayAnswer={maySend(round, 'answerNewPrices')}
        isEditing={isEditing}
      />
      {hasAbandonedDraft && <Notice tone="wait">{t('round.basket.neverSaved')}</Notice>}
      <OwnPlace round={round} basket={basket} isOrdering={editing !== undefined} />
      {editing ? (
        <Columns hasAside>
          {/* On a laptop, the style sheet puts both cards beside the form. */}
          {!part && editing.draft.size === 0 && <SameAsLastTime round={round} />}
          <BasketEditor editing={editing} roundId={id} enterpriseId={firm.id} />
          <WhatHappensNext round={round} />
        </Columns>
      ) : (
        <Summary round={round} changes={basket?.bill ? await loadBillChanges(visit, id, firm.id) : undefined} />
      )}
    </ToFillContext.Provider>,
  );
};
