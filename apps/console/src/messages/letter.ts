// Joins the paragraphs for one person into a mail and into a text message. A text message has little room. So it is
// written in several wordings of falling length, and `textMessage` takes the first one that fits.
import { uniq } from 'es-toolkit';
import type { MessageContent, MessageInput } from '@jointly/console-contract';
import { oneLine, orThrow } from '@jointly/kernel';
import { countSmsSegments, shorten, textMessage, type Letter } from '@jointly/messages';
import type { MemberVisit } from '../visit';

type Sentences = readonly (string | false | null | undefined)[];

/** What a message says about one thing. */
export interface Paragraph {
  /** For the subject of a mail. */
  readonly headline: string;
  /** What happened, and what to do. */
  readonly sentences: Sentences;
  /** What a text message leaves out first. */
  readonly details?: Sentences;
  /** What a text message says if it has no room for the sentences. It has short names, the amount and the deadline. */
  readonly brief: Sentences;
  /** Set if it has an amount or a deadline. A text message then takes more segments, and does not leave it out. */
  readonly hasFigures: boolean;
  /** Set if the reader's silence counts as consent. Even the longest text message does not leave it out. */
  readonly isBinding?: boolean;
  readonly href: string;
  readonly isApproval?: boolean | undefined;
  /** Set if it asks a member for an answer. */
  readonly isInvitation?: boolean | undefined;
  /** What a notification shows, which strangers may read. Without it, that is the headline alone. */
  readonly onLockScreen?: { readonly title?: string; readonly sentences?: Sentences } | undefined;
  /** The member that it concerns. */
  readonly enterpriseId?: string | undefined;
  /** Set if it asks for money. `bookId` is null for the association's book. */
  readonly debt?: { readonly bookId: string | null; readonly amount: string };
  /**
   * Set if the paragraph is about a bill that is not due yet. If the message also announces the invoice with this
   * `title`, the two paragraphs are joined, and `afterInvoice` follows the sentences about the invoice.
   */
  readonly bill?: { readonly title: string; readonly afterInvoice: Sentences } | undefined;
}

export const joinSentences = (sentences: Sentences): string => oneLine(sentences.filter(Boolean).join(' '));

