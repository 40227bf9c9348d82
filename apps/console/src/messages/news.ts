// Writes the paragraphs of a message that tell a member what has happened. The field `became` of a piece of news says
// what happened, such as `ARRIVED` or `INVOICE`, and selects its texts.
// Each piece is also written with short names, as `brief`. A text message uses that if it has no room for `sentences`.
import type { MessageContent, News } from '@jointly/console-contract';
import { isIdOf } from '@jointly/kernel';
import { shorten } from '@jointly/messages';
import { findPathOfAction, getIdPrefix } from '../parts/joint-actions/folders';
import { padToCurrencyDigits } from '../parts/money/amounts';
import type { MemberVisit } from '../visit';
import { withFullStop, type Paragraph } from './letter';
import { showNews } from './lock-screen';
import { describePhoneOrder } from '../parts/phone-orders/words';

/**
 * Returns the path of the page that a piece of news links to. News with an invoice number links to the invoice. Other
 * news links to its joint action or meeting, or else to the member's account.
 */
function getPagePath({ subjectId: id, number: invoiceNumber, became }: News): string[] {
  if (became === 'USE_ENTERED') return ['equipment', id, 'uses'];
  if (became === 'RECORDS_ENTERED') return ['recorded'];
  if (invoiceNumber) return ['invoices', id];
  return findPathOfAction(id) ?? ['money'];
}

/**
 * Returns the paragraphs of the news, followed by those of the tasks. The news of an invoice and the task to pay that
 * invoice are joined into one paragraph.
 */
export function newsAndTasks(visit: MemberVisit, input: MessageContent, tasks: readonly Paragraph[]): Paragraph[] {
  const unjoinedTasks = new Set(tasks);
  const newsParagraphs = input.news.map((news): Paragraph => {
    const paragraph = writeNews(visit, news);
    const shortNews = withShortNames(news);
    const shortParagraph = writeNews(visit, shortNews);
    const briefHeadline = withFullStop(shortParagraph.headline);
    const isItsBill = ({ bill, enterpriseId }: Paragraph): boolean =>
      news.became === 'INVOICE' && bill?.title === news.title && enterpriseId === news.enterpriseId;
    const billTasks = [...unjoinedTasks].filter(isItsBill);
    // If several bills have the invoice's title, it is unclear which one belongs to it, and none is joined.
    const task = billTasks.length === 1 ? billTasks[0] : undefined;
    if (task?.bill) {
      unjoinedTasks.delete(task);
      const { afterInvoice } = task.bill;
      const sentences = [...paragraph.sentences, ...afterInvoice];
      return { ...task, headline: paragraph.headline, sentences, brief: [briefHeadline, ...afterInvoice] };
    }
    const { sentences = [], details = [] } = writeParticulars(visit, news, input.withAmounts);
    const { sentences: figures = [] } = writeParticulars(visit, shortNews, input.withAmounts);
    const omittedGoods = (news.goods?.length ?? 0) - mostGoodsInBrief;
    const furtherGoods =
      input.withAmounts && omittedGoods > 0 && visit.t('message.moreArticles', { count: omittedGoods });
    return {
      ...paragraph,
      sentences: [...paragraph.sentences, ...sentences],
      details,
      brief: hasFigures(news) ? [...shortParagraph.sentences, ...figures, furtherGoods] : [briefHeadline],
      hasFigures: hasFigures(news),
      isBinding: news.became === 'PHONE_ORDER',
      onLockScreen: showNews(visit, news, sentences),
    };
  });
  return [...newsParagraphs, ...unjoinedTasks];
}

/** These have a time to keep, or a deadline in their words, although they have no `dueAt`. */
const newsWithTime: readonly News['became'][] = ['MEETING_MOVED', 'COLLECTION_CHANGED', 'TARGET_CORRECTED'];

/** Whether the news has an amount or a time, which even the brief form states. A fair that GOES_AHEAD has its day. */
const hasFigures = ({ became, amount, dueAt, repriced, recordedParts, goods, at }: News): boolean =>
  [amount, dueAt, repriced, recordedParts, goods].some(Boolean) ||
  newsWithTime.includes(became) ||
  (became === 'GOES_AHEAD' && Boolean(at));

const withShortName = <Named extends { readonly name: string }>(named: Named): Named => ({
  ...named,
  name: shorten(named.name),
});

