// The form in which a member fills its basket, or an officer enters one from a paper or a phone call.
import { groupBy } from '@jointly/kernel';
import { Decimal } from 'decimal.js';
import {
  Badge,
  Card,
  EmptyState,
  Expected,
  Field,
  Hidden,
  Input,
  MutationForm,
  Row,
  Stack,
  Alert,
} from '../../../components';
import { Checkout, Product, updateButtonId } from '../../../components/checkout';
import { useVisit, VisitContext, useMemberVisit } from '../../../visit';
import type { Article } from '../fields.query';
import { describeTiers } from '../prices/changes';
import { comesInCases, isPositive, getListPrice, describePack } from '../words';
import { joinWithDots } from '../../../texts/join';
import { priced } from '../../../parts/money/amounts';
import type { Check } from '../../../forms/define-form';
import { toForm } from '../../../forms/requests';
import { unclear } from '../../../texts/typed';
import { readDraft } from './draft';
import type { Editing } from './editor.query';
import { hasProvenPrice } from '../../../parts/prices-alone/proof';
import { ToFill } from './to-fill';

type Props = { readonly editing: Editing };

/** Up to this many steps, a member is not asked about a quantity that is far from its usual one. */
const usualSteps = 20;

function Line({
  editing: { draft, errors, quote, usual, proof },
  article,
  row,
}: Props & { readonly article: Article; readonly row: number }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { code, name, priceAlone, step, unit } = article;
  const line = draft.get(code);
  const price = getListPrice(article);
  const at = `lines.${row}`;
  const saving =
    priceAlone && hasProvenPrice(proof, code) && new Decimal(priceAlone.amount).minus(price.amount).toFixed();
  const quoted = quote?.lines.find((one) => one.article.code === code);
  return (
    <Product
      id={code}
      title={name}
      name={`${at}.quantity`}
      quantity={line?.quantity ?? ''}
      figure={quoted?.quantity}
      step={step}
      amount={quoted && format.money(quoted.amount)}
      error={errors.get(code)}
    >
      <Hidden values={{ [`${at}.article`]: code, [`else.${at}.quantity`]: line && '0' }} />
      <Expected
        name={`${at}.quantity`}
        label={name}
        unit={unit}
        figure={usual.get(code)}
        usualUpTo={Number(step) * usualSteps}
      />
      <small>
        {joinWithDots(
          describePack(visit, article),
          step !== '1' && t('round.basket.step', { step: format.quantity({ value: step, unit }) }),
        )}
      </small>
      <small>
        <b>{format.exact(price)}</b>{' '}
        {joinWithDots(
          saving &&
            isPositive(saving) &&
            t('round.basket.less', { amount: format.exact(priced({ ...price, amount: saving })) }),
          describeTiers(visit, article),
        )}
      </small>
      <ToFill article={article} />
      {line && (comesInCases(article) || line.most) && (
        // Rows are numbered anew each time, so the field must not take its text from a refused form.
        <VisitContext.Provider value={{ ...visit, refused: undefined }}>
          <Input
            name={`${at}.most`}
            label={<small>{t('round.basket.most')}</small>}
            text={line.most}
            size={4}
            data-now={updateButtonId}
            data-most
          />
        </VisitContext.Provider>
      )}
    </Product>
  );
}

/** The Enter key presses the first button of a form. That has to be this one, and not a "−". */
function Search({ editing: { place, sections, articles } }: Props) {
  const { t } = useVisit();
  const isLong = articles.pageInfo.hasNextPage || place.after || place.search || place.section;
  const options = sections.map(({ name }) => ({ id: name, name }));
  const button = { id: updateButtonId, name: 'ask', value: 'update' };
  if (!isLong)
    return (
      <button {...button} class="hide" tabIndex={-1}>
        {t('round.basket.update')}
      </button>
    );
  return (
    <div class="inline" role="search">
      <Field name="q" label={t('round.basket.search')} value={place.search} size={14} />
      {sections.length > 1 && (
        <Field
          name="section"
          label={t('round.basket.section')}
          options={options}
          blank={t('round.basket.allSections')}
          value={place.section}
        />
      )}
      <button {...button}>{t('table.search')}</button>
    </div>
  );
}

