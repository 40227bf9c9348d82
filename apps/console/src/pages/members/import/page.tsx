// Imports members from the association's own list: upload or paste it, check what it changes, and enter it.
import { orThrow } from '@jointly/kernel';
import { wordsOf } from '@jointly/tables';
import { sortBy } from 'es-toolkit';
import { countryOf } from '@jointly/contacts';
import { graphql } from '../../../api/graphql';
import { Input, Notice } from '../../../components';
import { ListForm } from '../../../parts/lists/list-form';
import { ListPreview } from '../../../parts/lists/list-preview';
import { loadList } from '../../../parts/lists/load-list';
import { linkToHomeAfterImport } from '../../../parts/members/import-outcome';
import { Cluster, loadClusters } from '../../../parts/pickers/clusters';
import type { Page } from '../../../page';
import type { MemberVisit } from '../../../visit';
import { compareMembers, type Compared } from './changes';
import { listOpenQuestions, mayBeOfficer, memberColumns } from './columns';
import { members } from './member-list';
import { linkToCodesForAll, importProgress, loadLatestImport, linkToProgress } from './progress';
import { withHeader } from '../../../parts/page-content';

const document = graphql(`
  query BeforeImport {
    association {
      timeZone
      locale
    }
  }
`);

/**
 * Up to this many members are imported before the next page is shown. A longer import gets a page with its progress.
 */
const maxRowsWithoutProgress = 100;

export const importMembers: Page = async (visit, step) => {
  const { t, linkTo } = visit;
  const latestImport = visit.form ? null : await loadLatestImport(visit);
  // Whoever comes back sees the import that is running, and not the form to start it again.
  if (step === 'progress' || latestImport?.status === 'RUNNING') return importProgress(visit, latestImport);
  // The result is undefined until a list is sent. It is a message if the list is refused.
  const previewOrFault = visit.form && (await loadPreview(visit));
  const isPreview = typeof previewOrFault === 'object';
  return withHeader(
    { back: [linkTo('members'), t('common.members')], title: t('people.import.title'), isNarrow: !isPreview },
    <>
      {latestImport?.status === 'STOPPED' && <Notice tone="bad">{t('people.import.progress.stopped')}</Notice>}
      {isPreview ? (
        previewOrFault
      ) : (
        <ListForm label={t('people.import.file')} hint={t('people.import.help')} fault={previewOrFault} />
      )}
    </>,
  );
};

/** The order in which the preview shows rows, by their outcome. LEFT means that the row names a former member. */
const outcomes = ['UNCLEAR', 'CHANGED', 'NEW', 'LEFT', 'UNCHANGED'];

/** Returns the preview of the list that was sent, or else the fault that kept it from being read. */
async function loadPreview(visit: MemberVisit) {
  const { t } = visit;
  const { association } = await visit.query(document);
  const clusters = await loadClusters(visit);
  const country = countryOf(orThrow(association, 'the association'));
  // The API takes 2,000 members at once.
  const list = await loadList(visit, members, country, { mostRows: 2_000 });
  const isFault = typeof list !== 'object';
  if (isFault) return list;
  const comparedRows = await compareMembers(visit, list);
  const unreadRows = list.rows.filter(({ value }) => !value).map((row) => ({ ...row, value: undefined }));
  const rowsWithOutcome = (...wanted: Compared['outcome'][]) =>
    comparedRows.filter(({ value }) => wanted.includes(value.outcome));
  const count = (outcome: Compared['outcome']) => rowsWithOutcome(outcome).length;
  const membersToEnter = rowsWithOutcome('NEW', 'CHANGED').map(({ value }) => value.input);
  // An unchanged namesake is sent too, since its number shows that the other row is somebody else.
  const names = new Set(membersToEnter.map(({ name }) => wordsOf(name)));
  const namesakes = rowsWithOutcome('UNCHANGED', 'LEFT')
    .map(({ value }) => value.input)
    .filter(({ name, memberNumber }) => memberNumber && names.has(wordsOf(name)));
  const sentMembers = [...membersToEnter, ...namesakes];
  const sortedRows = sortBy(comparedRows, [({ value }) => outcomes.indexOf(value.outcome)]);
  // Without an answer, an officer would be entered again as another person.
  const needsAnswer = rowsWithOutcome('NEW', 'CHANGED').some(({ value }) => mayBeOfficer(value));
  const isLong = membersToEnter.length > maxRowsWithoutProgress;
  const namesPeople = membersToEnter.some(({ person, phones, email }) => person || email || phones.length > 0);
  const nextPage = namesPeople ? linkToCodesForAll(visit) : linkToHomeAfterImport(visit);
  return (
    <ListPreview
      of={{ ...list, rows: [...sortedRows, ...unreadRows] }}
      rowQuestions={sortedRows.flatMap((row) => listOpenQuestions(t, row))}
      columns={memberColumns(t)}
      tellsMore={({ value }) => value.differences.length + value.likeOfficers.length > 0 || Boolean(value.answer)}
      title={t('people.import.foundCount', { count: comparedRows.length })}
      mutation="registerEnterprises"
      then={isLong ? linkToProgress(visit, sentMembers.length) : nextPage}
      done={isLong ? t('people.import.progress.started') : undefined}
      // The rows travel as JSON in one field, which is unpacked into the list `members` when the form is sent.
      values={{ 'packed.members': JSON.stringify(sentMembers), ...(isLong && { showsProgress: 'true' }) }}
      submit={membersToEnter.length > 0 && !needsAnswer && t('people.import.submit', { count: membersToEnter.length })}
    >
      <p>
        {t('people.import.summary', { added: count('NEW'), changed: count('CHANGED'), unchanged: count('UNCHANGED') })}
      </p>
      {count('UNCLEAR') > 0 && (
        <Notice tone="wait">{t('people.import.unanswered', { count: count('UNCLEAR') })}</Notice>
      )}
      {count('LEFT') > 0 && <Notice>{t('people.import.leftHelp')}</Notice>}
      {clusters.length === 0 && <Input name="sector" required />}
      <Cluster of={clusters} />
      {namesPeople && (
        <Input name="evidence" label={t('people.import.paper')} hint={t('people.import.paperHelp')} required />
      )}
    </ListPreview>
  );
}
