// The form in which a member fills its basket, or an officer enters one from a paper or a phone call. A basket is what
// one member orders in a round. Buttons named `ask` save nothing, and only show the form again with what was typed.
import { groupBy } from '@jointly/kernel';
import { Decimal } from 'decimal.js';
import {
  Alert,
  Badge,
  Button,
  Card,
  EmptyState,
  Expected,
  Field,
  Hidden,
  Input,
  MutationForm,
  Row,
  Stack,
} from '../../../components';
import { Checkout, Product, updateButtonId } from '../../../components/checkout';
import { useVisit, VisitContext, useMemberVisit } from '../../../visit';
import type { Article } from '../fields.query';
import { describeTiers } from '../prices/changes';
import { comesInCases, isPositive, getListPrice, describePack, isAboveLimit } from '../words';
import { joinWithDots } from '../../../texts/join';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import type { Check } from '../../../forms/define-form';
import { toForm } from '../../../forms/requests';
import { unclear } from '../../../texts/typed';
import { writeFirstLines } from './changes';
import { readDraft } from './draft';
import type { Editing } from './editor.query';
import { hasProvenPrice } from '../../../parts/prices-alone/proof';
import { ToFill } from './to-fill';

type Props = { readonly editing: Editing };

/**
 * The form asks a member to confirm a quantity that is far from its usual one. It does not ask if the quantity is at
 * most this many times the article's step, which is the amount that the "+" button adds.
 */
const usualSteps = 20;

type LineProps = Props & { readonly article: Article; readonly row: number };

/**
 * Shows the list price, the saving, and the prices of larger quantities. The saving is measured against `priceAlone`,
 * which is what the member would pay without the round. It is shown only if that price is proven.
 */
function Prices({ editing: { proof }, article }: Omit<LineProps, 'row'>) {
  const visit = useVisit();
  const { t, format } = visit;
  const { code, priceAlone } = article;
  const price = getListPrice(article);
  const isProven = priceAlone && hasProvenPrice(proof, code);
  const saving = isProven ? new Decimal(priceAlone.amount).minus(price.amount).toFixed() : '0';
  const savingText =
    isPositive(saving) &&
    t('round.basket.less', { amount: format.exact(padToCurrencyDigits({ ...price, amount: saving })) });
  return (
    <small>
      <b>{format.exact(price)}</b> {joinWithDots(savingText, describeTiers(visit, article))}
    </small>
  );
}

/** The input for the most that the member would take to fill a case. */
function MostInput({ name, text }: { readonly name: string; readonly text: string }) {
  const visit = useVisit();
  return (
    // Rows are numbered anew each time, so the field must not take its text from a refused form.
    <VisitContext.Provider value={{ ...visit, refused: undefined }}>
      <Input
        name={name}
        label={<small>{visit.t('round.basket.most')}</small>}
        text={text}
        size={4}
        data-now={updateButtonId}
        data-most
      />
    </VisitContext.Provider>
  );
}

function Line({ editing, article, row }: LineProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const { draft, errors, quote, usualQuantities } = editing;
  const { code, name, step, unit } = article;
  const line = draft.get(code);
  const path = `lines.${row}`;
  const asksForMost = line && (comesInCases(article) || line.most !== '');
  const usualQuantity = usualQuantities.get(code);
  const priceOfLine = quote?.lines.find((quotedLine) => quotedLine.article.code === code);
  return (
    <Product
      id={code}
      title={name}
      name={`${path}.quantity`}
      quantity={line?.quantity ?? ''}
      figure={priceOfLine?.quantity}
      step={step}
      amount={priceOfLine && format.money(priceOfLine.amount)}
      error={errors.get(code)}
    >
      {/* With `else.`, a quantity that the person has emptied is sent as 0. */}
      <Hidden values={{ [`${path}.article`]: code, [`else.${path}.quantity`]: line && '0' }} />
      <Expected
        name={`${path}.quantity`}
        label={name}
        unit={unit}
        figure={isAboveLimit(article, usualQuantity) ? undefined : usualQuantity}
        usualUpTo={Number(step) * usualSteps}
      />
      <small>
        {joinWithDots(
          describePack(visit, article),
          isAboveLimit(article, priceOfLine?.quantity) && t('round.limit.exceeded'),
          step !== '1' && t('round.basket.step', { step: format.quantity({ value: step, unit }) }),
        )}
      </small>
      <Prices editing={editing} article={article} />
      <ToFill article={article} />
      {asksForMost && <MostInput name={`${path}.most`} text={line.most} />}
    </Product>
  );
}

/**
 * Shows the search fields if the list is long. A short list gets only a hidden button that updates the form. The Enter
 * key presses the first button of a form, which would otherwise be the "−" of the first article.
 */
function Search({ editing: { view, sections, articles } }: Props) {
  const { t } = useVisit();
  const isLongList = articles.pageInfo.hasNextPage || view.after || view.search || view.section;
  const options = sections.map(({ name }) => ({ id: name, name }));
  const button = { id: updateButtonId, name: 'ask', value: 'update' };
  if (!isLongList)
    return (
      <button {...button} class="hide" tabIndex={-1}>
        {t('round.basket.update')}
      </button>
    );
  return (
    <div class="inline" role="search">
      <Field name="q" label={t('round.basket.search')} value={view.search} size={14} />
      {sections.length > 1 && (
        <Field
          name="section"
          label={t('round.basket.section')}
          options={options}
          blank={t('round.basket.allSections')}
          value={view.section}
        />
      )}
      <button {...button}>{t('table.search')}</button>
    </div>
  );
}

