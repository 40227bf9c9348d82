import { countryOf } from '@jointly/contacts';
import type { UnreadableReason } from '@jointly/tables';
import { graphql } from '../../api/graphql';
import { Field, MutationForm, EvidenceField } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { useVisit, type MemberVisit } from '../../visit';
import { membersIn, type ListedMember, type MemberList } from './member-list';
import { joinWithCommas } from '../../texts/join-with-commas';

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

/** Enters members from the association's own list: upload or paste it, check it, and enter it with one button. */
export async function importMembers(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const { association, clusters } = await visit.query(document, {});
  const content = contentOf(visit.form);
  const listOrFault = refusedList(visit.form) ?? (content ? await readList(visit, content, association!) : undefined);
  return {
    title: t('people.import.title'),
    body: (
      <>
        <PageHeader back={[linkTo('members'), t('people.members.title')]} title={t('people.import.title')} />
        {typeof listOrFault === 'string' && <p class="alert">{t(`people.import.unreadable.${listOrFault}`)}</p>}
        {typeof listOrFault === 'object' ? (
          <Preview visit={visit} list={listOrFault} isFirst={clusters?.totalCount === 0} />
        ) : (
          <ListForm visit={visit} />
        )}
      </>
    ),
  };
}

/** An uploaded file, or pasted cells. */
function contentOf(form: FormData | undefined): File | string | undefined {
  const file = form?.get('file');
  if (file instanceof File && file.size > 0) return file;
  return (form?.get('cells') as string | null) || undefined;
}

/**
 * A list that could not be entered. It is shown again without the rows that were wrong, since these were reported
 * before.
 */
function refusedList(form: FormData | undefined): MemberList | undefined {
  const parts = (form?.getAll('packed.members') ?? []) as string[];
  const members = parts.flatMap((part) => JSON.parse(part) as Omit<ListedMember, 'row'>[]);
  return parts.length > 0
    ? { members: members.map((one, index) => ({ ...one, row: index + 1 })), wrong: [], notTaken: [] }
    : undefined;
}

/** The API takes 2,000 members at once. There may be a title and empty rows above them. */
const mostRows = 2_100;

type Unreadable = UnreadableReason | 'NO_TABLE';

async function readList(
  { tableOf }: MemberVisit,
  content: File | string,
  association: Parameters<typeof countryOf>[0],
): Promise<MemberList | Unreadable> {
  const table = await tableOf(content);
  if ('reason' in table) return table.reason as Unreadable;
  if (table.rows.length > mostRows) return 'TOO_MANY_ROWS';
  return membersIn(table.rows, countryOf(association)) ?? 'NO_TABLE';
}

function ListForm({ visit: { t, form } }: { readonly visit: MemberVisit }) {
  return (
    <form method="post" encType="multipart/form-data" class="paste">
      <label for="file">{t('people.import.file')}</label>
      <input type="file" id="file" name="file" accept=".xlsx,.csv,.txt,.tsv" />
      <label for="cells">{t('people.import.paste')}</label>
      <textarea id="cells" name="cells" rows={8} spellcheck={false}>
        {form?.get('cells') as string | null}
      </textarea>
      <button class="do">{t('people.import.preview')}</button>
      <p class="small">{t('people.import.help')}</p>
    </form>
  );
}

interface PreviewProps {
  readonly visit: MemberVisit;
  readonly list: MemberList;
  /** Whether the association has no members yet. The form then asks for their sector. */
  readonly isFirst: boolean;
}

const isNumbered = ({ registrationNumber }: ListedMember): boolean => registrationNumber !== undefined;

/** The members as JSON for the form, without their rows in the spreadsheet. */
const packed = (members: readonly ListedMember[]): string =>
  JSON.stringify(members.map(({ row: _, ...member }) => member));

/** Cells of the list that can't be used, each with the reason. */
function WrongCells({ cells }: { readonly cells: MemberList['wrong'] }) {
  const { t } = useVisit();
  return (
    <>
      <h3>{t('people.import.problemCount', { count: cells.length })}</h3>
      <ul class="rows">
        {cells.map(({ cell, holds, why, sameAs }) => (
          <li>
            <span>
              <b>{t('people.import.cell', { cell })}</b> {holds}
              <small>
                {t(`people.import.problems.${why}`)}{' '}
                {sameAs !== undefined && t('people.import.seeRow', { row: sameAs })}
              </small>
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}

/** The members that were found in the list, and the form that enters them. */
function Preview({ visit: { t, linkTo }, list: { members, wrong, notTaken }, isFirst }: PreviewProps) {
  const withoutNumber = members.filter((one) => !isNumbered(one));
  // The form asks about members without a number, so their cells are not reported.
  const reportedCells = wrong.filter(({ why }) => why !== 'NO_NUMBER');
  return (
    <div class="side">
      <section>
        <h2>{t('people.import.foundCount', { count: members.length })}</h2>
        {notTaken.length > 0 && (
          <p>
            {t('people.import.ignoredColumns', {
              columns: joinWithCommas(
                ...notTaken.map(({ heading, column }) => heading || t('people.import.column', { column })),
              ),
            })}
          </p>
        )}
        {reportedCells.length > 0 && <WrongCells cells={reportedCells} />}
        {/* The next page asks for codes to sign in, with all members ticked. */}
        <MutationForm mutation="registerEnterprises" then={`${linkTo('people', 'codes')}?all=members`} class="stack">
          <input type="hidden" name="packed.members" value={packed(members.filter(isNumbered))} />
          {isFirst && <Field name="sector" label={t('people.members.sector')} required />}
          {withoutNumber.length > 0 && (
            <p>
              <label>
                <input type="checkbox" name="packed.members" value={packed(withoutNumber)} checked />{' '}
                {t('people.import.withoutNumber', { count: withoutNumber.length })}
              </label>
            </p>
          )}
          <EvidenceField label={t('people.import.paper')} required />
          <p class="small">{t('people.import.paperHelp')}</p>
          <button class="do">{t('people.import.submit', { count: members.length })}</button>
        </MutationForm>
        <p>
          <a href={linkTo('members', 'import')}>{t('people.import.chooseAnother')}</a>
        </p>
      </section>
      <ul class="rows">
        {members.map(({ name, person, phones, village, registrationNumber }) => (
          <li>
            <span>
              {name}
              <small>{joinWithCommas(person, village, registrationNumber)}</small>
            </span>
            <span>{phones.join(' ')}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
