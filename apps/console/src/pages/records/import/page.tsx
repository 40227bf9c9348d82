// Imports past actions from a spreadsheet. The officer sees a preview, and sends all its actions for approval at once.
import { pastActionLimits, type ActionLine } from '@jointly/tables';
import { Card, Download, Hidden, Notice, type TableColumns } from '../../../components';
import { listHeadings } from '../../../downloads/columns';
import type { Page } from '../../../page';
import { ListForm } from '../../../parts/lists/list-form';
import { ListPreview } from '../../../parts/lists/list-preview';
import { choicesAsInput, type TakenRow } from '../../../parts/lists/load-list';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { withHeader } from '../../../parts/page-content';
import { nameRecordKind } from '../../../parts/records/listed';
import { joinWithDots } from '../../../texts/join';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { Actions, listOpenQuestions, mayRepeat, needsAnswer } from './actions';
import { loadPreview, type Preview } from './preview.query';

const rowsOnPage = 10;

function describeAction(visit: MemberVisit, action: ActionLine['head']): string {
  const { t, format } = visit;
  const kind = action.isSharedCost ? t('list.answers.GROUP.SHARED_COST') : nameRecordKind(visit, action);
  return joinWithDots(kind, format.dayAndYear(format.noonOf(action.day)), action.party, action.reference);
}

/** The columns that show whose figures each row of the file has. */
function rowColumns(visit: MemberVisit, { members, currency }: Preview): TableColumns<TakenRow<ActionLine>> {
  const { t, format } = visit;
  const names = format.namesById(members);
  const describeParts = ({ value: { parts, units, countsShares } }: TakenRow<ActionLine>) =>
    parts.flatMap(({ memberId, quantity, amount }) => {
      if (!memberId) return [];
      if (countsShares) return `${names[memberId]} (${t('recorded.import.shareCount', { count: Number(quantity) })})`;
      const shownQuantity = quantity && format.quantity({ value: quantity, unit: units[0] ?? '' }).trim();
      // With a quantity, the amount in a member's row may be that of the whole action.
      const shownAmount = amount && !quantity && format.money(padToCurrencyDigits({ amount, currency }));
      return `${names[memberId]} ${shownQuantity || shownAmount || ''}`;
    });
  return {
    title: {
      label: t('list.meanings.pastActions.title'),
      value: ({ value }) => value.head.title,
      note: ({ value }) => describeAction(visit, value.head),
    },
    amount: {
      label: t('common.amount'),
      // A member's own row has its amount beside the member's name.
      value: ({ value: { whole } }) => {
        const amount = whole.amount ?? whole.total;
        return amount && format.money(padToCurrencyDigits({ amount, currency }));
      },
      place: 'key',
    },
    members: { label: t('common.members'), value: (row) => joinWithDots(...describeParts(row)), place: 'full' },
  };
}

/** Whether a differing record is kept on a day with a shared cost. Its part of that cost would then be an old one. */
function mayLoseSharedCost({ list, actions }: Preview): boolean {
  const days = new Set(list.rows.flatMap(({ value }) => (value?.head.isSharedCost ? value.head.day : [])));
  const places = new Set(list.summary?.filter(({ day }) => days.has(day)).map(({ place }) => place));
  const differing = actions.filter(({ row, question }) => question && places.has(row));
  return differing.some(({ isSent }) => !isSent);
}

function ImportPreview(preview: Preview) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { list, actions } = preview;
  // `isSent` means that the import will send the action for approval.
  const count = actions.filter(({ isSent }) => isSent).length;
  const keptCount = actions.filter(
    (action) => action.status !== 'NEW' && !action.isSent && !needsAnswer(action),
  ).length;
  const similarCount = actions.filter(mayRepeat).length;
  const hasOpenQuestion = actions.some(needsAnswer);
  // An action with `isDebtOnly` only carries over what members still owe each other, so it has no saving.
  const hasDebts = list.summary?.some(({ isDebtOnly }) => isDebtOnly);
  const hasOnlyDebts = hasDebts && list.summary?.every(({ isDebtOnly }) => isDebtOnly);
  const showsNoSaving = count > 0 && !hasOnlyDebts && actions.every(({ saved }) => !saved);
  const isEmpty =
    list.faults.length === 0 &&
    list.questions.every(({ answer }) => answer) &&
    list.rows.every(({ status }) => status === 'SKIPPED');
  return (
    <ListPreview
      of={list}
      rowQuestions={listOpenQuestions(visit, actions)}
      overview={
        <>
          {mayLoseSharedCost(preview) && <Notice tone="bad">{t('recorded.import.keptBesideSharedCost')}</Notice>}
          <Actions {...preview} />
        </>
      }
      columns={rowColumns(visit, preview)}
      pageSize={rowsOnPage}
      title={t('common.sendForApproval')}
      mutation="importPastActions"
      values={choicesAsInput(list)}
      submit={count > 0 && !hasOpenQuestion && t('recorded.import.submit', { count })}
      then={linkTo('recorded')}
      done={t('recorded.import.done', { count })}
    >
      <Hidden values={{ isEstimate: 'true', 'notice.waiting': t('recorded.import.done', { count }) }} />
      {!hasOnlyDebts && <p>{t(isEmpty ? 'recorded.import.empty' : 'recorded.import.effect')}</p>}
      {hasDebts && <p>{t('recorded.import.debts')}</p>}
      {count > 0 && !hasDebts && <p>{t('recorded.import.oneApproval')}</p>}
      {keptCount > 0 && <p>{t('recorded.import.kept', { count: keptCount })}</p>}
      {similarCount > 0 && <Notice tone="wait">{t('recorded.import.similarCount', { count: similarCount })}</Notice>}
      {showsNoSaving && <Notice tone="wait">{t('recorded.import.noComparison')}</Notice>}
    </ListPreview>
  );
}

function Template() {
  const { t } = useMemberVisit();
  const sheet = () => ({ name: t('navigation.to.recorded'), head: listHeadings(t, 'pastActions'), rows: [] });
  return (
    <Card title={t('recorded.import.template')} action={<Download sheet={sheet} isBare />}>
      <p>{t('recorded.import.templateHelp')}</p>
    </Card>
  );
}

export const importRecords: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  // The preview is undefined until a list is sent. It is a text with the reason if the list can't be read.
  const preview = visit.form && (await loadPreview(visit));
  const isRead = typeof preview === 'object';
  return withHeader(
    { title: t('recorded.import.title'), back: [linkTo('recorded'), t('navigation.to.recorded')], isNarrow: !isRead },
    isRead ? (
      <ImportPreview {...preview} />
    ) : (
      <>
        <ListForm
          label={t('recorded.import.file')}
          hint={t('recorded.import.help', pastActionLimits)}
          fault={preview}
        />
        <Template />
      </>
    ),
  );
};
