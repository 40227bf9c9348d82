// Tells coordinators of people whose messages fail.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Notice } from '../../components';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query Unreached {
    messages(failingOnly: true) {
      obstacle
      writtenAt
      person {
        name
      }
    }
  }
`);

const maxNames = 5;

export async function loadUnreached({ t, format, linkTo, query }: MemberVisit) {
  const data = await query(document);
  const rows = unlessWithheld(() => data.messages) ?? [];
  // In its first minute, a message may still be on its way.
  const isRecent = (time: string | null) => time !== null && Date.parse(format.now) - Date.parse(time) < 60_000;
  const unreached = rows.filter(
    ({ obstacle, writtenAt }) => obstacle === 'REFUSED' || (obstacle === 'NOT_DELIVERED' && !isRecent(writtenAt)),
  );
  if (unreached.length === 0) return null;
  const names = unreached.slice(0, maxNames).map(({ person }) => format.name(person));
  return (
    <Notice tone="bad" title={t('people.messages.unreached', { count: unreached.length })}>
      {names.join(', ')}
      {unreached.length > maxNames ? '…' : '.'} {t('people.messages.unreachedHelp')}{' '}
      <a href={linkTo('people', 'messages')}>{t('people.messages.title')}</a>
    </Notice>
  );
}