function Articles({ editing }: Props) {
  const { t } = useVisit();
  const { articles, elsewhere, place } = editing;
  const rows = [...articles.nodes, ...elsewhere];
  const card = (title: string, some: readonly Article[]) => (
    <Card title={title} isFlush>
      {some.map((article) => (
        <Line editing={editing} article={article} row={rows.indexOf(article)} />
      ))}
    </Card>
  );
  const { hasNextPage, endCursor } = articles.pageInfo;
  return (
    <>
      {[...groupBy(articles.nodes, ({ section }) => section ?? t('round.articles'))].map(([title, some]) =>
        card(title, some),
      )}
      {articles.nodes.length === 0 && <EmptyState icon="search" title={t('table.noMatch')} />}
      <Row>
        {place.after && (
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
      {elsewhere.length > 0 && card(t('round.basket.elsewhere'), elsewhere)}
    </>
  );
}

interface EditorProps extends Props {
  readonly roundId: string;
  readonly enterpriseId: string;
  readonly isFromPaper?: boolean;
}

const hasPaper = (form: FormData): boolean => Boolean((form.get('evidence') as File | null)?.size);

/** Somebody who sees their last basket may take "Save basket" for the button that orders it again. */
export const refuseEmptyBasket: Check = (form) =>
  form.has('isNew') && readDraft(form).size === 0 && !hasPaper(form) ? unclear('BASKET_EMPTY', {}) : form;

const phoneMutation = 'recordPhoneOrder';

/** The officers' second button sends the same lines as an order by phone, unless a paper is attached. */
export const sendAsPhoneOrder: Check = (form, { t }) => {
  if (!form.has('byPhone') || hasPaper(form)) return form;
  form.set('notice.done', t('round.phone.saved'));
  form.set('notice.saysWhoApproves', 'true');
  return toForm([['do', phoneMutation], ...form]);
};

/** It stands at the foot of the screen, so that the first tap moves no article. */
function Unsaved() {
  const { t } = useVisit();
  return (
    <p>
      <Badge tone="wait">{t('round.basket.unsaved')}</Badge>
    </p>
  );
}

export function BasketEditor({ editing, roundId, enterpriseId, isFromPaper }: EditorProps) {
  const { t, format, linkTo, refused } = useMemberVisit();
  const { place, quote, problem } = editing;
  const saving = quote?.provenSavingOnGoods;
  const next = isFromPaper
    ? { then: linkTo('rounds', roundId, 'baskets'), done: t('done.setBaskets') }
    : { then: linkTo('rounds', roundId) };
  return (
    <MutationForm mutation="setBasket" values={{ roundId, enterpriseId }} {...next} data-kept>
      <Stack>
        <Hidden values={{ version: editing.version }} />
        <Hidden values={{ searched: place.key, after: place.after, isNew: editing.isNew ? 'true' : undefined }} />
        {problem && !refused && <Alert>{problem}</Alert>}
        <Search editing={editing} />
        <Articles editing={editing} />
        {isFromPaper && <Input name="evidence" label={t('round.paper.signed')} hint={t('round.paper.attachLast')} />}
        <Checkout
          label={t(isFromPaper ? 'round.atMost' : 'round.basket.youPayAtMost')}
          total={problem ? undefined : quote?.limitWithTax}
          saving={
            !problem &&
            saving &&
            isPositive(saving.amount) &&
            t('round.basket.youSave', { amount: format.exact(saving) })
          }
        >
          {editing.isUnsaved && <Unsaved />}
          <button class="primary">{t('round.basket.save')}</button>
          {isFromPaper && <button name="byPhone">{t('round.phone.save')}</button>}
        </Checkout>
      </Stack>
    </MutationForm>
  );
}