const longestPlaceOrReason = 60;
/** A text message that has no room for a whole order states this many of its lines, and counts the others. */
const mostGoodsInBrief = 3;

function withShortNames({ title, place, wording, repriced = [], goods = [], recordedParts = [], ...news }: News): News {
  return {
    ...news,
    title: shorten(title),
    place: shorten(place ?? '', longestPlaceOrReason),
    wording: shorten(wording ?? '', longestPlaceOrReason),
    goods: goods.slice(0, mostGoodsInBrief).map(withShortName),
    recordedParts: recordedParts.map((part) => ({ ...part, title: shorten(part.title) })),
    repriced: repriced.map((line) => ({
      ...line,
      before: withShortName(line.before),
      after: withShortName(line.after),
    })),
  };
}

function writeNews({ t, format, linkAs }: MemberVisit, news: News) {
  const { subjectId, enterpriseId, title, at, dueAt, number = '', count = 1 } = news;
  const isPurchaseOrRound = isIdOf(subjectId, 'bulkPurchase', 'orderRound');
  const became = news.became === 'GOES_AHEAD' && isPurchaseOrRound ? 'ORDERED' : news.became;
  // The id of a credit says whether it is a dividend or a refund.
  const kind = getIdPrefix(subjectId);
  const values = {
    kind,
    title,
    number,
    count,
    names: news.names?.length ? format.list(news.names) : 'none',
    day: at ? format.day(at) : '',
    lastDay: dueAt ? format.lastDay(dueAt) : '',
  };
  return {
    headline: t(`message.news.${became}.subject`, values),
    sentences: [t(`message.news.${became}.text`, values)],
    href: linkAs(enterpriseId, ...getPagePath(news)),
    enterpriseId,
  };
}

/** Says for each article what the member ordered, and what it gets or took. */
const describeQuantities = ({ t, format }: MemberVisit, { cuts = [] }: News, key: 'message.cut' | 'message.took') =>
  cuts.map(({ name, ordered, gets }) =>
    t(key, { name, ordered: format.quantity(ordered), gets: format.quantity(gets) }),
  );

/** Says for each line of a basket how newer prices have changed it. */
const describePriceChanges = ({ t, format }: MemberVisit, { repriced }: News): string[] =>
  (repriced ?? []).map(({ outcome, before, after }) =>
    t(`message.repriced.${outcome}`, {
      name: before.name,
      newName: after.name,
      before: `${format.exact(padToCurrencyDigits(before.price))} ${before.price.currency}`,
      after: `${format.exact(padToCurrencyDigits(after.price))} ${after.price.currency}`,
      isSamePrice: String(Number(after.price.amount) === Number(before.price.amount)),
    }),
  );

/** An empty basket has no quantities that a text message would have to keep. */
function describeWaitingBasket(visit: MemberVisit, { goods = [], amount }: News): Partial<Paragraph> {
  const cost = amount && visit.t('message.payAtMost', { amount: visit.format.money(amount) });
  const order = withFullStop(describePhoneOrder(visit, { lines: goods }));
  return goods.length > 0 ? { sentences: [cost, order] } : { sentences: [cost], details: [order] };
}

const mostRecordsInTextMessage = 5;

/** States the member's own figures. Those of further records are details, which a text message leaves out. */
function describeRecordedParts({ t, format }: MemberVisit, news: News, withAmounts: boolean): Partial<Paragraph> {
  const { became, recordedParts = [], count = 1, dueAt } = news;
  const lines = (withAmounts ? recordedParts : []).map(({ title, kind, at, quantity, amount: money }) => {
    const amount = format.money(money);
    const figures = quantity ? t('message.amountFor', { amount, quantity: format.quantity(quantity).trim() }) : amount;
    return count > 1 ? `${title}, ${format.day(at)}: ${figures}.` : t('message.recordedPart', { kind, figures });
  });
  const deadline = became !== 'RECORD_UPHELD' && dueAt && t('message.objectBy', { day: format.deadline(dueAt) });
  if (count === 1) return { sentences: [...lines, deadline] };
  const rest = withAmounts && count > lines.length && t('message.more', { count: count - lines.length });
  return {
    sentences: [deadline, ...lines.slice(0, mostRecordsInTextMessage)],
    details: [...lines.slice(mostRecordsInTextMessage), rest],
  };
}

