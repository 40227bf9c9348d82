// Offers the address at which a calendar program reads a member's bookings.
import { graphql } from '../../api/graphql';
import { Card, LinkButton } from '../../components';
import type { Page } from '../../page';
import { TextToCopy } from '../../parts/members/text-to-copy';
import { withHeader } from '../../parts/page-content';

const document = graphql(`
  query OwnCalendarFeed($firm: ID!) {
    calendarFeed(enterpriseId: $firm) {
      path
      expiresAt
    }
  }
`);

export const calendarFeedPage: Page = async (visit) => {
  const { t, format, firm, address, linkAs } = visit;
  const feed = firm && (await visit.query(document, { firm: firm.id })).calendarFeed;
  if (!feed) return undefined;
  // A phone opens an address that begins with webcal: in its calendar program.
  const subscription = `webcal://${address.host}${feed.path}`;
  return withHeader(
    {
      back: [linkAs(firm.id), t('navigation.to.home')],
      title: t('calendar.add'),
      note: t('calendar.help'),
      isNarrow: true,
    },
    <Card>
      <TextToCopy label={t('calendar.address')} text={address.origin + feed.path}>
        <LinkButton href={subscription} look="primary">
          {t('calendar.open')}
        </LinkButton>
      </TextToCopy>
      <p>{t('calendar.google')}</p>
      <small>{t('calendar.secret', { day: format.dayAndYear(feed.expiresAt) })}</small>
    </Card>,
  );
};
