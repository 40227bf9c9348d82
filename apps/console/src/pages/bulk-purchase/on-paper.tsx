import Decimal from 'decimal.js';
import { MoneyField, QuantityField } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join-with-commas';
import { VisitContext, type MemberVisit } from '../../visit';
import { termsInWords } from '../decisions';
import { priceToAgree } from './held-back';
import { answersIn, refusedRows, typedRowsIn, type PaperAnswers, type TypedRow } from './paper-answers';
import { PaperPreview } from './paper-preview';
import { staffDataOf, type Participant, type StaffPurchase } from './staff.query';
import { TermsToNote } from './terms-to-note';

/** Whether members can answer now: at first how much they need, and after the award whether they order. */
export const membersCanAnswer = ({ phase }: StaffPurchase): boolean => phase === 'OPEN' || phase === 'COMMITTING';

/** The highest price that a member without a phone agrees to, as it is printed: with two decimals, rounded up. */
function priceToSign(purchase: StaffPurchase, enterpriseId: string | undefined) {
  const price = priceToAgree(purchase, enterpriseId)?.unitPrice;
  return price && { ...price, amount: new Decimal(price.amount).toFixed(2, Decimal.ROUND_UP) };
}

/**
 * Enters the answers that members without a phone gave at a meeting. They are typed into one table, shown again in
 * words, and saved with one photo of the signed list. The same page is the list to print. It can be cut into slips, if
 * members shall not see what others buy.
 */
export async function onPaper(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, form, refused } = visit;
  const data = await staffDataOf(visit, id);
  if (!data || !membersCanAnswer(data.purchase)) return undefined;
  const byName = new Intl.Collator(format.language, { numeric: true });
  const participants = [...data.purchase.participants].sort((a, b) =>
    byName.compare(a.enterprise?.name ?? '', b.enterprise?.name ?? ''),
  );
  const purchase = { ...data.purchase, participants };
  const typedRows = typedRowsIn(form);
  const rows = refused ? refusedRows(typedRows, participants, refused.reasons) : typedRows;
  const { answers, unclear } = answersIn(visit, purchase, rows);
  const isPreview = !refused && answers.length > 0 && unclear.size === 0;
  const table = <AnswerTable visit={visit} purchase={purchase} rows={rows} unclear={unclear} />;
  return {
    title: t('purchase.onPaper.title'),
    body: (
      <>
        <PageHeader back={[linkTo('purchases', id), purchase.title]} title={t('purchase.onPaper.title')}>
          {!isPreview && <p class="small no-print">{t('purchase.onPaper.help')}</p>}
          <TermsToNote purchase={purchase} />
        </PageHeader>
        {form && !refused && answers.length + unclear.size === 0 && (
          <p class="alert" role="alert">
            {t('purchase.onPaper.noAnswers')}
          </p>
        )}
        {isPreview ? (
          <>
            <PaperPreview purchase={purchase} answers={answers} then={linkTo('purchases', id)} />
            <details>
              <summary>{t('purchase.onPaper.edit')}</summary>
              {table}
            </details>
          </>
        ) : (
          table
        )}
      </>
    ),
    table: {
      name: purchase.title,
      head: [
        t('purchase.fields.member'),
        t('purchase.fields.quantity', { unit: purchase.item.unit }),
        t('purchase.onPaper.signature'),
      ],
      rows: participants.map(({ enterprise, commitment, demand }) => {
        const quantity = (commitment ?? demand)?.quantity;
        return [enterprise?.name, quantity && Number(quantity.value), null];
      }),
    },
  };
}

interface TableProps {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
  readonly rows: ReadonlyMap<string, TypedRow>;
  readonly unclear: PaperAnswers['unclear'];
}