function Articles({ editing }: Props) {
  const { t } = useVisit();
  const { articles, chosenOnOtherPages, view } = editing;
  const rows = [...articles.nodes, ...chosenOnOtherPages];
  const bySection = groupBy(articles.nodes, ({ section }) => section ?? t('round.articles'));
  const renderCard = (title: string, cardArticles: readonly Article[]) => (
    <Card title={title} isFlush>
      {cardArticles.map((article) => (
        <Line editing={editing} article={article} row={rows.indexOf(article)} />
      ))}
    </Card>
  );
  const { hasNextPage, endCursor } = articles.pageInfo;
  return (
    <>
      {[...bySection].map(([title, cardArticles]) => renderCard(title, cardArticles))}
      {articles.nodes.length === 0 && <EmptyState icon="search" title={t('table.noMatch')} />}
      <Row>
        {view.after && (
          <button name="ask" value="page:">
            {t('table.first')}
          </button>
        )}
        {hasNextPage && (
          <button name="ask" value={`page:${endCursor}`}>
            {t('round.basket.moreArticles')}
          </button>
        )}
        <button name="ask" value="update" class="quiet">
          {t('round.basket.update')}
        </button>
        {editing.isUnsaved && (
          <button name="ask" value="discard" class="quiet">
            {t('round.basket.discard')}
          </button>
        )}
      </Row>
      {chosenOnOtherPages.length > 0 && renderCard(t('round.basket.elsewhere'), chosenOnOtherPages)}
    </>
  );
}

interface EditorProps extends Props {
  readonly roundId: string;
  readonly enterpriseId: string;
  readonly isFromPaper?: boolean;
}

/** Whether an officer attached the member's signed order. */
const hasPaper = (form: FormData): boolean => Boolean((form.get('evidence') as File | null)?.size);

/** Refuses a new basket without lines. A person may mistake "Save basket" for the button that repeats the last one. */
export const refuseEmptyBasket: Check = (form) => {
  if (!form.has('isNew')) return form;
  const isEmpty = readDraft(form).size === 0 && !hasPaper(form);
  return isEmpty ? unclear('BASKET_EMPTY', {}) : form;
};

const phoneMutation = 'recordPhoneOrder';

/**
 * Turns the form into an order by phone if an officer pressed the button `byPhone` and attached no paper. The field
 * `do` names the mutation, and the `notice.` fields set the message that is shown afterwards.
 */
export const sendAsPhoneOrder: Check = (form, { t }) => {
  if (!form.has('byPhone') || hasPaper(form)) return form;
  form.set('notice.done', t('round.phone.saved'));
  form.set('notice.saysWhoApproves', 'true');
  return toForm([['do', phoneMutation], ...form]);
};

/** This badge stands at the foot of the screen, so that the articles don't move when it appears. */
function Unsaved() {
  const { t } = useVisit();
  return (
    <p>
      <Badge tone="wait">{t('round.basket.unsaved')}</Badge>
    </p>
  );
}

/**
 * A basket can be open on several screens. The hidden field `firstLines` has the saved lines with which this form
 * began, so that the person's changes can be told apart. `screens` names the forms whose unsaved changes it replaces.
 */
export function BasketEditor({ editing, roundId, enterpriseId, isFromPaper }: EditorProps) {
  const { t, format, linkTo, refused } = useMemberVisit();
  const { view, quote, problem } = editing;
  const saving = quote?.provenSavingOnGoods;
  const showsSaving = !problem && saving && isPositive(saving.amount);
  const afterSaving = isFromPaper
    ? { then: linkTo('rounds', roundId, 'baskets'), done: t('done.setBaskets') }
    : { then: linkTo('rounds', roundId) };
  return (
    <MutationForm mutation="setBasket" values={{ roundId, enterpriseId }} {...afterSaving} data-kept>
      <Stack>
        <Hidden
          values={{ version: editing.version, screens: editing.screens, firstLines: writeFirstLines(editing.first) }}
        />
        <Hidden values={{ searched: view.searchKey, after: view.after, isNew: editing.isNew ? 'true' : undefined }} />
        {problem && !refused && <Alert>{problem}</Alert>}
        <Search editing={editing} />
        <Articles editing={editing} />
        {isFromPaper && <Input name="evidence" label={t('round.paper.signed')} hint={t('round.paper.attachLast')} />}
        <Checkout
          label={t(isFromPaper ? 'round.atMost' : 'round.basket.youPayAtMost')}
          total={problem ? undefined : quote?.mostToPay}
          saving={showsSaving && t('round.basket.youSave', { amount: format.exact(saving) })}
        >
          {editing.isUnsaved && <Unsaved />}
          <Button look="primary">{t('round.basket.save')}</Button>
          {isFromPaper && <button name="byPhone">{t('round.phone.save')}</button>}
        </Checkout>
      </Stack>
    </MutationForm>
  );
}
