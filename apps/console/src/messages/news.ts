// Says what has happened to a member.
import type { MessageInput, News } from '@jointly/console-contract';
import { priced } from '../parts/money/amounts';
import type { MemberVisit } from '../visit';
import { withFullStop, type Paragraph } from './letter';

/** The first part of a page's address, by the beginning of the id that it shows. */
const pages: Readonly<Record<string, string>> = {
  purchase: 'purchases',
  round: 'rounds',
  sale: 'sales',
  asset: 'equipment',
  campaign: 'campaigns',
  consortium: 'consortia',
  meeting: 'meetings',
  mark: 'marks',
};

/**
 * The page of a piece of news: the invoice if it has a number, its joint action, or else the member's account.
 */
function getPagePath({ subjectId: id, number, became }: News): string[] {
  if (became === 'USE_ENTERED') return ['equipment', id, 'uses'];
  if (number) return ['invoices', id];
  const page = pages[id.split('_')[0]!];
  return page ? [page, id] : ['money'];
}

/** The news, and then the tasks. An invoice and its bill make one paragraph. */
export function newsAndTasks(visit: MemberVisit, input: MessageInput, tasks: readonly Paragraph[]): Paragraph[] {
  const otherTasks = new Set(tasks);
  const newsParagraphs = input.news.map((news): Paragraph => {
    const paragraph = newsInWords(visit, news);
    const isItsBill = ({ bill, enterpriseId }: Paragraph): boolean =>
      news.became === 'INVOICE' && bill?.title === news.title && enterpriseId === news.enterpriseId;
    const [task, ...others] = [...otherTasks].filter(isItsBill);
    // If several bills have the invoice's title, it is unclear which one belongs to it, and none is joined.
    if (task && others.length === 0) {
      otherTasks.delete(task);
      return { ...task, headline: paragraph.headline, sentences: [...paragraph.sentences, ...task.bill!.afterInvoice] };
    }
    const { sentences = [], details = [] } = moreAbout(visit, news, input.withAmounts);
    return { ...paragraph, sentences: [...paragraph.sentences, ...sentences], details };
  });
  return [...newsParagraphs, ...otherTasks];
}

function newsInWords({ t, format, linkAs }: MemberVisit, news: News): Paragraph {
  const { subjectId, enterpriseId, title, at, dueAt, number = '' } = news;
  const became = news.became === 'GOES_AHEAD' && /^(purchase|round)_/.test(subjectId) ? 'ORDERED' : news.became;
  // The id of a credit says whether it is a dividend or a refund.
  const kind = subjectId.split('_')[0]!;
  const values = { kind, title, number, day: at ? format.day(at) : '', lastDay: dueAt ? format.lastDay(dueAt) : '' };
  return {
    headline: t(`message.news.${became}.subject`, values),
    sentences: [t(`message.news.${became}.text`, values)],
    href: linkAs(enterpriseId, ...getPagePath(news)),
    enterpriseId,
  };
}

function moreAbout({ t, format }: MemberVisit, news: News, withAmounts: boolean): Partial<Paragraph> {
  const { became, amount, place, dueAt, cuts = [] } = news;
  const sum = withAmounts && amount && t('message.amount', { amount: format.money(amount) });
  const describeLines = (key: 'message.cut' | 'message.took'): string[] =>
    (withAmounts ? cuts : []).map(({ name, ordered, gets }) =>
      t(key, { name, ordered: format.quantity(ordered), gets: format.quantity(gets) }),
    );
  switch (became) {
    case 'ARRIVED':
      return {
        sentences: [place ? withFullStop(t('message.collectAt', { place })) : t('message.collectUnknown')],
        details: describeLines('message.cut'),
      };
    case 'RUN_MOVED': {
      const [start = '', end = ''] = [news.at, dueAt].map((at) => (at ? format.dayAndTime(at) : ''));
      return { sentences: [withFullStop(t('message.runMoved', { start, end }))] };
    }
    case 'USE_ENTERED': {
      const [start = '', end = ''] = [news.at, dueAt].map((at) => (at ? format.dayAndTime(at) : ''));
      return { details: [withFullStop(t('message.useEntered', { start, end }))] };
    }
    case 'TOOK': {
      const [first, ...others] = describeLines('message.took');
      return { sentences: [first], details: [...others, t('message.disputeTaken')] };
    }
    case 'CUT': {
      const lines = describeLines('message.cut');
      const others = lines.length > 1 && t('message.otherCuts', { count: lines.length - 1 });
      return { sentences: [lines[0], others], details: [t('message.payForLess')] };
    }
    case 'PHONE_ORDER': {
      const goods = (news.goods ?? []).map(({ name, quantity }) => `${name}: ${format.quantity(quantity)}`);
      const most = amount && t('message.payAtMost', { amount: format.money(amount) });
      return withAmounts
        ? { sentences: [most], details: [withFullStop(goods.join('; ') || t('round.answer.EMPTY'))] }
        : {};
    }
    case 'PLACE_CHANGED':
      return { sentences: [place && withFullStop(t('message.collectAt', { place }))] };
    case 'PLACE_REMOVED':
      return { sentences: [place && t('message.placeRemoved', { place })] };
    case 'PRICES_CHANGED': {
      const [first, ...others] = (withAmounts ? (news.repriced ?? []) : []).map(({ outcome, before, after }) =>
        t(`message.repriced.${outcome}`, {
          name: before.name,
          newName: after.name,
          before: `${format.exact(priced(before.price))} ${before.price.currency}`,
          after: `${format.exact(priced(after.price))} ${after.price.currency}`,
          isSamePrice: String(Number(after.price.amount) === Number(before.price.amount)),
        }),
      );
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
      return { sentences: [sum, news.wording && withFullStop(t('message.dismissalReason', { reason: news.wording }))] };
    case 'MEETING_MOVED':
      return { sentences: [news.at && withFullStop(t('message.meetingBegins', { time: format.dayAndTime(news.at) }))] };
    case 'INVOICE':
      return {
        sentences: [sum, dueAt ? t('message.invoiceDue', { day: format.lastDay(dueAt) }) : t('message.invoicePaid')],
      };
    default:
      return { sentences: [sum] };
  }
}
