// The officers' page about one member in a round. While the round is open, an officer enters the member's basket from a
// signed paper here. Later the page shows the basket, with the forms that correct the basket and record the hand-out.
import { maySend } from '../../../api/mutations';
import { Card, EmptyState, Form, Notice } from '../../../components';
import { BasketEditor } from '../basket/editor';
import { loadEditing } from '../basket/editor.query';
import { BasketLines } from '../basket/lines';
import { PriceChanges } from '../basket/price-changes';
import { loadPriceChanges } from '../basket/price-changes.query';
import { basketFields, type Basket } from '../fields.query';
import { AssignPlace } from '../places/choice';
import { isPositive } from '../words';
import { CorrectBasketForm } from './basket-correction';
import { subpage, type RoundPage } from './head';
import { mayTakeNewerPrices } from './newer-prices';
import { OtherArticles } from './other-articles';
import type { StaffProps } from './query';
import { TakeOutBasket } from './take-out';
import { keepsBooks, useMemberVisit } from '../../../visit';
import { LineInput, SlipInput, TreasurerWarning } from '../article-lines';
import { graphql } from '../../../api/graphql';
import { ReturnHint } from '../../../parts/returns/signposts';
import { recordsRoundInvoices } from './supplier-invoices';

const basketDocument = graphql(
  `
    query BasketOfMember($id: ID!, $enterpriseId: ID!) {
      orderRound(id: $id) {
        basket(enterpriseId: $enterpriseId) {
          ...BasketFields
        }
      }
    }
  `,
  [basketFields],
);

/** The form that records the hand-out, which is what the member really took of each article. */
function HandOutForm({ round, basket: { lines, enterprise } }: StaffProps & { readonly basket: Basket }) {
  const { t, linkTo } = useMemberVisit();
  const arrivedArticles = round.order?.lines
    .filter(({ received }) => isPositive(received))
    .map(({ article }) => article);
  const articlesNotInBasket = arrivedArticles?.filter(
    ({ code }) => !lines.some(({ article }) => article.code === code),
  );
  const values = { roundId: round.id, 'members.0.enterpriseId': enterprise?.id };
  return (
    <Card title={t('round.handOut.title')} note={t('round.handOut.about')}>
      <Form
        mutation="recordRoundHandOut"
        values={values}
        submit={t('round.handOut.submit')}
        then={linkTo('rounds', round.id, 'baskets')}
      >
        {lines.map(({ article: { code, name, unit }, planned, taken }, row) => (
          <LineInput
            path={`members.0.lines.${row}`}
            code={code}
            label={`${name} (${unit})`}
            value={taken ?? '0'}
            expected={planned}
            unit={unit}
            isCorrection={round.billedAt !== null}
            required
          />
        ))}
        <OtherArticles
          title={t('round.handOut.other')}
          list="members.0.lines"
          start={lines.length}
          articles={articlesNotInBasket}
        />
        {round.billedAt && <ReturnHint href={recordsRoundInvoices(round) && linkTo('rounds', round.id, 'return')} />}
        <SlipInput />
        <TreasurerWarning />
      </Form>
    </Card>
  );
}

export const memberPage: RoundPage = async (visit, round, enterpriseId = '') => {
  const { t, format, linkTo } = visit;
  const basket = (await visit.query(basketDocument, { id: round.id, enterpriseId })).orderRound?.basket;
  if (!basket?.enterprise) return undefined;
  const { phase } = round;
  const isFromPaper = phase === 'OPEN' && keepsBooks(visit);
  const editorState =
    isFromPaper && (await loadEditing(visit, { roundId: round.id, enterpriseId }, { saved: basket.lines }));
  const note = isFromPaper ? t('round.paper.about') : t(`round.answer.${basket.status}`);
  const content = editorState ? (
    <BasketEditor editing={editorState} roundId={round.id} enterpriseId={enterpriseId} isFromPaper />
  ) : (
    <>
      {basket.lines.length > 0 ? (
        <BasketLines lines={basket.lines} />
      ) : (
        <EmptyState icon="basket" title={t(`round.answer.${basket.status}`)} />
      )}
      {phase === 'CLOSED' && basket.lines.length > 0 && keepsBooks(visit) && (
        <Notice>{t('round.wrongBasket.CLOSED')}</Notice>
      )}
      {maySend(round, 'recordRoundHandOut') && <HandOutForm round={round} basket={basket} />}
      <CorrectBasketForm round={round} basket={basket} />
      <TakeOutBasket round={round} basket={basket} />
    </>
  );
  const back = [linkTo('rounds', round.id, 'baskets'), round.title] as const;
  return subpage(
    visit,
    round,
    { title: format.name(basket.enterprise), note, back, isNarrow: true },
    <>
      <PriceChanges
        round={await loadPriceChanges(visit, round.id, basket)}
        enterpriseId={enterpriseId}
        isFromPaper
        mayAnswer={mayTakeNewerPrices(round)}
        isEditing={isFromPaper}
      />
      <AssignPlace round={round} basket={basket} />
      {content}
    </>,
  );
};
