// `/members/invite`: the link by which members ask to join, with a text for the group's chat and a poster.
import { graphql } from '../../../api/graphql';
import { Card, Form, LinkButton, MenuForm, Notice, PrintSheet, QrCode } from '../../../components';
import { route, type Page } from '../../../page';
import { LocalAddressNote } from '../../../parts/members/first-link';
import { TextToCopy } from '../../../parts/members/text-to-copy';
import { printPage, withHeader } from '../../../parts/page-content';
import { isCoordinator, keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';

const document = graphql(`
  query JoinLink {
    joinRequestCount
    joinLink {
      path
      expiresAt
    }
  }
`);

interface Link {
  readonly url: string;
  readonly association: string;
  /** The day on which it stops working, in words. */
  readonly day: string;
}

async function loadLink({ query, address, who, format }: MemberVisit) {
  const { joinLink, joinRequestCount: count } = await query(document);
  const association = who.association?.name ?? '';
  const link = joinLink && { url: address.origin + joinLink.path, association, day: format.day(joinLink.expiresAt) };
  return { link, count };
}

const linkPage: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  const { link, count } = await loadLink(visit);
  return withHeader(
    { title: t('invite.title'), back: [linkTo('members'), t('common.members')], isNarrow: true },
    <>
      {Boolean(count) && (
        <Notice tone="wait">
          <a href={linkTo('members', 'requests')}>{t('joinRequests.task', { count: count ?? 0 })}</a>
        </Notice>
      )}
      {link && <LinkToSend {...link} />}
      <Card title={t('invite.how.title')}>
        <p>1. {t('invite.how.post')}</p>
        <p>2. {t.rich('invite.how.match', { a: (text) => <a href={linkTo('members', 'requests')}>{text}</a> })}</p>
        <p>3. {t('invite.how.approve')}</p>
        {!link && <Form mutation="openJoinLink" submit={t('invite.open')} />}
      </Card>
      {isCoordinator(visit) && (
        <p>
          <a href={linkTo('members', 'signing-in')}>{t('invite.otherWays')}</a>
        </p>
      )}
    </>,
  );
};

function LinkToSend({ url, association, day }: Link) {
  const { t, linkTo } = useMemberVisit();
  const text = t('invite.message', { association, link: url });
  return (
    <Card title={t('invite.link')} note={t('invite.until', { day })}>
      <TextToCopy label={t('people.groupMessage.textLabel')} text={text}>
        <a class="btn" target="_blank" rel="noreferrer" href={`https://wa.me/?text=${encodeURIComponent(text)}`}>
          WhatsApp
        </a>
        <LinkButton href={linkTo('members', 'invite', 'poster')} icon="print">
          {t('invite.poster')}
        </LinkButton>
      </TextToCopy>
      <LocalAddressNote />
      <MenuForm title={t('invite.replace')} note={t('invite.replaceHelp')} mutation="openJoinLink" />
      <MenuForm title={t('invite.end')} note={t('invite.endHelp')} mutation="endJoinLink" isDangerous />
    </Card>
  );
}

const posterPage: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  const { link } = await loadLink(visit);
  if (!link) return { title: '', body: null, movedTo: linkTo('members', 'invite') };
  const { url, association, day } = link;
  return printPage(
    { title: t('invite.poster'), back: [linkTo('members', 'invite'), t('invite.title')] },
    <PrintSheet from="Jointly" title={t('join.title', { association })} footer={t('invite.until', { day })}>
      <div class="poster">
        <p>{t('invite.posterPurpose')}</p>
        <QrCode link={url} label={t('invite.link')} />
        <p>{t('invite.posterText')}</p>
        <small translate={false}>{url}</small>
      </div>
    </PrintSheet>,
  );
};

export const invite = route({ '': linkPage, poster: posterPage });
