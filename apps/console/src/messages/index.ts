// Writes the messages that people get: news and tasks, codes to sign in, and reminders for bidders. Each message is a
// `Letter`, which has the same content as a mail (`subject` and `text`) and as a text message (`short`).
import { mapValues } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { oneLine } from '@jointly/kernel';
import { translatorFor, type Key, type Translate, type Values } from '@jointly/languages';
import type { Asker, MessageContent, MessageInput, BidReminderParts, CodeParts } from '@jointly/console-contract';
import { shorten, textMessage, type Letter } from '@jointly/messages';
import { graphql } from '../api/graphql';
import { loadMember } from '../member';
import { describeClosing } from '../parts/closing';
import { addedDeviceFields, describeAddedDevice } from '../parts/tasks/added-devices';
import { lostPhoneFields, lostPhoneToDos } from '../parts/tasks/lost-phones';
import { printedLinkFields, printedLinkInWords } from '../parts/tasks/printed-links';
import { toDoFields } from '../parts/tasks/to-do.query';
import { Formatter } from '../texts/formatter';
import type { MemberVisit } from '../visit';
import { hasWarning, withFullStop, writeLetter, type Paragraph } from './letter';
import { newsAndTasks } from './news';
import { withPayments } from './payments';
import { tasksInWords } from './tasks';

const document = graphql(
  `
    query Waiting($hasWarning: Boolean!) {
      lostPhones @include(if: $hasWarning) {
        ...LostPhoneFields
      }
      printedSignInLinks @include(if: $hasWarning) {
        ...PrintedLinkFields
      }
      addedDevices @include(if: $hasWarning) {
        ...AddedDeviceFields
      }
      me {
        toDo {
          ...ToDoFields
        }
      }
    }
  `,
  [addedDeviceFields, lostPhoneFields, printedLinkFields, toDoFields],
);

/** `loadMember` needs a function that reads imported lists. A message never calls it. */
const refuseList = () => Promise.reject(new TypeError('A message reads no lists.'));

/** The texts that replace those with an amount, for a message that must state no amounts. */
const withoutAmounts: Partial<Record<Key, Key>> = {
  'task.paySupplier': 'message.paySupplierTask',
  'task.payCost': 'message.payCostTask',
};

/** Returns a translator that uses the texts without amounts, and has all other methods of `t`. */
function avoidAmounts(t: Translate): Translate {
  const translate = (key: Key, values?: Values) => t(withoutAmounts[key] ?? key, values);
  return Object.assign(translate, t);
}

/** Words one person's warnings, news and tasks. `server` queries the API with that person's rights. */
export async function loadParagraphs(server: Asker, input: MessageContent) {
  const t = translatorFor(input.language);
  const visit = {
    // The paragraphs link to paths, so no particular address is needed.
    address: new URL('http://localhost'),
    t: input.withAmounts ? t : avoidAmounts(t),
    format: new Formatter(t, 'UTC', server.now),
  };
  const member = await loadMember({ ...server, readList: refuseList }, visit, input.association);
  const data = await member.query(document, { hasWarning: hasWarning(input) });
  const tasks = tasksInWords(member, data.me?.toDo ?? [], input);
  const closings = input.isAboutClosing ? writeClosing(member) : [];
  const paragraphs = [...writeWarnings(member, data, input), ...closings, ...newsAndTasks(member, input, tasks)];
  return { member, paragraphs };
}

/** Returns undefined if there is nothing to tell the person any more. */
export async function messageOf(server: Asker, input: MessageInput): Promise<Letter | undefined> {
  const { member, paragraphs } = await loadParagraphs(server, input);
  return paragraphs.length > 0 ? writeLetter(member, await withPayments(member, paragraphs, input), input) : undefined;
}

