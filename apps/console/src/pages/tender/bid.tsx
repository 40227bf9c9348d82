import type { Refusal, Server, Invitation, Receipt } from '@jointly/console-contract';
import { Field, EvidenceField } from '../../forms';
import { PageHeader, renderPage, type PageContent } from '../../frame';
import { Formatter } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { OfferFields } from '../bulk-purchase/offer-fields';
import { Currencies } from '../exchange';
import { halvesIn } from './link';
import { Restored } from './restored';

/**
 * The page of a supplier without an account: what is wanted, and a form that shows no earlier bid. Two people each sent
 * the supplier a link with one half of a secret, and `half` is the one in this address.
 */
export async function bidPage(
  request: Request,
  asked: Visit,
  server: Server,
  [association = '', purchaseId = '', half = '']: readonly string[],
  form: FormData | undefined,
): Promise<Response> {
  const { halves, cookie } = halvesIn(asked.address, half, request.headers.get('cookie'));
  const link = { association, purchaseId, halves };
  const invitation = await server.invitation(link);
  // A supplier reads times in the association's time zone.
  const format = new Formatter(asked.format.language, invitation?.timeZone ?? 'UTC', server.now);
  // Without a form, the server withdraws the bid.
  const answer =
    invitation && form && (await server.bid(link, form.has('withdraw') ? undefined : form, format.reading));
  const [reasons, receipt] = Array.isArray(answer) ? [answer as readonly Refusal[]] : [undefined, answer as Receipt];
  const visit = { ...asked, format, refused: reasons && { form: form!, reasons } };
  const content = invitation ? invitationPage(visit, invitation, receipt) : otherHalfPage(visit);
  // The server's metrics count answers by status. So all have the same one, and nobody learns whether a bid was taken.
  const page = renderPage(visit, content);
  page.headers.append('set-cookie', cookie);
  return page;
}

/**
 * Asks for the other half of the secret, since one alone opens nothing. The hidden field `of` is the end of the
 * supplier's id, since several suppliers may share a phone.
 */
const otherHalfPage = ({ t, address }: Visit): PageContent => ({
  title: t('tender.bid.title'),
  body: (
    <>
      <PageHeader title={t('tender.bid.openSecondLink')} />
      <form class="line">
        <input type="hidden" name="of" value={address.searchParams.get('of') ?? ''} />
        <Field name="other" label={t('tender.bid.pasteSecondLink')} size={32} required />
        <button class="do">{t('signIn.submit')}</button>
      </form>
    </>
  ),
});

/**
 * What is wanted, until when, and the form for a bid as long as the server `takes` bids. Afterwards the page says what
 * became of them. `about` is the approximate quantity, and `tellsPrice` whether all suppliers are told the winning
 * price.
 */
function invitationPage(visit: Visit, invitation: Invitation, receipt: Receipt | undefined): PageContent {
  const { t, format } = visit;
  const { title, item, about, packSize, specification, delivery, closesAt, answers, takes, result, winningPrice } =
    invitation;
  const { unit } = item;
  const facts = [
    [
      ...[item.name, t('tender.bid.approximateQuantity', { quantity: format.quantity({ value: about, unit }) })],
      ...(packSize ? [t('tender.bid.packSize', { size: format.quantity({ value: packSize, unit }) })] : []),
    ].join(', '),
    ...[specification, delivery],
  ];
  return {
    title,
    body: (
      <>
        <PageHeader title={title}>
          <p class="small">{t('tender.bid.invitedBy', { association: invitation.association })}</p>
        </PageHeader>
        {invitation.restoredAt && !receipt && (
          <Restored
            at={invitation.restoredAt}
            says="tender.restored.supplier"
            then={takes && 'tender.restored.bidAgain'}
          />
        )}
        {receipt && (
          <section role="status">
            <h2>{receipt.code ? t('tender.bid.sealed') : t('tender.bid.withdrawn')}</h2>
            <p>
              {t('tender.bid.receivedAt', { time: `${format.day(receipt.at)}, ${format.time(receipt.at)}` })}
              {receipt.code && ` ${t('tender.bid.receiptCode', { code: receipt.code })}`}
            </p>
          </section>
        )}
        <section>
          {facts.map((fact) => fact && <p>{fact}</p>)}
          <p>
            <b>
              {takes
                ? t('tender.deadline', { time: `${format.day(closesAt)}, ${format.time(closesAt)}` })
                : t(`tender.results.${result}`)}
            </b>
          </p>
          {winningPrice && (
            <p>
              {t('tender.winningPrice', {
                price: `${format.price(winningPrice)} ${t('common.currencyPerUnit', { currency: winningPrice.currency, unit: item.unit })}`,
              })}
            </p>
          )}
          {takes && (
            <p class="small">
              {t('tender.bid.rules')}
              {invitation.tellsPrice && ` ${t('tender.bid.priceIsTold')}`}
            </p>
          )}
        </section>
        {answers.length > 0 && <Answers all={answers} />}
        {takes && <Bid invitation={invitation} />}
      </>
    ),
  };
}

export const Answers = ({ all }: { readonly all: Invitation['answers'] }) => (
  <section>
    <h2>{useVisit().t('tender.questions')}</h2>
    <ul class="rows">
      {all.map(({ question, answer }) => (
        <li class="item">
          <span>
            {question}
            <b class="wide"> {answer}</b>
          </span>
        </li>
      ))}
    </ul>
  </section>
);

function Bid({ invitation: { currency: buyersCurrency, currencies = [], item } }: { readonly invitation: Invitation }) {
  const { t, address } = useVisit();
  const chosenCurrency = address.searchParams.get('currency');
  const all = [buyersCurrency, ...currencies.map((one) => one.currency)];
  const currency = all.find((one) => one === chosenCurrency) ?? buyersCurrency;
  return (
    <>
      <section>
        <h2>{t('tender.bid.title')}</h2>
        {currencies.length > 0 && <Currencies all={all} named={currency} />}
        <form method="post" encType="multipart/form-data" class="line">
          <OfferFields currency={currency} unit={item.unit} />
          <EvidenceField label={t('tender.bid.paper')} />
          <button class="do">{t('tender.bid.submit')}</button>
          <p class="small wide">{t('tender.bid.replaceHelp')}</p>
        </form>
      </section>
      <form method="post" encType="multipart/form-data">
        <button class="link" name="withdraw" value="true">
          {t('tender.bid.withdraw')}
        </button>
      </form>
    </>
  );
}
