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
import { inAuditFrame, type Access, type AuditPage, type AuditVisit } from './frame';
import { readId, NameSearch, loadSubjects, type Subjects } from './subjects';
import { useMemberVisit, isDownload } from '../../visit';
import { beginHistoryFile } from './history-file';
import { readChoice, readDays } from '../../address/parameters';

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

/** The topics that are shown by default. The many entries on sign-ins, messages and auditors' readings are left out. */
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
const mostEntriesInFile = 20_000;

/** Whether the auditor's permit covers only some joint actions. */
const isLimitedToActions = ({ actionCount }: Access): boolean => Boolean(actionCount);

/** Reads the filter from the address. */
function readFilter(visit: AuditVisit, subjects: Subjects): Filter {
  const { address, access } = visit;
  const type = readId(visit, 'type') ?? null;
  const chosenTopic = readChoice(visit, 'kind', topics);
  // A search for one type of event covers all topics.
  const allTopics = null;
  const defaultTopics = type ? allTopics : [...usualTopics];
  // A permit that is limited to some joint actions does not cover the history of the whole association.
  const wholeAssociation = null;
  const defaultAboutId = isLimitedToActions(access) ? subjects.actions[0]?.id : wholeAssociation;
  // "Bookkeeping" means the events that follow automatically from what people did, or from time.
  return {
    aboutId: readId(visit, 'about') ?? defaultAboutId ?? null,
    personId: readId(visit, 'person') ?? null,
    topics: chosenTopic ? [chosenTopic] : defaultTopics,
    type,
    ...readDays(visit, 'to'),
    withoutBookkeeping: !type && !address.searchParams.has('bookkeeping'),
  };
}

export const history: AuditPage = async (visit) => {
  const { t, address, access } = visit;
  const subjects = await loadSubjects(visit, readId(visit, 'about'));
  const filter = readFilter(visit, subjects);
  const page = { first: 50, after: isDownload(visit) ? null : address.searchParams.get('after') };
  const rows = (await visit.query(entriesDocument, { ...filter, ...page })).logEntries;
  const total = rows?.totalCount ?? 0;
  const fitsInFile = total <= mostEntriesInFile;
  const refusesDownload = isDownload(visit) && !fitsInFile;
  const asksForKnownFormat = findFormat(address) !== undefined;
  const sendsFile = asksForKnownFormat && rows && !refusesDownload;
  const sheet = sendsFile && (await beginHistoryFile(visit, filter));
  // Rendering `Download` makes the server send the file in place of the page.
  if (sheet) return inAuditFrame(visit, { tab: 'history' }, <Download sheet={() => sheet} />);
  const body = (
    <>
      <Filters access={access} subjects={subjects} filter={filter} />
      {rows && <Entries rows={rows} />}
      {!fitsInFile && <Notice>{t('audit.history.tooLong', { total, most: mostEntriesInFile })}</Notice>}
      {rows && fitsInFile && (
        <div class="toolbar">
          <DownloadMenu />
        </div>
      )}
    </>
  );
  return { ...inAuditFrame(visit, { tab: 'history' }, body), ...(refusesDownload && { status: 422 }) };
};

interface FiltersProps {
  readonly access: Access;
  readonly subjects: Subjects;
  readonly filter: Filter;
}

function Filters({ access, subjects, filter }: FiltersProps) {
  const { t, format, address, linkTo } = useMemberVisit();
  const readParameter = (name: string) => address.searchParams.get(name) ?? '';
  const aboutOptions = {
    ...(!isLimitedToActions(access) && { '': t('audit.history.association') }),
    ...format.namesById([...subjects.actions, ...subjects.members]),
  };
  const personOptions = { '': t('audit.history.anybody'), ...format.namesById(subjects.people) };
  const topicOptions = { '': t('audit.history.usual'), ...t.labels('audit.topics', topics) };
  return (
    <Card>
      <form class="inline" role="search" aria-label={t('table.filter')}>
        <Hidden values={{ type: filter.type ?? undefined }} />
        <NameSearch of={subjects} />
        <Field name="about" label={t('audit.history.about')} options={aboutOptions} value={filter.aboutId ?? ''} />
        <Field
          name="person"
          label={t('audit.history.person')}
          options={personOptions}
          value={readParameter('person')}
        />
        <Field name="kind" label={t('audit.history.kind')} options={topicOptions} value={readParameter('kind')} />
        <Field type="date" max="9999-12-31" name="from" label={t('common.periodFrom')} value={readParameter('from')} />
        <Field type="date" max="9999-12-31" name="to" label={t('audit.history.to')} value={readParameter('to')} />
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
  const noteOtherDay = (entry: Entry) => {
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
          note: noteOtherDay,
          place: 'brief',
        },
      }}
    />
  );
}
