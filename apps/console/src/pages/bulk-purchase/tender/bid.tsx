import type { Refusal, Server, Invitation, Receipt } from '@jointly/console-contract';
import {
  Button,
  Card,
  Facts,
  Field,
  Hidden,
  Input,
  MutationContext,
  Notice,
  PageHeader,
  Task,
  TaskCard,
} from '../../../components';
import { readCurrencyChange } from '../../../components/currency-change';
import { renderPage, type PageContent } from '../../../frame';
import { useVisit, VisitContext, type Visit } from '../../../visit';
import { OfferFields } from '../offer-fields';
import { Currencies } from '../../../parts/money/exchange';
import { readHalves } from './link';
import { readerFor } from '../../../forms/reader';
import { withHeader } from '../../../parts/page-content';
import { withCookie } from '../../../cookies/cookies';

/**
 * The page on which a supplier without an account sends a sealed bid. The page never shows an earlier bid. Two people
 * each sent the supplier a link with one half of a secret, and the page needs both halves. `half` comes from this
 * address, and a cookie keeps the half of the link that was opened first.
 */
export async function bidPage(
  request: Request,
  anonymousVisit: Visit,
  server: Server,
  [association = '', purchaseId = '', half = '']: readonly string[],
  form: FormData | undefined,
): Promise<Response> {
  const { halves, cookie } = readHalves(anonymousVisit.address, half, request.headers.get('cookie'));
  const link = { association, purchaseId, halves };
  const invitation = await server.invitation(link);
  // A supplier reads times in the association's time zone.
  const format = anonymousVisit.format.inZone(invitation?.timeZone ?? 'UTC');
  let receipt: Receipt | undefined;
  let refused: Visit['refused'];
  if (invitation && form && !readCurrencyChange(form)) {
    // Without a form, the server withdraws the bid.
    const bid = form.has('withdraw') ? undefined : form;
    const answer = await server.bid(link, bid, readerFor(format));
    if (isRefused(answer)) refused = { form, reasons: answer };
    else receipt = answer;
  }
  const visit = { ...anonymousVisit, format, form, refused };
  const content = invitation ? invitationPage(visit, invitation, receipt) : otherHalfPage(visit);
  // The server's metrics count responses by their HTTP status. Every response here has the same status, so that the
  // metrics don't reveal whether a bid was taken.
  const page = renderPage(visit, content);
  return withCookie(page, cookie);
}

const isRefused = (answer: Receipt | readonly Refusal[]): answer is readonly Refusal[] => Array.isArray(answer);

/**
 * Asks for the second link, because one half of the secret opens nothing. The hidden field `of` has the last characters
 * of the supplier's id. It keeps apart the links of several suppliers that share a phone.
 */
const otherHalfPage = ({ t, address }: Visit): PageContent => ({
  title: t('tender.bid.title'),
  body: (
    <>
      <PageHeader title={t('tender.bid.openSecondLink')} note={t('tender.bid.twoLinks')} />
      <Card>
        <form class="form">
          <Hidden values={{ of: address.searchParams.get('of') ?? '' }} />
          <Field name="other" label={t('tender.bid.pasteSecondLink')} required />
          <Button look="primary">{t('tender.bid.continue')}</Button>
        </form>
      </Card>
    </>
  ),
});