/** Writes the warnings that somebody else may be able to sign in as the person, or as another officer. */
function writeWarnings(member: MemberVisit, data: ResultOf<typeof document>, input: MessageContent): Paragraph[] {
  const { t } = member;
  const { lostPhones, printedSignInLinks, addedDevices } = data;
  const lostPhoneReports = (lostPhones ?? []).filter(({ status }) => status === 'CONFIRMED' && input.isAboutLostPhone);
  const lostPhoneWarnings = lostPhoneToDos(member, lostPhoneReports).map(({ title, href }) => ({
    headline: t('message.lostPhone'),
    sentences: [title],
    brief: [title],
    hasFigures: true,
    isBinding: true,
    href,
  }));
  // A printed link is a link to sign in that was made on the server's command line.
  const printedLinkWarnings = (printedSignInLinks ?? [])
    .filter(({ id }) => input.printedLinkIds.includes(id))
    .map((link) => ({
      headline: t('printedLink.headline'),
      sentences: [printedLinkInWords(member, link)],
      brief: [withFullStop(t('printedLink.headline'))],
      hasFigures: false,
      details: [t('printedLink.ifUnexpected')],
      href: member.linkTo('people', 'lost-phone'),
    }));
  const deviceWarnings = (addedDevices ?? [])
    .filter(({ id }) => input.addedDeviceIds?.includes(id))
    .map((device) => describeAddedDevice(member, device))
    .map(({ told, advice, href }) => ({
      headline: t('addedDevice.headline'),
      sentences: [told],
      brief: [told],
      hasFigures: false,
      details: [advice],
      href,
    }));
  return [...lostPhoneWarnings, ...printedLinkWarnings, ...deviceWarnings];
}

function writeClosing(visit: MemberVisit): Paragraph[] {
  const sentences = describeClosing(visit);
  if (sentences.length === 0) return [];
  return [
    { headline: visit.t('leaving.headline'), sentences, brief: sentences, hasFigures: true, href: visit.linkTo() },
  ];
}

/** Puts each part on one line. Otherwise a name with a line break could pass for a line that the association wrote. */
const withoutLineBreaks = <Parts extends Readonly<Record<string, string>>>(parts: Parts): Parts =>
  mapValues(parts, oneLine) as Parts;

/** Writes the message with a code to sign in. `textMessage` takes the first of the wordings that is short enough. */
export function codeMessage(requestedLanguage: string, rawParts: CodeParts): Letter {
  const parts = withoutLineBreaks(rawParts);
  const { person, association, code, link } = parts;
  const t = translatorFor(requestedLanguage);
  const hello = t('message.hello', { person });
  const codeText = t('message.code.text', { association, code });
  // The browser that asked for the code remembers the next page, so a text message can leave it out.
  const shortLink = link.replace(/\?.*/s, '');
  return {
    type: 'sign_in.code',
    language: t.language,
    subject: t('message.signInSubject', { association }),
    text: [t('message.greeting', { person }), `${codeText}\n${link}`, t('message.code.help'), association].join('\n\n'),
    short: textMessage(
      [`${hello} ${codeText} ${t('message.code.secret')}`, `${hello} ${codeText}`, `${code} ${shorten(person)}`],
      `\n${shortLink}`,
    ),
    parts,
  };
}

const bidTexts = {
  reminder: { subject: 'message.bid.reminder', text: 'tender.reminderMessage' },
  moved: { subject: 'message.bid.moved', text: 'tender.move.message' },
  restored: { subject: 'message.bid.again', text: 'tender.restored.message' },
} as const;

function findReminderCause({ restoredAt, movedAt }: BidReminderParts): keyof typeof bidTexts {
  if (restoredAt) return 'restored';
  return movedAt ? 'moved' : 'reminder';
}

/**
 * Tells a supplier the deadline for bids, or asks it to bid again after a backup was restored. The message has no link
 * to the page for bids. Two people each sent the supplier one half of that link, and no message may have both halves.
 */
export function bidReminder(requestedLanguage: string, rawParts: BidReminderParts): Letter {
  const parts = withoutLineBreaks(rawParts);
  const t = translatorFor(requestedLanguage);
  const { association, title, closesAt, timeZone } = parts;
  const format = new Formatter(t, timeZone, closesAt);
  const time = format.dayAndTime(closesAt);
  const cause = findReminderCause(parts);
  const subject = t(bidTexts[cause].subject, { association, title, time });
  const text = t(bidTexts[cause].text, { association, title, time });
  const brief = t(bidTexts[cause].subject, { association: shorten(association), title: shorten(title), time });
  return {
    type: `bids.${cause}`,
    language: t.language,
    subject,
    text: [t('message.bid.greeting'), text, association].join('\n\n'),
    short: textMessage([text, subject, brief]),
    parts,
  };
}
