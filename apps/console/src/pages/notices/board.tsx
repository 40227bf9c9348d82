// Shows officers' notices below the heading of a joint action's first page. The home page has those to all, and the
// recent ones of the member's own joint actions.
import { graphql, type ResultField } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { BelowHeader, MenuForm, MenuLink, MenuOfTabs, Notice, Row, RowMenu, Stack } from '../../components';
import type { Page } from '../../page';
import { findPathOfAction } from '../../parts/joint-actions/folders';
import { joinWithDots } from '../../texts/join';
import { isDownload, useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query NoticeBoard($actionId: ID, $isHome: Boolean!) {
    noticeBoard(actionId: $actionId, withOwnActions: $isHome) {
      mayWrite
      notices {
        id
        text
        sentAt
        isRecent
        subject @include(if: $isHome) {
          id
          ... on JointAction {
            title
          }
          ... on QualityMark {
            title
          }
        }
        writtenBy {
          name
        }
      }
    }
  }
`);

type Board = ResultField<typeof document, 'noticeBoard'>;

export async function loadBoard({ query }: MemberVisit, actionId: string | undefined) {
  const data = await query(document, { actionId: actionId ?? null, isHome: !actionId });
  return unlessWithheld(() => data.noticeBoard);
}

function Entry({ notice, mayWrite }: { readonly notice: Board['notices'][number]; readonly mayWrite: boolean }) {
  const { t, format, linkTo } = useMemberVisit();
  const subject = unlessWithheld(() => notice.subject);
  const time = format.shortDayAndTime(notice.sentAt);
  return (
    <Notice tone="wait">
      {subject && 'title' in subject && <a href={linkTo(...(findPathOfAction(subject.id) ?? []))}>{subject.title}</a>}
      <p dir="auto">{notice.text}</p>
      <Row>
        <small>
          {joinWithDots(
            unlessWithheld(() => notice.writtenBy?.name),
            time,
          )}
        </small>
        {mayWrite && !subject && (
          <RowMenu about={time}>
            <MenuForm
              title={t('notices.withdraw')}
              note={t('notices.withdrawNote')}
              mutation="withdrawNotice"
              values={{ noticeId: notice.id }}
              isDangerous
            >
              <p dir="auto">{notice.text}</p>
            </MenuForm>
          </RowMenu>
        )}
      </Row>
    </Notice>
  );
}

const mostUnfolded = 2;

function Notices({ notices, mayWrite }: Board) {
  const { t } = useMemberVisit();
  const readable = notices.filter(({ text }) => text);
  const unfoldedCount = Math.min(mostUnfolded, readable.filter(({ isRecent }) => isRecent).length);
  const entries = readable.map((notice) => <Entry notice={notice} mayWrite={mayWrite} />);
  return (
    <>
      {entries.slice(0, unfoldedCount)}
      {entries.length > unfoldedCount && (
        <details>
          <summary>{t('notices.earlier')}</summary>
          <Stack isTight>{entries.slice(unfoldedCount)}</Stack>
        </details>
      )}
    </>
  );
}

/** Adds the notices to the home page and to a joint action's first page. Its other tabs only get the menu's entry. */
export const withNotices =
  (name: string, page: Page): Page =>
  async (visit, ...path) => {
    const { t, linkTo, address } = visit;
    const content = await page(visit, ...path);
    const [actionId, tab] = path;
    const hasBoard = actionId ? findPathOfAction(actionId)?.[0] === name : name === 'home';
    const board = content && hasBoard && !isDownload(visit) && (await loadBoard(visit, actionId));
    if (!content || !board) return content;
    // An officer who acts for their own firm sees the page as a member does.
    const mayWrite = board.mayWrite && !address.searchParams.has('for');
    const link = mayWrite && (
      <MenuLink href={actionId ? linkTo('notice', actionId) : linkTo('notice')} label={t('notices.write')} />
    );
    if (tab) return { ...content, body: <MenuOfTabs.Provider value={link}>{content.body}</MenuOfTabs.Provider> };
    const notices = <Notices notices={board.notices} mayWrite={mayWrite} />;
    return { ...content, body: <BelowHeader.Provider value={[link, notices]}>{content.body}</BelowHeader.Provider> };
  };
