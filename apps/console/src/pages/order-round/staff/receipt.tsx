// The form on which an officer records how much of each article was delivered, or corrects that count.
import { Button, Card, Checkbox, FollowUpButton, Input, MutationForm, Row, Stack } from '../../../components';
import type { Ask } from '../../../forms/define-form';
import { showCorrection } from '../../../parts/corrections/compared-figures';
import { KeepingTyped } from '../../../parts/lists/list-preview';
import { linkToExtra } from '../extras/page';
import { LinesTable } from './lines-table';
import { describePack, isPositive } from '../words';
import { subpage, type RoundPage } from './head';
import { OtherArticles } from './other-articles';
import type { OrderLine, StaffProps } from './query';
import { useMemberVisit } from '../../../visit';
import { articleColumn, LineInput, quantityColumn } from '../article-lines';
import { FreeGoods } from './free-goods';

/**
 * Asks the person to confirm a corrected count before it is saved. A form that was opened for the first count has the
 * hidden field `isFirstCount`. Such a form is no correction, even if somebody else has saved a count meanwhile.
 */
export const showCorrectedCount: Ask = (form, visit) => (form.has('isFirstCount') ? [] : showCorrection(form, visit));

export function ReceiptForm({ round: { id, order, articles, receivedAt, billedAt } }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  if (!order) return null;
  const lines = order.lines.filter(({ quantity, received }) => isPositive(quantity) || isPositive(received));
  const unorderedArticles = articles.nodes.filter(({ code }) => !lines.some(({ article }) => article.code === code));
  const receivedInput = (line: OrderLine) => (
    <LineInput
      path={`lines.${lines.indexOf(line)}`}
      code={line.article.code}
      label={`${t('round.received')}: ${line.article.name}`}
      value={line.received ?? line.quantity}
      expected={isPositive(line.quantity) ? line.quantity : null}
      unit={line.article.unit}
      isCorrection={receivedAt !== null}
      isLabelHidden
      size={5}
      required
    />
  );
  // If only some of the round's articles are loaded, the person types a code instead of choosing an article.
  const articlesToChoose = articles.pageInfo.hasNextPage ? undefined : unorderedArticles;
  const isFirstCount = !receivedAt || visit.form?.has('isFirstCount');
  const footer = (
    <Stack isTight>
      <OtherArticles
        title={t('round.receipt.replacement')}
        list="lines"
        start={lines.length}
        articles={articlesToChoose}
      />
      <FreeGoods lines={lines} articles={[...lines.map(({ article }) => article), ...unorderedArticles]} />
      {isFirstCount && <input type="hidden" name="isFirstCount" value="true" />}
      {!receivedAt && <Input name="occurredAt" label={t('common.arrivedAt')} hint={t('common.arrivedAtHint')} />}
      {receivedAt && (
        <Input
          name="arrivedAt"
          label={t('common.arrivedAt')}
          hint={t('purchase.correct.keepsTime', { time: format.dayAndTime(receivedAt) })}
        />
      )}
      {billedAt && <Checkbox name="isCorrection">{t('round.receipt.miscounted')}</Checkbox>}
      <Input name="evidence" label={t('round.receipt.photo')} />
      <Row>
        <Button look="primary">{t(receivedAt ? 'round.receipt.save' : 'round.receipt.submit')}</Button>
        <FollowUpButton then={linkTo('rounds', id, 'sheet')}>{t('round.receipt.submitAndSheet')}</FollowUpButton>
        <FollowUpButton then={linkToExtra(visit, id, 'show', 'delivered')}>
          {t('round.extras.afterReceipt')}
        </FollowUpButton>
      </Row>
    </Stack>
  );
  return (
    <KeepingTyped>
      <MutationForm
        mutation="recordRoundReceipt"
        values={{ roundId: id }}
        then={linkTo('rounds', id)}
        correctionPage={linkTo('rounds', id, 'receipt')}
      >
        <Card title={t('step.recordRoundReceipt.title')} note={t('round.receipt.about')} footer={footer} isFlush>
          <LinesTable
            name={t('round.delivery')}
            lines={lines}
            // A line whose recorded count differs from the order has to be sent again.
            isKept={({ quantity, received }) => (received ?? quantity) !== quantity}
            columns={{
              article: articleColumn(visit, (line: OrderLine) => describePack(visit, line.article)),
              ordered: quantityColumn(t('round.ordered'), 'quantity'),
              received: { label: t('round.received'), cell: receivedInput, place: 'key' },
            }}
          />
        </Card>
      </MutationForm>
    </KeepingTyped>
  );
}

export const receiptPage: RoundPage = (visit, round) =>
  round.orderedAt && !round.orderSkippedAt
    ? subpage(visit, round, { title: visit.t('round.receipt.correct') }, <ReceiptForm round={round} />)
    : undefined;