/** Shows the goods that are wanted. While bids are accepted, the page has the form for a bid, and later the result. */
function invitationPage({ t, format }: Visit, invitation: Invitation, receipt: Receipt | undefined): PageContent {
  const { title, item, association, restoredAt, answers, takes: acceptsBids, result, winningPrice } = invitation;
  const outcome = invitation.isAssociationClosed ? t('leaving.headline') : t(`tender.results.${result}`);
  return withHeader(
    { title, note: t('tender.bid.invitedBy', { association }) },
    <>
      {/* Bids may have been lost if the data was restored from a backup. */}
      {restoredAt && !receipt && (
        <Notice tone="bad" role="status">
          {t('tender.restored.supplier', { time: format.dayAndTime(restoredAt) })}{' '}
          {acceptsBids && t('tender.restored.bidAgain')}
        </Notice>
      )}
      {receipt && (
        <Notice tone="good" role="status" title={t(receipt.code ? 'tender.bid.sealed' : 'tender.bid.withdrawn')}>
          {t('tender.bid.receivedAt', { time: format.dayAndTime(receipt.at) })}
          {receipt.code && ` ${t('tender.bid.receiptCode', { code: receipt.code })}`}
        </Notice>
      )}
      {!acceptsBids && (
        <Notice tone={result === 'WON' ? 'good' : undefined} title={outcome}>
          {winningPrice && t('tender.winningPrice', { price: format.perUnit(winningPrice, item.unit) })}
        </Notice>
      )}
      <Wanted {...invitation} />
      {answers.length > 0 && <Answers answers={answers} />}
      {acceptsBids && <Bid {...invitation} />}
    </>,
  );
}

/**
 * Describes the goods. `about` is the approximate quantity. `takes` says whether bids are still accepted. `tellsPrice`
 * says whether all suppliers will be told the winning price.
 */
function Wanted({ item, about, packSize, specification, delivery, closesAt, takes, tellsPrice }: Invitation) {
  const { t, format } = useVisit();
  const inUnits = (value: string): string => format.quantity({ value, unit: item.unit });
  return (
    <Card title={item.name} note={takes && t('tender.deadline', { time: format.dayAndTime(closesAt) })}>
      <Facts
        of={[
          [t('common.quantity'), t('tender.bid.approximateQuantity', { quantity: inUnits(about) })],
          [t('purchase.open.packSize'), packSize && inUnits(packSize)],
          [t('tender.invite.specification'), specification],
          [t('purchase.stages.delivery'), delivery],
        ]}
      />
      {takes && (
        <small>
          {t('tender.bid.rules')} {tellsPrice && t('tender.bid.priceIsTold')}
        </small>
      )}
    </Card>
  );
}

/** Suppliers' questions, with the answers to them. */
export const Answers = ({ answers }: { readonly answers: Invitation['answers'] }) => (
  <TaskCard title={useVisit().t('tender.questions')}>
    {answers.map(({ question, answer }) => (
      <Task title={question} note={answer} />
    ))}
  </TaskCard>
);

function Bid({ currency: buyersCurrency, currencies = [], item }: Invitation) {
  const visit = useVisit();
  const { t, address } = visit;
  const refused = visit.refused ?? readCurrencyChange(visit.form);
  const chosenCurrency = address.searchParams.get('currency');
  const allowedCurrencies = [buyersCurrency, ...currencies.map((foreign) => foreign.currency)];
  const currency = allowedCurrencies.find((code) => code === chosenCurrency) ?? buyersCurrency;
  const withdrawalForm = (
    <form method="post" encType="multipart/form-data">
      <button class="danger" name="withdraw" value="true">
        {t('tender.bid.withdraw')}
      </button>
    </form>
  );
  return (
    <Card title={t('tender.bid.title')} note={t('tender.bid.replaceHelp')} footer={withdrawalForm}>
      <form method="post" encType="multipart/form-data" class="form">
        {currencies.length > 0 && <Currencies all={allowedCurrencies} named={currency} />}
        {/* The inputs are those of an officer's form for an offer, so they are declared by that mutation. */}
        <MutationContext.Provider value="recordOffer">
          <VisitContext.Provider value={{ ...visit, refused }}>
            <OfferFields currency={currency} unit={item.unit} />
            <Input name="evidence" label={t('tender.bid.paper')} required={false} />
          </VisitContext.Provider>
        </MutationContext.Provider>
        <Button look="primary">{t('tender.bid.submit')}</Button>
      </form>
    </Card>
  );
}
