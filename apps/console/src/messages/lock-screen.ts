// Decides what a push notification may say, since strangers can read a phone's lock screen. By default, it has only the
// headline of the paragraph that a mail would have. The functions here replace a headline that is too private, or add
// harmless details, such as a price or a place. They return undefined if the default is right.
import type { News } from '@jointly/console-contract';
import { dealInWords, describeUnpriced, findDeal } from '../parts/deals/deal';
import { nameSubject } from '../parts/tasks/describe-task';
import type { Waiting } from '../parts/tasks/to-do.query';
import type { MemberVisit } from '../visit';
import { withFullStop, type Paragraph } from './letter';

type Shown = Paragraph['onLockScreen'];

/** Strangers must learn neither that a bill is still unpaid, nor what an officer wrote as its purpose. */
export function showBill({ t }: MemberVisit, actionTitle: string | undefined, isNew: boolean, day: string): Shown {
  if (!isNew) return { title: t('push.checkAccount') };
  const title = actionTitle ? t('push.bill', { title: actionTitle }) : t('push.newBill');
  return { title, sentences: [day && withFullStop(t('message.task.due', { day }))] };
}

/** For a task that asks the member to answer or to order. If it offers goods at a price, that offer is shown. */
export function showRequest(visit: MemberVisit, waitingTask: Waiting, text: string | undefined): Shown {
  const title = nameSubject(waitingTask) ?? '';
  // That a check found problems concerns nobody but the member.
  if (waitingTask.command === 'answerMarkNotice') return { title: visit.t('push.news', { title }) };
  const deal = findDeal(visit, waitingTask);
  if (!deal) return { sentences: [text, describeUnpriced(visit, waitingTask)] };
  return { title: visit.t('push.deal', { title }), sentences: [dealInWords(visit, deal), deal.deadline] };
}

/** The headlines of these tell of a debt or a fault of the member. */
const privateNews: readonly News['became'][] = [
  'BOOKING_MISSED',
  'CREDIT_WRITTEN_OFF',
  'MARK_REVOKED',
  'MARK_SUSPENDED',
  'NOTICE_DISMISSED',
  'REPAYMENT_ASKED',
  'REPAYMENT_UNDONE',
];

/** The particulars of these are only a time or a place. */
const newsOfTimeOrPlace: readonly News['became'][] = [
  'ARRIVED',
  'COLLECTION_CHANGED',
  'MEETING_MOVED',
  'PLACE_CHANGED',
  'RUN_MOVED',
];

export function showNews({ t }: MemberVisit, { became, title }: News, particulars: Paragraph['sentences']): Shown {
  if (privateNews.includes(became)) return { title: title ? t('push.news', { title }) : t('push.checkAccount') };
  if (newsOfTimeOrPlace.includes(became)) return { sentences: particulars };
  // The headline says only that it was corrected. That of a new split adds what to do: "Check your share".
  if (became === 'SPLIT_CORRECTED') return { sentences: [t('message.news.SPLIT_ENTERED.subject', { title })] };
  // An officer entered this order after a phone call. The usual headline asks to check it within a day, since it then
  // becomes binding. That is true only after a mail or a text message, so a notification asks to confirm it instead.
  return became === 'PHONE_ORDER' ? { title: t('message.news.PHONE_ANSWER.subject', { title }) } : undefined;
}