export const withFullStop = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`);

export const withPrefix = (prefix: string, paragraph: Paragraph, briefPrefix = prefix): Paragraph => ({
  ...paragraph,
  headline: `${prefix} ${paragraph.headline}`,
  sentences: [prefix, ...paragraph.sentences],
  brief: [briefPrefix, ...paragraph.brief],
  onLockScreen: {
    ...paragraph.onLockScreen,
    title: `${prefix} ${paragraph.onLockScreen?.title ?? paragraph.headline}`,
  },
});

/** The most paragraphs in a mail. Further ones are only counted. */
const mostInMail = 20;

/** Writes the same paragraphs as a mail (`subject` and `text`) and as a text message (`short`). */
export function writeLetter(visit: MemberVisit, givenParagraphs: readonly Paragraph[], input: MessageInput): Letter {
  const { t, who } = visit;
  const { origin, to: endOfPersonId, stop: unsubscribeLink } = input;
  const person = oneLine(who.me?.person?.name ?? '');
  const association = oneLine(who.association?.name ?? '');
  const linkTo = (href: string): string => {
    const separator = href.includes('?') ? '&' : '?';
    // With the end of the person's id, a code can be sent to a person who has to sign in first.
    return `${origin}${href}${separator}to=${endOfPersonId}`;
  };
  const paragraphs = givenParagraphs.map((paragraph) => withMember(visit, paragraph));
  const includedParagraphs = paragraphs.slice(0, mostInMail);
  const omittedCount = paragraphs.length - includedParagraphs.length;
  const texts = includedParagraphs.map(({ sentences, details = [] }) => joinSentences([...sentences, ...details]));
  const textsWithLinks = includedParagraphs.map((paragraph, index) => {
    // Neighbouring paragraphs about the same page share its link, which follows the last of them.
    const sharesNextLink = paragraph.href === includedParagraphs[index + 1]?.href;
    return sharesNextLink ? texts[index] : `${texts[index]}\n${linkTo(paragraph.href)}`;
  });
  const { headline } = orThrow(givenParagraphs[0], 'the first paragraph of a message');
  const link = linkTo(chooseOnlyLink(visit, givenParagraphs, input));
  const body = [
    t('message.greeting', { person }),
    ...textsWithLinks,
    omittedCount > 0 && t('message.more', { count: omittedCount }),
    association,
    `-- \n${t('message.unsubscribe')}\n${unsubscribeLink}`,
  ];
  return {
    type: 'tasks.waiting',
    language: t.language,
    subject: oneLine(t('message.subject', { association, headline, more: givenParagraphs.length - 1 })),
    text: body.filter(Boolean).join('\n\n'),
    short: writeTextMessage(visit, paragraphs, listOpenings(visit, association, person, input), input),
    parts: { person, association, tasks: texts.join('\n'), link, stop: unsubscribeLink },
  };
}

/** Whether the message warns about a sign-in. */
export const hasWarning = ({ isAboutLostPhone, printedLinkIds, addedDeviceIds = [] }: MessageContent): boolean =>
  isAboutLostPhone || printedLinkIds.length > 0 || addedDeviceIds.length > 0;

/**
 * A text message has one link. If it is about several pages, the link leads to the approval, since somebody waits for
 * that. Without an approval, or with a warning about a sign-in, it leads to the home page.
 */
function chooseOnlyLink({ linkTo }: MemberVisit, paragraphs: readonly Paragraph[], input: MessageInput): string {
  const [firstHref, ...otherHrefs] = new Set(paragraphs.map(({ href }) => href));
  if (firstHref && otherHrefs.length === 0) return firstHref;
  const approval = paragraphs.find(({ isApproval }) => isApproval);
  return approval && !hasWarning(input) ? approval.href : linkTo();
}

/** Puts the member's name before the paragraph, if the person acts for several members. */
function withMember({ t, who }: MemberVisit, paragraph: Paragraph): Paragraph {
  const firms = who.me?.enterprises ?? [];
  const actsForSeveral = firms.length > 1;
  if (!actsForSeveral) return paragraph;
  const name = firms.find(({ id }) => id === paragraph.enterpriseId)?.name;
  if (!name) return paragraph;
  return withPrefix(t('message.forMember', { name }), paragraph, t('message.forMember', { name: shorten(name) }));
}

/**
 * The beginnings of a text message, the best first. One letter outside GSM-7 in a name takes more than half of the
 * room, so each name can be left out. The person's stays if several people share the phone.
 */
function listOpenings({ t }: MemberVisit, association: string, person: string, input: MessageInput): string[] {
  const withPerson = [`${association}: ${t('message.hello', { person })}`, `${shorten(person)}:`];
  const isPhoneShared = !input.withAmounts;
  return isPhoneShared ? withPerson : [...withPerson, `${shorten(association)}:`];
}

/** Longer messages are costly, and not every network delivers them. */
const maxSegments = 10;

/** Writes a text message with as many of the paragraphs that have figures as the longest message can hold. */
function writeTextMessage(
  visit: MemberVisit,
  paragraphs: readonly Paragraph[],
  openings: readonly string[],
  { shortLink }: MessageInput,
): string {
  const requiredParagraphs = paragraphs.filter(({ hasFigures }) => hasFigures).slice(0, mostInMail);
  for (;;) {
    const bodies = listBodies(visit, paragraphs, requiredParagraphs);
    const wordings = openings.flatMap((opening) => bodies.map((body) => `${opening} ${body}`));
    const text = textMessage(wordings, `\n${shortLink}`);
    if (countSmsSegments(text) <= maxSegments || requiredParagraphs.length === 0) return text;
    requiredParagraphs.pop();
  }
}

/**
 * What a text message can say, from the fullest to the shortest. Paragraphs shrink to their brief form, the last ones
 * first. Then the last ones are replaced by their number, unless they are required or binding.
 */
function listBodies({ t }: MemberVisit, paragraphs: readonly Paragraph[], required: readonly Paragraph[]): string[] {
  const counts = [5, 4, 3, 2, 1].filter((count) => count <= paragraphs.length);
  const writeFirstInFull = (count: number) =>
    paragraphs.flatMap(({ sentences, brief }, index) => (index < count ? sentences : brief));
  const writeFirstInBrief = (count: number) => {
    const kept = paragraphs.filter(
      (paragraph, index) => index < count || paragraph.isBinding || required.includes(paragraph),
    );
    const omittedCount = paragraphs.length - kept.length;
    return [...kept.flatMap(({ brief }) => brief), omittedCount > 0 && t('message.more', { count: omittedCount })];
  };
  const withAllDetails = paragraphs.flatMap(({ sentences, details = [] }) => [...sentences, ...details]);
  const hasRoomForAll = paragraphs.length <= mostInMail;
  const fullBodies = hasRoomForAll ? [withAllDetails, ...counts.map(writeFirstInFull)] : [];
  return uniq([...fullBodies, ...counts.map(writeFirstInBrief)].map(joinSentences));
}
