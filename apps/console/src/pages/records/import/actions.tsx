// The actions in the preview of a spreadsheet, with what the import does with each.
import { sortBy } from 'es-toolkit';
import type { TableColumns } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import { ListField, UpdateButton } from '../../../parts/lists/fields';
import { PagedRows } from '../../../parts/lists/rows';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit } from '../../../visit';
import type { PlannedAction, Preview } from './preview.query';

export const needsAnswer = ({ question }: PlannedAction): boolean => question?.answer === null;

export const mayRepeat = ({ similarActions, similarRow }: PlannedAction): boolean =>
  similarActions.length > 0 || similarRow !== null;

const hasRemark = (action: PlannedAction): boolean => action.status !== 'NEW' || mayRepeat(action);

/** What needs a look comes first, and what is recorded already comes last. */
function rank(action: PlannedAction): number {
  if (needsAnswer(action)) return 0;
  if (action.status === 'UNCHANGED') return 3;
  return hasRemark(action) ? 1 : 2;
}

function Remarks({
  of: { status, recordedAction, question, similarActions, similarRow, row },
}: {
  readonly of: PlannedAction;
}) {
  const { t, format, linkTo } = useMemberVisit();
  const total = recordedAction?.total ? format.money(recordedAction.total) : '';
  const canBeSent = question?.options.includes('SEND');
  return (
    <>
      {recordedAction && status !== 'NEW' && (
        <p>
          <a href={linkTo(recordedAction.id)}>{t(`recorded.import.status.${status}`, { total })}</a>
        </p>
      )}
      {question && (
        <ListField
          name={`answer.${question.code}`}
          type="radio"
          label={t('recorded.import.question', { row })}
          hint={!canBeSent && t('recorded.import.onlyByForm')}
          value={question.answer ?? ''}
          options={{ KEEP: t('recorded.import.keep'), ...(canBeSent && { SEND: t('recorded.import.replace') }) }}
        />
      )}
      {similarActions.map(({ id, title }) => (
        <p>
          <a href={linkTo(id)}>{t('recorded.import.similar', { title })}</a>
        </p>
      ))}
      {similarRow && <p>{t('recorded.import.similarRow', { row: similarRow })}</p>}
    </>
  );
}

export function Actions({ list, actions }: Preview) {
  const { t } = useMemberVisit();
  const parties = new Map(list.summary?.map(({ place, party }) => [place, party]));
  const rows = sortBy(
    actions.filter(({ refusal }) => !refusal),
    [rank],
  );
  // The sums are for all pages, so that they can be compared with the list's own.
  const addUp = (field: 'total' | 'saved') => sumValues(rows.map((action) => action[field]));
  const columns: TableColumns<PlannedAction> = {
    title: {
      label: t('list.meanings.pastActions.title'),
      value: 'title',
      note: ({ kind, row }) => joinWithDots(t(`recorded.kinds.${kind}`), parties.get(row)),
    },
    day: { label: t('list.meanings.pastActions.date'), day: 'happenedAt', place: 'brief' },
    members: { label: t('common.members'), value: 'memberCount', place: 'brief' },
    total: { label: t('list.meanings.pastActions.total'), value: 'total', place: 'key', total: addUp('total') },
    saved: { label: t('recorded.import.saved'), value: 'saved', place: 'brief', total: addUp('saved') },
    remarks: rows.some(hasRemark) && {
      label: t('recorded.import.remarks'),
      place: 'full',
      cell: (action) => hasRemark(action) && <Remarks of={action} />,
    },
  };
  const keepAll = rows.filter(needsAnswer).length > 1 && (
    <UpdateButton says={{ 'answer.RECORD': 'KEEP' }}>{t('recorded.import.keepAll')}</UpdateButton>
  );
  return <PagedRows group="ACTIONS" rows={rows} columns={columns} said={list.said} action={keepAll} />;
}