/** The table to type into. Its button saves nothing: it shows the answers in words first. */
function AnswerTable({ visit, purchase, rows, unclear }: TableProps) {
  return (
    // The rows have their own values after a refusal, since those that were saved are empty again.
    <VisitContext.Provider value={{ ...visit, refused: undefined }}>
      <form method="post" encType="multipart/form-data">
        <ul class="rows slips">
          {purchase.participants.map((member, place) => {
            const { id = '' } = member.enterprise ?? {};
            const props = { visit, purchase, member, place, typed: rows.get(id), problem: unclear.get(id) };
            return <Row {...props} />;
          })}
        </ul>
        <p class="no-print">
          <button class="do">{visit.t('purchase.onPaper.preview')}</button>
        </p>
      </form>
    </VisitContext.Provider>
  );
}

interface RowProps {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
  readonly member: Participant;
  readonly place: number;
  readonly typed: TypedRow | undefined;
  /** Why what was typed can't be read. */
  readonly problem: string | undefined;
}

/** The member's answer, unless it has to answer again, since its order does not count at the present price. */
function answerOf({ enterprise, demand, commitment }: Participant, purchase: StaffPurchase) {
  if (purchase.phase === 'OPEN') return demand;
  const counts = commitment?.status === 'BINDING' && !priceToAgree(purchase, enterprise?.id)?.holdsBack;
  return counts ? commitment : undefined;
}

/** What is known of the member's answer, in words. */
function knownAnswer({ visit, purchase, member }: RowProps): string | undefined {
  const { t, format } = visit;
  const unconfirmed = purchase.waiting.find(
    ({ kind, enterprise }) => kind === 'WORD' && enterprise?.id === member.enterprise?.id,
  );
  if (unconfirmed) return t('purchase.onPaper.unconfirmed', { answer: termsInWords(visit, unconfirmed.terms) });
  const answer = answerOf(member, purchase);
  if (answer) return format.quantity(answer.quantity);
  return member.response === 'DECLINED' ? t('purchase.onPaper.declined') : undefined;
}

/** One member: its answer so far, and the fields for a new or a corrected one. */
function Row(props: RowProps) {
  const { visit, purchase, member, place, typed, problem } = props;
  const { t, format } = visit;
  const { title, phase, item, currency } = purchase;
  const price = phase === 'COMMITTING' ? priceToSign(purchase, member.enterprise?.id) : undefined;
  const known = knownAnswer(props);
  const asked = phase === 'COMMITTING' && known === undefined ? member.demand?.quantity : undefined;
  const name = member.enterprise?.name ?? t('common.erasedName');
  const field = `each..${place}`;
  return (
    <li>
      {/* Each slip says what its member signs. */}
      <span class="print-only wide">
        {joinWithCommas(title, item.name, format.dayAndYear(format.now))}
        {price &&
          `. ${t('purchase.price.maximum')} ${format.price(price)} ${t('common.currencyPerUnit', { currency, unit: item.unit })}.`}
      </span>
      <b>{name}</b>
      <span class="line">
        <input type="hidden" name={`${field}.enterpriseId`} value={member.enterprise?.id} />
        {known && <span class="known">{known}</span>}
        {asked && (
          <label class="known">
            <input type="checkbox" name={`${field}.asAsked`} value="true" checked={typed?.isAsAsked} />{' '}
            {t('purchase.onPaper.asAsked', { quantity: format.quantity(asked) })}
          </label>
        )}
        <QuantityField
          name={`${field}.quantity`}
          label={
            <span>
              <span class="hide">{name}</span> {t('purchase.fields.quantity', { unit: item.unit })}
            </span>
          }
          unit={item.unit}
          value={typed?.quantity}
        />
        {price && (
          <span class="no-print">
            <MoneyField
              name={`${field}.maximumLandedUnitPrice`}
              label={t('purchase.fields.maximumPrice', {
                currencyPerUnit: t('common.currencyPerUnit', { currency, unit: item.unit }),
              })}
              currency={currency}
              value={typed?.price ?? format.typed(price.amount)}
            />
          </span>
        )}
        {problem && (
          <span class="alert wide" role="alert">
            {problem}
          </span>
        )}
      </span>
      <span class="print-only signature">{t('purchase.onPaper.signature')}</span>
    </li>
  );
}
