// The viewer's entries that wait for a second person, each with Withdraw and Correct.
import type { ComponentChildren } from 'preact';
import { MenuForm, Table } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { isClosed, useMemberVisit, type Visit } from '../../visit';
import { nameSome } from '../tasks/approvers';
import { getDecisionPath, titleAbout } from '../tasks/proposal-place';
import { valuesInWords } from './change-words';
import { ChangesInBrief, nameCommand } from './changes';
import { linkToForm } from './form-place';
import { entriesPerPage, ownEntriesHere, type OwnEntry } from './own-entries.query';
import { getNewValue, getQuestion } from './proposal';

/**
 * The menu of an entry. "Correct" withdraws the entry too, and then opens its form with the entered values.
 * The withdrawal comes first because many forms are offered only while no proposal waits.
 */
function WithdrawOrCorrect({ entry }: { readonly entry: OwnEntry }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const values = { 'decisions.0.proposalId': entry.id, 'decisions.0.verdict': 'WITHDRAW' };
  const form = { mutation: 'decide', values } as const;
  const formLink = linkToForm(visit, entry);
  return (
    <>
      {formLink && (
        <MenuForm
          {...form}
          row={`again-${entry.id}`}
          title={t('mend.correct')}
          note={t('ownEntries.correctHelp')}
          submit={t('ownEntries.enterAgain')}
          then={formLink}
          done={t('ownEntries.correctNow')}
        >
          <Summary entry={entry} />
        </MenuForm>
      )}
      <MenuForm {...form} row={entry.id} title={t('mend.withdraw')} done={t('ownEntries.withdrawn')} isDangerous>
        <Summary entry={entry} />
      </MenuForm>
    </>
  );
}

interface OwnEntriesProps {
  readonly entries: readonly OwnEntry[];
  /** Whether each entry names its joint action, and leads to it. */
  readonly namesActions?: boolean;
  /** The address of the entries that do not fit on this page. */
  readonly older: string;
  readonly isFolded?: boolean;
}

export function OwnEntries({ entries, namesActions = false, older, isFolded }: OwnEntriesProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  if (entries.length === 0) return null;
  const linkToAction = (entry: OwnEntry) => {
    const path = getDecisionPath(entry);
    // An entry without a page of its own has the path `['tasks']`.
    const hasOwnPage = path.length > 1;
    return hasOwnPage && linkTo(...path);
  };
  const describeWait = ({ approvers = [], noApprover }: OwnEntry) => {
    if (noApprover) return t(isClosed(visit) ? 'ownEntries.closed' : 'ownEntries.noApprover');
    return approvers.length > 0 && t('ownEntries.waitsFor', { names: nameSome(visit, approvers) });
  };
  const nameChange = ({ kind, changes }: OwnEntry) => (kind === 'CHANGE' ? nameCommand(visit, changes) : undefined);
  const hasOlder = entries.length > entriesPerPage;
  const count = Math.min(entries.length, entriesPerPage);
  return (
    <Table
      title={t('ownEntries.title')}
      action={hasOlder && <a href={older}>{t('ownEntries.older')}</a>}
      outcome={isFolded && t(hasOlder ? 'ownEntries.moreThan' : 'ownEntries.count', { count })}
      id="entries"
      rows={entries.slice(0, entriesPerPage)}
      pageSize={Infinity}
      columns={{
        entry: {
          label: t('tasks.request'),
          value: (entry) => nameChange(entry) ?? nameKind(visit, entry),
          href: (entry) => namesActions && linkToAction(entry),
          note: (entry) =>
            joinWithCommas(namesActions && titleAbout(entry), format.shortDay(entry.proposedAt), describeWait(entry)),
        },
        changes: {
          label: t('common.details'),
          cell: (entry) => <Summary entry={entry} stated={nameChange(entry) ? ['command'] : []} />,
          place: 'full',
        },
      }}
      menu={(entry) => entry.mayWithdraw && <WithdrawOrCorrect entry={entry} />}
    />
  );
}

/** The summary shows at most this many changes. A run of dues, for example, has a change for each member. */
const mostChanges = 8;

/** The author did not enter these. Jointly adds them for the approver. */
const fieldsForApprover = new Set(['approvalsNeeded', 'isHard', 'isSavingProven', 'defaultMaximum', 'largestValue']);

function Summary({ entry, stated = [] }: { readonly entry: OwnEntry; readonly stated?: string[] }) {
  const sentence = describeKnownPrice(useMemberVisit(), entry);
  if (sentence) return <div>{sentence}</div>;
  const changes = entry.changes?.filter(({ field }) => !fieldsForApprover.has(field));
  return (
    <div>
      <ChangesInBrief of={{ changes: changes?.slice(0, mostChanges) ?? null }} stated={stated} />
      {changes && changes.length > mostChanges && '…'}
    </div>
  );
}

const isKnownPrice = ({ mutation }: OwnEntry): boolean => mutation === 'buyAtKnownPrice';

const nameKind = ({ t }: Visit, entry: OwnEntry): string =>
  t(isKnownPrice(entry) ? 'ownEntries.knownPrice' : `approval.entry.${getQuestion(entry)}`);

/** Sums up a new purchase with one price. Returns undefined for any other entry, such as a correction. */
function describeKnownPrice(visit: Visit, entry: OwnEntry): string | undefined {
  const changes = entry.changes ?? [];
  if (!isKnownPrice(entry) || changes.some(({ before }) => before.length > 0)) return undefined;
  const write = (field: string) => valuesInWords(visit, field, getNewValue(changes, field));
  const values = {
    product: write('item.name'),
    supplier: write('supplierId'),
    price: write('unitPrice'),
    most: write('maximumQuantity'),
    day: write('commitmentsCloseAt'),
  };
  return Object.values(values).every(Boolean) ? visit.t('ownEntries.knownPriceInBrief', values) : undefined;
}

/** With more entries than this, the list is folded. A long list would push the rest of the page out of sight. */
const mostUnfolded = 2;

/** Shows the viewer's waiting entries about the joint action, agreement or dispute of this page. */
export function OwnEntriesHere(): ComponentChildren {
  const visit = useMemberVisit();
  const entries = ownEntriesHere(visit);
  if (entries.length === 0) return null;
  return <OwnEntries entries={entries} older={visit.linkTo('tasks')} isFolded={entries.length > mostUnfolded} />;
}
