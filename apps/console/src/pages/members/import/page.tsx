// Imports members from the association's own list: upload or paste it, check what it changes, and enter it.
import { countryOf } from '@jointly/contacts';
import { tabbed, type Rows, type UnreadableReason } from '@jointly/tables';
import { graphql } from '../../../api/graphql';
import { Card, Columns, Field, Form, Input, Notice, Row, Stack, Alert } from '../../../components';
import { readText } from '../../../forms/form-text';
import { toFields, understandList } from '../../../parts/lists/choices';
import { ListCells, ListColumns, NotRead, PreviewForm } from '../../../parts/lists/preview';
import type { Page } from '../../../page';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { answerField, compareMembers, type Compared } from './changes';
import { Group, Questions } from './groups';
import { meanings, readMembers, type MemberList } from './member-list';
import { codesForAll, importProgress, latestImport, linkToProgress } from './progress';
import { withHeader } from '../../../parts/page-content';

const document = graphql(`
  query BeforeImport {
    association {
      timeZone
      locale
    }
    clusters(first: 1) {
      totalCount
    }
  }
`);

/** The API takes 2,000 members at once. There may be a title and empty rows above them. */
const [mostMembers, mostRows] = [2_000, 2_100];

/** A list of up to so many members is imported before the next page is shown. */
const mostWithoutProgress = 100;

export const importMembers: Page = async (visit, step) => {
  const { t, linkTo } = visit;
  const latest = visit.form ? null : await latestImport(visit);
  // Whoever comes back sees the import that is running, and not the form to start it again.
  if (step === 'progress' || latest?.status === 'RUNNING') return importProgress(visit, latest);
  const table = await readTable(visit);
  const content = typeof table === 'object' ? await preview(visit, table) : table;
  const isPreview = typeof content === 'object';
  return withHeader(
    { back: [linkTo('members'), t('common.members')], title: t('people.import.title'), isNarrow: !isPreview },
    <>
      {latest?.status === 'STOPPED' && <Notice tone="bad">{t('people.import.progress.stopped')}</Notice>}
      {isPreview ? content : <ListForm fault={content} />}
    </>,
  );
};

/** The rows of an uploaded file or of pasted cells. The preview sends them again with each form, so nothing is stored. */
async function readTable({ form, tableOf }: MemberVisit): Promise<Rows | UnreadableReason | undefined> {
  const file = form?.get('file');
  const content = file instanceof File && file.size > 0 ? file : form && readText(form, 'cells');
  if (!content) return undefined;
  const table = await tableOf(content);
  if ('reason' in table) return table.reason as UnreadableReason;
  return table.rows.length > mostRows ? 'TOO_MANY_ROWS' : table;
}

function ListForm({ fault }: { readonly fault: UnreadableReason | undefined }) {
  const { t } = useVisit();
  return (
    <>
      {fault && <Alert>{t(`list.unreadable.${fault}`)}</Alert>}
      <Card>
        <PreviewForm>
          <Field
            type="file"
            name="file"
            label={t('people.import.file')}
            hint={t('people.import.help')}
            accept=".xlsx,.xls,.csv,.txt,.tsv"
          />
          <Field name="cells" type="textarea" label={t('people.import.paste')} />
          <Row>
            <button class="primary">{t('common.preview')}</button>
          </Row>
        </PreviewForm>
      </Card>
    </>
  );
}

async function preview(visit: MemberVisit, { rows, ...notRead }: Rows) {
  const { t } = visit;
  const { association, clusters } = await visit.query(document);
  const country = countryOf(association!);
  const chosen = await understandList(visit, meanings, (choices) => readMembers(rows, country, choices).columns);
  const { members, wrong } = readMembers(rows, country, chosen.choices);
  if (members.length > mostMembers) return 'TOO_MANY_ROWS';
  const changes = await compareMembers(visit, members);
  const cells = `sep=\t\n${tabbed(rows)}`;
  return (
    <Columns hasAside isAsideFirst>
      <Stack>
        <Summary rows={changes} values={{ cells, ...toFields(chosen) }} isFirst={clusters?.totalCount === 0} />
      </Stack>
      <PreviewForm values={{ cells }}>
        <NotRead {...notRead} />
        {members.length === 0 && <Notice tone="wait">{t('people.import.noNames')}</Notice>}
        <Questions rows={changes} />
        <ListColumns of={chosen} meanings={t.labels('people.import.meanings', meanings)} />
        <ListCells of={chosen} wrong={listProblems(visit, wrong)} />
        {(['CHANGED', 'NEW', 'LEFT', 'UNCHANGED'] as const).map((outcome) => (
          <Group rows={changes} outcome={outcome} />
        ))}
      </PreviewForm>
    </Columns>
  );
}

/** A member without a registration number gets a member number, so that is no problem. */
const listProblems = ({ t }: MemberVisit, wrong: MemberList['wrong']) =>
  wrong.flatMap(({ cell, holds, why, sameAs }) => {
    if (why === 'NO_NUMBER') return [];
    const seeRow = sameAs === undefined ? '' : ` ${t('people.import.seeRow', { row: sameAs })}`;
    return { cell, holds, problem: t(`people.import.problems.${why}`) + seeRow };
  });

interface SummaryProps {
  readonly rows: readonly Compared[];
  /** What shows the same preview again if the API refuses the list. */
  readonly values: Readonly<Record<string, string>>;
  /** Whether the association has no members yet. The form then asks for their sector. */
  readonly isFirst: boolean;
}

/** What the list would change, and the form that enters it. */
function Summary({ rows, values, isFirst }: SummaryProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const count = (outcome: Compared['outcome']) => rows.filter((one) => one.outcome === outcome).length;
  const toEnter = rows.filter(({ outcome }) => outcome === 'NEW' || outcome === 'CHANGED').map(({ input }) => input);
  const answers = Object.fromEntries(rows.map(({ member, answer }) => [answerField(member), answer || undefined]));
  const isLong = toEnter.length > mostWithoutProgress;
  const another = <a href={linkTo('members', 'import')}>{t('people.import.chooseAnother')}</a>;
  return (
    <Card title={t('people.import.foundCount', { count: rows.length })} footer={another}>
      <p>
        {t('people.import.summary', { added: count('NEW'), changed: count('CHANGED'), unchanged: count('UNCHANGED') })}
      </p>
      {count('UNCLEAR') > 0 && (
        <Notice tone="wait">{t('people.import.unanswered', { count: count('UNCLEAR') })}</Notice>
      )}
      {toEnter.length > 0 && (
        <Form
          mutation="registerEnterprises"
          then={isLong ? linkToProgress(visit, toEnter.length) : codesForAll(visit)}
          done={isLong ? t('people.import.progress.started') : undefined}
          values={{
            ...values,
            ...answers,
            'packed.members': JSON.stringify(toEnter),
            ...(isLong && { showsProgress: 'true' }),
          }}
          submit={t('people.import.submit', { count: toEnter.length })}
        >
          {isFirst && <Input name="sector" label={t('people.members.sector')} required />}
          <Input name="evidence" label={t('people.import.paper')} hint={t('people.import.paperHelp')} />
        </Form>
      )}
    </Card>
  );
}
