// Joins the paragraphs for one person into a mail and into a text message. A text message has little room. So it is
// written in several wordings of falling length, and `textMessage` takes the first one that fits.
import type { MessageInput } from '@jointly/console-contract';
import { oneLine, orThrow } from '@jointly/kernel';
import { textMessage, type Letter } from '@jointly/messages';
import type { MemberVisit } from '../visit';

type Sentences = readonly (string | false | null | undefined)[];

/** What a message says about one thing. */
export interface Paragraph {
  /** For the subject of a mail, and for a text message that has no room for the sentences. */
  readonly headline: string;
  /** What happened, and what to do. */
  readonly sentences: Sentences;
  /** What a text message leaves out first. */
  readonly details?: Sentences;
  readonly href: string;
  readonly isApproval?: boolean;
  /** The member that it concerns. */
  readonly enterpriseId?: string | undefined;
  /**
   * Set if the paragraph is about a bill that is not due yet. If the message also announces the invoice with this
   * `title`, the two paragraphs are joined, and `afterInvoice` follows the sentences about the invoice.
   */
  readonly bill?: { readonly title: string; readonly afterInvoice: Sentences } | undefined;
}

const joinSentences = (sentences: Sentences): string => oneLine(sentences.filter(Boolean).join(' '));

export const withFullStop = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`);

export const withPrefix = (prefix: string, paragraph: Paragraph): Paragraph => ({
  ...paragraph,
  headline: `${prefix} ${paragraph.headline}`,
  sentences: [prefix, ...paragraph.sentences],
});

/** The most paragraphs in a mail. Further ones are only counted. */
const mostInMail = 20;

/** Writes the same paragraphs as a mail (`subject` and `text`) and as a text message (`short`). */
export function writeLetter(visit: MemberVisit, givenParagraphs: readonly Paragraph[], input: MessageInput): Letter {
  const { t, who } = visit;
  const { origin, to: endOfPersonId, stop: unsubscribeLink, shortLink } = input;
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
    short: textMessage(listWordings(visit, paragraphs, association, person), `\n${shortLink}`),
    parts: { person, association, tasks: texts.join('\n'), link, stop: unsubscribeLink },
  };
}

/**
 * A text message has one link. If it is about several pages, the link leads to the approval, since somebody waits for
 * that. Without an approval, or with a warning about a sign-in, it leads to the home page.
 */
function chooseOnlyLink({ linkTo }: MemberVisit, paragraphs: readonly Paragraph[], input: MessageInput): string {
  const [firstHref, ...otherHrefs] = new Set(paragraphs.map(({ href }) => href));
  if (firstHref && otherHrefs.length === 0) return firstHref;
  const hasWarning = input.isAboutLostPhone || input.printedLinkIds.length > 0;
  const approval = paragraphs.find(({ isApproval }) => isApproval);
  return approval && !hasWarning ? approval.href : linkTo();
}

/** Puts the member's name before the paragraph, if the person acts for several members. */
function withMember({ t, who }: MemberVisit, paragraph: Paragraph): Paragraph {
  const firms = who.me?.enterprises ?? [];
  const actsForSeveral = firms.length > 1;
  if (!actsForSeveral) return paragraph;
  const name = firms.find(({ id }) => id === paragraph.enterpriseId)?.name;
  return name ? withPrefix(t('message.forMember', { name }), paragraph) : paragraph;
}

/** The wordings of a text message, from the fullest to the shortest. */
function listWordings(
  { t }: MemberVisit,
  paragraphs: readonly Paragraph[],
  association: string,
  person: string,
): string[] {
  const hello = t('message.hello', { person });
  const writeHeadline = ({ headline }: Paragraph): string => withFullStop(headline);
  // To shorten the text, paragraphs shrink to their headlines, the last ones first. Then the last headlines are
  // replaced by their number.
  const counts = [5, 4, 3, 2, 1].filter((count) => count <= paragraphs.length);
  const mentionRest = (count: number) =>
    count < paragraphs.length && t('message.more', { count: paragraphs.length - count });
  const writeFirstInFull = (count: number) => [
    ...paragraphs.slice(0, count).flatMap(({ sentences }) => sentences),
    ...paragraphs.slice(count).map(writeHeadline),
  ];
  const writeFirstHeadlines = (count: number) => [...paragraphs.slice(0, count).map(writeHeadline), mentionRest(count)];
  const withAllDetails = paragraphs.flatMap(({ sentences, details = [] }) => [...sentences, ...details]);
  const bodies = [withAllDetails, ...counts.map(writeFirstInFull), ...counts.map(writeFirstHeadlines)];
  // The person's name is the last thing to go, since several people may share a phone.
  return [
    ...bodies.map((body) => joinSentences([`${association}:`, hello, ...body])),
    joinSentences([`${person}:`, ...writeFirstHeadlines(1)]),
  ];
}
