// Writes the message with an officer's notice.
import { mapValues } from 'es-toolkit';
import type { NoticeInput } from '@jointly/console-contract';
import { oneLine } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import type { Letter } from '@jointly/messages';
import { findPathOfAction } from '../parts/joint-actions/folders';

/** The officer's words stand in the body alone, on one line below their name. So they can't pass for Jointly's own. */
export function noticeMessage({ language, words, home, actionId, to, stop }: NoticeInput): Letter {
  const t = translatorFor(language);
  const { association, title, author, text } = mapValues(words, oneLine);
  const link = `${[home, ...(findPathOfAction(actionId ?? '') ?? [])].join('/')}?to=${to}`;
  const headline = title ? t('notices.about', { title }) : t('notices.one');
  const body = [t('notices.writes', { author }), text, link, association, `-- \n${t('message.unsubscribe')}\n${stop}`];
  return {
    type: 'notice',
    language: t.language,
    subject: t('message.subject', { association, headline, more: 0 }),
    text: body.join('\n\n'),
    short: words.short,
    parts: { association, title, author, text, link, stop },
  };
}
