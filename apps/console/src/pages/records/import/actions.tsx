// The actions in the preview of a spreadsheet, with what the import does with each.
// An action is NEW unless it has a record already. If the two differ, its `question` asks whether to KEEP the record or
// to SEND the spreadsheet's figures in its place.
import { sortBy } from 'es-toolkit';
import { Badge, Row, Stack, type TableColumns } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import { ListField, UpdateButton } from '../../../parts/lists/fields';
import { PagedRows } from '../../../parts/lists/rows';
import { add } from '../../../parts/money/amounts';
import { nameRecordKind } from '../../../parts/records/listed';
import { RepaidPayers } from '../../../parts/records/repaid-payers';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { PlannedAction, Preview } from './preview.query';

export const needsAnswer = ({ question }: PlannedAction): boolean => question?.answer === null;

/** Whether the action may be a duplicate of another joint action, or of an earlier row. */
export const mayRepeat = ({ similarActions, similarRow }: PlannedAction): boolean =>
  similarActions.length > 0 || similarRow !== null;

const hasRemark = (action: PlannedAction): boolean => action.status !== 'NEW' || mayRepeat(action);

/** What needs a look comes first, and what is recorded already comes last. */
function rank(action: PlannedAction): number {
  if (needsAnswer(action)) return 0;
  if (action.status === 'UNCHANGED') return 3;
  return hasRemark(action) ? 1 : 2;
}

interface Props {
  readonly of: PlannedAction;
}

/** Names the record that the action has already, and asks what to do if the two differ. */
function EarlierRecord({ of: { status, recordedAction, question, row } }: Props) {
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
      {status === 'DIFFERENT' && <p>{t('recorded.import.otherAction')}</p>}
    </>
  );
}

/** An action's question stands at the top of the preview until it is answered. The first can be answered for all. */
export const listOpenQuestions = ({ t, format }: MemberVisit, actions: readonly PlannedAction[]) =>
  actions.filter(needsAnswer).map((action, index, { length }) => (
    <>
      <b>{joinWithDots(action.title, action.total && format.money(action.total))}</b>
      <EarlierRecord of={action} />
      {index === 0 && length > 1 && (
        <Row>
          <UpdateButton says={{ 'answer.RECORD': 'KEEP' }}>{t('recorded.import.keepAll')}</UpdateButton>
        </Row>
      )}
    </>
  ));

function Remarks({ of: action }: Props) {
  const { t, linkTo } = useMemberVisit();
  const { similarActions, similarRow } = action;
  return (
    <>
      {needsAnswer(action) ? <Badge tone="wait">{t('list.open.mark')}</Badge> : <EarlierRecord of={action} />}
      {similarActions.map(({ id, title }) => (
        <p>
          <a href={linkTo(id)}>{t('recorded.import.similar', { title })}</a>
        </p>
      ))}
      {similarRow && <p>{t('recorded.import.similarRow', { row: similarRow })}</p>}
    </>
  );
}

const mostUnfoldedShares = 6;

function Shares({ of: { shares, paidBy }, isDebt }: Props & { readonly isDebt: boolean }) {
  const { t, format } = useMemberVisit();
  const texts = shares.map(
    ({ enterprise, amount, tax }) => `${format.name(enterprise)}\u00a0(${format.exact(add(amount, tax))})`,
  );
  return (
    <Stack isTight>
      <RepaidPayers of={paidBy} isStillOwed={isDebt} />
      <details open={shares.length <= mostUnfoldedShares}>
        <summary>{t('recorded.page.allFigures', { count: shares.length })}</summary>
        {joinWithDots(...texts)}
      </details>
    </Stack>
  );
}

export function Actions({ list, actions }: Preview) {
  const visit = useMemberVisit();
  const { t } = visit;
  // A head has what the spreadsheet says about a whole action, such as its supplier. Its `place` is the action's row.
  const heads = new Map(list.summary?.map((head) => [head.place, head]));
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
      note: ({ kind, row }) => joinWithDots(nameRecordKind(visit, { ...heads.get(row), kind }), heads.get(row)?.party),
    },
    day: { label: t('list.meanings.pastActions.date'), day: 'happenedAt', place: 'brief' },
    total: { label: t('list.meanings.pastActions.total'), value: 'total', place: 'key', total: addUp('total') },
    saved: { label: t('recorded.import.saved'), value: 'saved', place: 'brief', total: addUp('saved') },
    shares: {
      label: t('recorded.import.shares'),
      place: 'full',
      isSelfExplanatory: true,
      cell: (action) => <Shares of={action} isDebt={Boolean(heads.get(action.row)?.isDebtOnly)} />,
    },
    remarks: rows.some(hasRemark) && {
      label: t('recorded.import.remarks'),
      place: 'full',
      cell: (action) => hasRemark(action) && <Remarks of={action} />,
    },
  };
  return <PagedRows group="ACTIONS" rows={rows} columns={columns} said={list.said} />;
}
