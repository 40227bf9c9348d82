// Shows officers' notices below the heading of a joint action's first page, and those to all on the home page.
import { graphql, type ResultField } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { BelowHeader, MenuForm, MenuLink, Notice, Row, RowMenu, Stack } from '../../components';
import type { Page } from '../../page';
import { findPathOfAction } from '../../parts/joint-actions/folders';
import { joinWithDots } from '../../texts/join';
import { isDownload, useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query NoticeBoard($actionId: ID) {
    noticeBoard(actionId: $actionId) {
      mayWrite
      notices {
        id
        text
        sentAt
        writtenBy {
          name
        }
      }
    }
  }
`);

type Board = ResultField<typeof document, 'noticeBoard'>;

export async function loadBoard({ query }: MemberVisit, actionId: string | undefined) {
  const data = await query(document, { actionId: actionId ?? null });
  return unlessWithheld(() => data.noticeBoard);
}

function Entry({ notice, mayWrite }: { readonly notice: Board['notices'][number]; readonly mayWrite: boolean }) {
  const { t, format } = useMemberVisit();
  const time = format.shortDayAndTime(notice.sentAt);
  return (
    <Notice tone="wait">
      <p dir="auto">{notice.text}</p>
      <Row>
        {' '}
        <small>
          {joinWithDots(
            unlessWithheld(() => notice.writtenBy?.name),
            time,
          )}
        </small>
        {mayWrite && (
          <RowMenu about={time}>
            {' '}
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

const unfoldedCount = 2;

function Notices({ board, actionId }: { readonly board: Board; readonly actionId: string | undefined }) {
  const { t, linkTo, address } = useMemberVisit();
  // An officer who acts for their own firm sees the page as a member does.
  const mayWrite = board.mayWrite && !address.searchParams.has('for');
  const entries = board.notices
    .filter(({ text }) => text)
    .map((notice) => <Entry notice={notice} mayWrite={mayWrite} />);
  return (
    <>
      {mayWrite && (
        <MenuLink href={actionId ? linkTo('notice', actionId) : linkTo('notice')} label={t('notices.write')} />
      )}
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

/** Adds the notices to the page `name`, if it is the home page or the first page of a joint action. */
export const withNotices =
  (name: string, page: Page): Page =>
  async (visit, ...path) => {
    const content = await page(visit, ...path);
    const [actionId] = path;
    const hasBoard = actionId ? path.length === 1 && findPathOfAction(actionId)?.[0] === name : name === 'home';
    const board = content && hasBoard && !isDownload(visit) && (await loadBoard(visit, actionId));
    if (!content || !board) return content;
    const notices = <Notices board={board} actionId={actionId} />;
    return { ...content, body: <BelowHeader.Provider value={notices}>{content.body}</BelowHeader.Provider> };
  };
