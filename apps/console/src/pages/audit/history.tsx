// The history of the association, a joint action or a member, with filters and as a file.
import type { VariablesOf } from 'gql.tada';
import type { Connection } from '../../api/all';
import { graphql } from '../../api/graphql';
import {
  Card,
  Checkbox,
  EmptyState,
  Field,
  Hidden,
  LinkButton,
  Notice,
  Table,
  Download,
  DownloadMenu,
  Alert,
} from '../../components';
import { findFormat } from '../../downloads/download';
import { joinWithDots } from '../../texts/join';
import {
  entryFields,
  linkToEntry,
  formatMoment,
  describeOtherDay,
  Papers,
  describeDecisions,
  describeEntry,
  type Entry,
} from './entry-parts';
import { inAuditFrame, type AuditPage, type Access } from './frame';
import { readDay, readId, NameSearch, loadSubjects, type Subjects } from './subjects';
import { useMemberVisit, isDownload } from '../../visit';
import { beginHistoryFile } from './history-file';

export const entriesDocument = graphql(
  `
    query LogEntries(
      $first: Int!
      $after: String
      $aboutId: ID
      $personId: ID
      $topics: [EventTopic!]
      $type: String
      $start: DateTime
      $end: DateTime
      $withoutBookkeeping: Boolean = true
    ) {
      logEntries(
        first: $first
        after: $after
        aboutId: $aboutId
        personId: $personId
        topics: $topics
        type: $type
        start: $start
        end: $end
        withoutBookkeeping: $withoutBookkeeping
        descending: true
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...EntryFields
        }
      }
    }
  `,
  [entryFields],
);

type Filter = Omit<VariablesOf<typeof entriesDocument>, 'first' | 'after'>;

/** Sign-ins, messages and auditors' looks would bury these, so they are listed only when asked for. */
const usualTopics = [
  'BUYING',
  'EQUIPMENT',
  'SELLING',
  'CONSORTIA',
  'MONEY',
  'DISPUTES',
  'PEOPLE',
  'RULES',
  'PLAN',
  'OTHER',
] as const;
const topics = [...usualTopics, 'LOOKS', 'ACCESS'] as const;

/** A file with more entries would take the server too long. */
const mostInFile = 20_000;

export const history: AuditPage = async (visit) => {
  const { t, address, access } = visit;
  const subjects = await loadSubjects(visit, readId(visit, 'about'));
  const from = readDay(visit, 'from', 'start');
  const to = readDay(visit, 'to', 'end');
  const type = readId(visit, 'type') ?? null;
  const topic = topics.find((one) => one === address.searchParams.get('kind'));
  const filter: Filter = {
    // A permit that names joint actions does not open the history of the whole association.
    aboutId: readId(visit, 'about') ?? (access.actionCount ? subjects.actions[0]?.id : null) ?? null,
    personId: readId(visit, 'person') ?? null,
    topics: topic ? [topic] : type ? null : [...usualTopics],
    type,
    start: from.at,
    end: to.at,
    withoutBookkeeping: !type && !address.searchParams.has('bookkeeping'),
  };
  const page = { first: 50, after: isDownload(visit) ? null : address.searchParams.get('after') };
  const error = from.error ?? to.error;
  const rows = error ? null : (await visit.query(entriesDocument, { ...filter, ...page })).logEntries;
  const total = rows?.totalCount ?? 0;
  const isTooLong = isDownload(visit) && total > mostInFile;
  const sheet = findFormat(address) && rows && !isTooLong && (await beginHistoryFile(visit, filter));
  if (sheet) return inAuditFrame(visit, { tab: 'history' }, <Download sheet={() => sheet} />);
  const body = (
    <>
      <Alert>{error}</Alert>
      <Filters access={access} subjects={subjects} filter={filter} />
      {rows && <Entries rows={rows} />}
      {total > mostInFile && <Notice>{t('audit.history.tooLong', { total, most: mostInFile })}</Notice>}
      {rows && total <= mostInFile && (
        <div class="toolbar">
          <DownloadMenu />
        </div>
      )}
    </>
  );
  return { ...inAuditFrame(visit, { tab: 'history' }, body), ...(isTooLong && { status: 422 }) };
};

interface FiltersProps {
  readonly access: Access;
  readonly subjects: Subjects;
  readonly filter: Filter;
}

function Filters({ access, subjects, filter }: FiltersProps) {
  const { t, format, address, linkTo } = useMemberVisit();
  const chosen = (name: string) => address.searchParams.get(name) ?? '';
  const about = {
    ...(!access.actionCount && { '': t('audit.history.association') }),
    ...format.namesById([...subjects.actions, ...subjects.members]),
  };
  const people = { '': t('audit.history.anybody'), ...format.namesById(subjects.people) };
  const kinds = { '': t('audit.history.usual'), ...t.labels('audit.topics', topics) };
  return (
    <Card>
      <form class="inline" role="search" aria-label={t('table.filter')}>
        <Hidden values={{ type: filter.type ?? undefined }} />
        <NameSearch of={subjects} />
        <Field name="about" label={t('audit.history.about')} options={about} value={filter.aboutId ?? ''} />
        <Field name="person" label={t('audit.history.person')} options={people} value={chosen('person')} />
        <Field name="kind" label={t('audit.history.kind')} options={kinds} value={chosen('kind')} />
        <Field type="date" max="9999-12-31" name="from" label={t('common.periodFrom')} value={chosen('from')} />
        <Field type="date" max="9999-12-31" name="to" label={t('audit.history.to')} value={chosen('to')} />
        <Checkbox name="bookkeeping" checked={!filter.withoutBookkeeping}>
          {t('audit.history.bookkeeping')}
        </Checkbox>
        <button>{t('table.apply')}</button>
        {address.search && (
          <LinkButton href={linkTo('audit', 'history')} look="quiet">
            {t('audit.history.clear')}
          </LinkButton>
        )}
      </form>
      {filter.type && <small>{t('audit.history.oneType')}</small>}
    </Card>
  );
}

function Entries({ rows }: { readonly rows: Connection<Entry> }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const dated = (entry: Entry) => {
    const day = describeOtherDay(visit, entry);
    return day && t('audit.entry.datedOn', { day });
  };
  return (
    <Table
      name={t('audit.tabs.history')}
      rows={rows}
      empty={<EmptyState icon="search" title={t('table.noMatch')} />}
      columns={{
        what: {
          label: t('audit.history.what'),
          value: (entry) => describeEntry(visit, entry),
          href: ({ sequence }) => linkToEntry(visit, sequence),
          note: (entry) => joinWithDots(entry.within?.name, describeDecisions(visit, entry)),
        },
        paper: { label: t('audit.history.papers'), cell: (entry) => <Papers of={entry} />, place: 'end' },
        recorded: {
          label: t('audit.entry.recorded'),
          value: ({ recordedAt }) => formatMoment(visit, recordedAt),
          note: dated,
          place: 'brief',
        },
      }}
    />
  );
}