/** News about a run or a use of equipment has its start in `at`, and its end in `dueAt`. */
const writeStartAndEnd = ({ format }: MemberVisit, { at, dueAt }: News) => ({
  start: at ? format.dayAndTime(at) : '',
  end: dueAt ? format.dayAndTime(dueAt) : '',
});

/**
 * Writes what follows the first sentence of a piece of news. `withAmounts` also allows quantities and prices. A text
 * message that is too long drops the `details` first. Entries that are false or undefined are left out later.
 */
function writeParticulars(visit: MemberVisit, news: News, withAmounts: boolean): Partial<Paragraph> {
  const { t, format } = visit;
  const { became, amount, place, dueAt, goods = [] } = news;
  const amountSentence = withAmounts && amount && t('message.amount', { amount: format.money(amount) });
  const describeLines = (key: 'message.cut' | 'message.took') =>
    withAmounts ? describeQuantities(visit, news, key) : [];
  switch (became) {
    case 'ARRIVED':
      return {
        sentences: [place ? withFullStop(t('message.collectAt', { place })) : t('message.collectUnknown')],
        details: describeLines('message.cut'),
      };
    case 'GOES_AHEAD':
      return { sentences: [place && news.at && t('fair.heldAt', { place, day: format.day(news.at) })] };
    case 'RUN_MOVED':
      return { sentences: [withFullStop(t('message.runMoved', writeStartAndEnd(visit, news)))] };
    case 'USE_ENTERED':
      return { details: [withFullStop(t('message.useEntered', writeStartAndEnd(visit, news)))] };
    case 'TOOK': {
      const [first, ...others] = describeLines('message.took');
      return { sentences: [first], details: [...others, t('message.disputeTaken')] };
    }
    // The member gets less than it ordered.
    case 'CUT': {
      const lines = describeLines('message.cut');
      const others = lines.length > 1 && t('message.otherCuts', { count: lines.length - 1 });
      return { sentences: [lines[0], others], details: [t('message.payForLess')] };
    }
    case 'PHONE_ORDER':
      return withAmounts ? describeWaitingBasket(visit, news) : {};
    case 'PHONE_ANSWER':
    case 'PHONE_ORDER_CONFIRMED': {
      const row = describePhoneOrder(visit, { lines: goods, amount, start: news.at, end: dueAt });
      return { sentences: [(withAmounts || news.at) && withFullStop(row)] };
    }
    case 'RECORD_ENTERED':
    case 'RECORDS_ENTERED':
    case 'RECORD_CORRECTED':
    case 'RECORD_UPHELD':
    case 'SPLIT_ENTERED':
    case 'SPLIT_CORRECTED':
      return describeRecordedParts(visit, news, withAmounts);
    case 'SPLIT_OBJECTED':
      return { sentences: [news.wording && withFullStop(t('message.objection', { reason: news.wording }))] };
    case 'PLACE_CHANGED':
      return { sentences: [place && withFullStop(t('message.collectAt', { place }))] };
    case 'PLACE_REMOVED':
      return { sentences: [place && t('message.placeRemoved', { place })] };
    case 'PRICES_CHANGED': {
      const [first, ...others] = withAmounts ? describePriceChanges(visit, news) : [];
      return { sentences: [first], details: others };
    }
    case 'COLLECTION_CHANGED': {
      const day = news.at && t('message.goodsExpected', { time: format.dayAndTime(news.at) });
      return { sentences: [day && withFullStop(day), place && withFullStop(t('message.collectAt', { place }))] };
    }
    case 'QUALITY_EDITED':
    case 'QUESTION_EDITED':
    case 'SALES_RULE_EDITED':
      return { details: news.wording ? [t('message.newWording', { wording: news.wording })] : [] };
    case 'NOTICE_DISMISSED':
      return {
        sentences: [
          amountSentence,
          news.wording && withFullStop(t('message.dismissalReason', { reason: news.wording })),
        ],
      };
    case 'MEETING_MOVED':
      return { sentences: [news.at && withFullStop(t('message.meetingBegins', { time: format.dayAndTime(news.at) }))] };
    case 'INVOICE':
      return {
        sentences: [
          amountSentence,
          dueAt ? t('message.invoiceDue', { day: format.lastDay(dueAt) }) : t('message.invoicePaid'),
        ],
      };
    default:
      return { sentences: [amountSentence] };
  }
}
