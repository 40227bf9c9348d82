// Writes the title and the text of a push notification, from the same paragraphs as a mail. Anybody near a phone can
// read its lock screen. So only each paragraph's headline is used, and the harmless details in its `onLockScreen`.
// These may name offers and titles, but no debts. The most urgent item gives the title, and the others a line each.
import { uniq } from 'es-toolkit';
import type { Asker, Notification, NotificationInput } from '@jointly/console-contract';
import { oneLine, orThrow } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { shorten } from '@jointly/messages';
import { graphql } from '../api/graphql';
import { findPathOfAction } from '../parts/joint-actions/folders';
import { suggestionFields, writeQuestion } from '../parts/suggestions/suggestion';
import type { MemberVisit } from '../visit';
import { loadParagraphs } from '.';
import { hasWarning, joinSentences, type Paragraph } from './letter';

const document = graphql(
  `
    query SuggestionsToTell($firm: ID) {
      suggestions(first: 20) {
        nodes {
          ...SuggestionFields
        }
      }
    }
  `,
  [suggestionFields],
);

/** A character takes four bytes at most, so these lengths stay below the 2,700 bytes that all push services accept. */
const longestTitle = 100;
const longestText = 350;
const longestName = 40;

const mostListed = 5;

type Item = Pick<Paragraph, 'href' | 'isApproval' | 'isInvitation'> & { readonly title: string; readonly text: string };

const toItem = ({ headline, onLockScreen, ...paragraph }: Paragraph): Item => ({
  ...paragraph,
  title: oneLine(onLockScreen?.title ?? headline),
  text: joinSentences(onLockScreen?.sentences ?? []),
});

const listNotices = ({ t, linkTo }: MemberVisit, { notices }: NotificationInput): Item[] =>
  notices.map(({ words: { title, author, text }, actionId }) => ({
    title: title ? t('notices.about', { title }) : t('notices.one'),
    text: `${t('notices.writes', { author: shorten(author) })} ${oneLine(text)}`,
    href: linkTo(...(findPathOfAction(actionId ?? '') ?? [])),
  }));

/** Only the number of requests to join is told, since their names were typed by strangers. */
function listJoinRequests({ t, linkTo }: MemberVisit, { joinRequestCount: count }: NotificationInput): Item[] {
  const href = linkTo('members', 'requests');
  return count > 0 ? [{ title: t('joinRequests.task', { count }), text: '', href, isApproval: true }] : [];
}

async function loadSuggestions(visit: MemberVisit, { suggestionIds }: NotificationInput): Promise<Item[]> {
  if (suggestionIds.length === 0) return [];
  const { suggestions } = await visit.query(document, { firm: null });
  return (suggestions?.nodes ?? [])
    .filter(({ id }) => suggestionIds.includes(id))
    .map((suggestion) => ({
      title: writeQuestion(visit, suggestion),
      text: '',
      href: visit.linkTo('suggestions', suggestion.id),
    }));
}

/** Returns undefined if there is nothing to tell the person any more. */
export async function notificationOf(server: Asker, input: NotificationInput): Promise<Notification | undefined> {
  const { member, paragraphs } = await loadParagraphs(server, input);
  const items = [
    ...paragraphs.map(toItem),
    ...listJoinRequests(member, input),
    ...listNotices(member, input),
    ...(await loadSuggestions(member, input)),
  ];
  if (items.length === 0) return undefined;
  // What others wait for comes first, unless a warning about a sign-in does.
  const awaited = hasWarning(input) ? [] : items.filter(({ isApproval, isInvitation }) => isApproval || isInvitation);
  const [first, ...others] = uniq([...awaited, ...items]);
  const { title, text, href } = orThrow(first, 'the first item of a notification');
  const lines = [
    text,
    ...others.slice(0, mostListed).map((item) => [item.title, item.text].filter(Boolean).join(' – ')),
  ];
  return {
    title: shorten(member.t('push.title', { headline: shorten(title, 80), more: others.length }), longestTitle),
    body: writeBody(lines, member.who.association?.name ?? ''),
    path: href,
    language: member.t.language,
  };
}

/** The last line names the association, since a person may belong to several. */
function writeBody(lines: readonly string[], association: string): string {
  const characters = Array.from(lines.filter(Boolean).join('\n'));
  const text = characters.length > longestText ? `${characters.slice(0, longestText).join('')}…` : characters.join('');
  return [text, shorten(association, longestName)].filter(Boolean).join('\n');
}

export function testNotification(language: string, association: { id: string; name: string }): Notification {
  const t = translatorFor(language);
  const body = writeBody([t('push.test.text')], association.name);
  return { title: t('push.test.title'), body, path: `/${association.id}/devices`, language: t.language };
}
