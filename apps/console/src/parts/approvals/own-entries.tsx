// The viewer's entries that wait for a second person, each with Withdraw and Correct.
import type { ComponentChildren } from 'preact';
import { Card, FoldedForm, Form, LinkButton, Row, Stack, Table } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit } from '../../visit';
import { getDecisionPath, titleAbout } from '../tasks/proposal-place';
import { ChangesInBrief } from './changes';
import { linkToForm } from './form-place';
import { entriesPerPage, ownEntriesHere, type OwnEntry } from './own-entries.query';
import { getQuestion } from './proposal';

/**
 * The two buttons of an entry. "Correct" withdraws the entry too, and then opens its form with the entered values.
 * The withdrawal comes first because many forms are offered only while no proposal waits.
 */
function WithdrawOrCorrect({ entry }: { readonly entry: OwnEntry }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const values = { 'decisions.0.proposalId': entry.id, 'decisions.0.verdict': 'WITHDRAW' };
  const form = { mutation: 'decide', values, look: 'plain' } as const;
  const formLink = linkToForm(visit, entry);
  return (
    <Stack isTight>
      <Form {...form} submit={t('mend.withdraw')} done={t('ownEntries.withdrawn')} />
      {formLink && (
        <FoldedForm
          {...form}
          title={t('mend.correct')}
          submit={t('ownEntries.enterAgain')}
          then={formLink}
          done={t('ownEntries.correctNow')}
        >
          <small>{t('ownEntries.correctHelp')}</small>
        </FoldedForm>
      )}
    </Stack>
  );
}

interface OwnEntriesProps {
  readonly entries: readonly OwnEntry[];
  /** Whether each entry names its joint action, and leads to it. */
  readonly namesActions?: boolean;
  /** The address of the entries that do not fit on this page. */
  readonly older: string;
}

export function OwnEntries({ entries, namesActions = false, older: olderEntriesLink }: OwnEntriesProps) {
  const { t, format, linkTo } = useMemberVisit();
  if (entries.length === 0) return null;
  const title = t('ownEntries.title');
  const linkToAction = (entry: OwnEntry) => {
    const path = getDecisionPath(entry);
    // An entry without a page of its own has the path `['tasks']`.
    const hasOwnPage = path.length > 1;
    return hasOwnPage && linkTo(...path);
  };
  const olderButton = entries.length > entriesPerPage && (
    <Row>
      <LinkButton href={olderEntriesLink}>{t('ownEntries.older')}</LinkButton>
    </Row>
  );
  return (
    <Card title={title} isFlush footer={olderButton}>
      <Table
        name={title}
        id="entries"
        rows={entries.slice(0, entriesPerPage)}
        pageSize={Infinity}
        isBare
        columns={{
          entry: {
            label: t('tasks.request'),
            value: (entry) => t(`approval.entry.${getQuestion(entry)}`),
            href: (entry) => namesActions && linkToAction(entry),
            note: (entry) => joinWithCommas(namesActions && titleAbout(entry), format.shortDay(entry.proposedAt)),
          },
          changes: { label: t('common.details'), cell: (entry) => <Summary entry={entry} />, place: 'full' },
          mend: {
            label: t('ownEntries.mistake'),
            cell: (entry) => entry.mayWithdraw && <WithdrawOrCorrect entry={entry} />,
            place: 'full',
          },
        }}
      />
    </Card>
  );
}

/** The summary shows at most this many changes. A run of dues, for example, has a change for each member. */
const mostChanges = 8;

function Summary({ entry: { changes } }: { readonly entry: OwnEntry }) {
  return (
    <>
      <ChangesInBrief of={{ changes: changes?.slice(0, mostChanges) ?? null }} />
      {changes && changes.length > mostChanges && '…'}
    </>
  );
}

/** With more entries than this, the list is folded. A long list would push the rest of the page out of sight. */
const mostUnfolded = 3;

/** Shows the viewer's waiting entries about the joint action, agreement or dispute of this page. */
export function OwnEntriesHere(): ComponentChildren {
  const visit = useMemberVisit();
  const entries = ownEntriesHere(visit);
  if (entries.length === 0) return null;
  const list = <OwnEntries entries={entries} older={visit.linkTo('tasks')} />;
  if (entries.length <= mostUnfolded) return list;
  return (
    <details>
      <summary>{visit.t('ownEntries.title')}</summary>
      {list}
    </details>
  );
}
