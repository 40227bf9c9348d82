import type { ResultOf } from 'gql.tada';
import { renderSVG } from 'uqr';
import { indexBy } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Card, EmptyState, Input, Notice, Table } from '../../components';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { keepsBooks, withParameter, useMemberVisit, type MemberVisit } from '../../visit';
import { representedBy, sheetFields, type Sheet } from '../../parts/approvals/approve-codes';
import { currentMandates } from '../../parts/members/current-mandates';
import { NextNames, Search } from '../../parts/pickers/search';
import { Send } from '../../parts/members/send';
import { tellApart } from './tell-apart';
import { settingsPage } from './header';

const document = graphql(
  `
    query Codes($search: String, $after: String) {
      association {
        roles {
          role
          person {
            id
            name
          }
        }
      }
      enterprises(first: 100, after: $after, membership: MEMBER, search: $search, byName: true) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          name
          memberNumber
          mandates {
            end
            endedAt
            person {
              id
              name
              phone
            }
          }
        }
      }
      signInSheets {
        ...SheetFields
      }
      signInProgress {
        persons {
          id
        }
      }
      expiredSignInCodes {
        expiredAt
        persons {
          id
        }
      }
    }
  `,
  [sheetFields],
);

type Data = ResultOf<typeof document>;

/**
 * Codes to sign in. A coordinator or a treasurer chooses who needs one, and another person agrees. Then each of them
 * sends one half of every code, from their own phone or on paper.
 */
export async function codes(visit: MemberVisit): Promise<PageContent> {
  const { t, format, address, who } = visit;
  const data = await visit.query(document, {
    search: address.searchParams.get('q'),
    after: address.searchParams.get('after'),
  });
  // Codes that were requested with an API token are whole, with ten letters. They are not shown here.
  const sheets = (data.signInSheets ?? []).filter(({ codes }) => codes?.[0]?.half.length !== 10);
  // A sheet has no codes until another person has approved it.
  const ownUnapprovedSheets = sheets.filter(({ codes, preparedBy }) => !codes && preparedBy?.id === who.me?.person?.id);
  // After a list was imported, the address says how many members it added and changed.
  const [entered, updated] = ['entered', 'updated'].map((name) => Number(address.searchParams.get(name)));
  return settingsPage(
    { title: t('people.codes.title') },
    <>
      {address.searchParams.has('entered') && (
        <Notice tone="good">{t('people.import.done', { entered: entered!, updated: updated! })}</Notice>
      )}
      {data.expiredSignInCodes && (
        <Notice>
          {t('people.codes.expired', {
            count: data.expiredSignInCodes.persons.length,
            day: format.day(data.expiredSignInCodes.expiredAt),
          })}
        </Notice>
      )}
      {ownUnapprovedSheets.map(({ persons }) => (
        <Notice tone="wait">{t('people.codes.awaitingApproval', { count: persons.length })}</Notice>
      ))}
      {sheets.map((sheet) => sheet.codes && <Halves sheet={sheet} />)}
      <MarkAsSent sheets={sheets} />
      {sheets.length === 0 && !keepsBooks(visit) && (
        <Card isFlush>
          <EmptyState icon="phone" title={t('people.codes.empty')} />
        </Card>
      )}
      {keepsBooks(visit) && <Prepare data={data} sheets={sheets} />}
    </>,
  );
}

function MarkAsSent({ sheets }: Pick<PrepareProps, 'sheets'>) {
  const { t, sentSheets = [] } = useMemberVisit();
  const ids = sheets.filter(({ codes }) => codes?.some(({ isUsed }) => !isUsed)).map(({ id }) => id);
  if (ids.length === 0) return null;
  if (ids.every((id) => sentSheets.includes(id))) return <Notice tone="good">{t('people.codes.markedSent')}</Notice>;
  return (
    <form method="post" class="no-print">
      {ids.map((id) => (
        <input type="hidden" name="sentSheet" value={id} />
      ))}
      <button>{t('people.codes.markSent')}</button>
    </form>
  );
}

/** The viewer's half of each unused code, with buttons to send it, and a sheet to print and cut into strips. */
function Halves({ sheet }: { readonly sheet: Sheet }) {
  const { t, format, address, who } = useMemberVisit();
  const codes = sheet.codes ?? [];
  const unused = codes.filter(({ isUsed }) => !isUsed);
  const signedIn = codes.length - unused.length;
  const all = unused.map(({ half, person }) => ({
    half,
    person,
    name: format.name(person),
    about: tellApart(t, person, representedBy(sheet, person?.id)),
    // Several people may share a phone, so the link contains the end of the person's id. It reveals nothing else.
    link: `${address.origin}/enter/${half}?of=${person?.id.slice(-6) ?? ''}`,
  }));
  if (all.length === 0)
    return <Notice tone="good">{t('people.codes.signedInCount', { count: signedIn, all: codes.length })}</Notice>;
  return (
    <>
      <Table
        name={t('people.codes.title')}
        title={t('people.codes.sendHelp', { day: format.lastDay(sheet.expiresAt!) })}
        note={signedIn > 0 && t('people.codes.signedInCount', { count: signedIn, all: codes.length })}
        rows={all}
        pageSize={Infinity}
        columns={{
          name: { label: t('common.name'), value: (one) => one.name, note: (one) => one.about },
          send: {
            label: t('people.codes.send'),
            place: 'end',
            cell: ({ person, name, link }) => (
              <Send
                to={person}
                text={t('people.codes.message', { name, association: who.association?.name ?? '', link })}
                subject={t('signIn.title')}
              />
            ),
          },
        }}
      />
      <details>
        <summary>{t('people.codes.print')}</summary>
        <ul class="codes">
          {all.map(({ half, name, about, link }) => (
            <li>
              <span dangerouslySetInnerHTML={{ __html: renderSVG(link, { border: 0 }) }} />
              <p>
                <b>{name}</b> <small>{about}</small>
                <br />
                <span class="code">{half}</span>
                <br />
                <small>{link}</small>
              </p>
            </li>
          ))}
        </ul>
      </details>
    </>
  );
}

interface PrepareProps {
  readonly data: Data;
  readonly sheets: readonly Sheet[];
}

/**
 * The form to ask for codes. The parameter `all` of the address offers and ticks the `people`, or only the `members`, who
 * have not signed in yet.
 */
function Prepare({ data, sheets }: PrepareProps) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  const ticked = address.searchParams.get('all');
  const signedIn = new Set(data.signInProgress?.persons.map(({ id }) => id));
  const offered = needingCodes(visit, data, sheets).filter(({ isOfficer }) => ticked !== 'members' || !isOfficer);
  const lacking = offered.filter(({ id }) => !signedIn.has(id));
  const all = ticked ? lacking : offered;
  return (
    <>
      <Card title={t('people.codes.choosePeople')} note={t('people.codes.twoPeopleHelp')}>
        <Search found={all.length} />
        {!ticked && lacking.length > 0 && (
          <p>
            <a href={withParameter(visit, 'all', 'people')}>
              {t('people.codes.selectLacking', { count: lacking.length })}
            </a>
          </p>
        )}
      </Card>
      {all.length > 0 && (
        <Table
          name={t('people.codes.choosePeople')}
          rows={all}
          pageSize={Infinity}
          select={{ name: 'personIds', value: (one) => one.id, isTicked: ticked === 'people' || ticked === 'members' }}
          form={{ mutation: 'prepareSignInSheet', then: address.pathname }}
          buttons={
            <>
              <Input
                name="expiresAt"
                day="end"
                label={t('people.codes.meeting')}
                hint={t('people.codes.meetingHelp')}
              />
              <button class="primary">{t('people.codes.submit')}</button>
            </>
          }
          columns={{
            name: {
              label: t('common.name'),
              value: (one) => one.name,
              note: (one) => joinWithCommas(one.as, signedIn.has(one.id) && t('people.codes.hasSignedIn')),
            },
          }}
        />
      )}
      <NextNames page={data.enterprises} />
    </>
  );
}

interface Choosable {
  readonly id: string;
  readonly name: string;
  /** The person's role, or what tells the delegate of a member apart from others. */
  readonly as: string;
  readonly isOfficer: boolean;
}

/** The people who will get a code, or have one that they have not used. */
const withCode = ({ codes, persons }: Sheet): string[] =>
  codes ? codes.flatMap(({ isUsed, person }) => (isUsed || !person ? [] : [person.id])) : persons.map(({ id }) => id);

/** Officers and delegates of members, without the viewer and people who have a code already. */
function needingCodes(visit: MemberVisit, data: Data, sheets: readonly Sheet[]): Choosable[] {
  const { t, format, who, address } = visit;
  const excludedIds = new Set([who.me?.person?.id, ...sheets.flatMap(withCode)]);
  // The API searches only among members. So the officers are shown only without a search.
  const officers = address.searchParams.get('q') ? [] : (data.association?.roles ?? []);
  const all = [
    ...officers.map(({ person, role }) => ({ person, as: t(`code.role.${role}`), isOfficer: true })),
    ...(data.enterprises?.nodes ?? []).flatMap((firm) =>
      currentMandates(visit, firm).map(({ person }) => ({
        person,
        as: tellApart(t, person, [firm]),
        isOfficer: false,
      })),
    ),
  ];
  const found = all.flatMap(({ person, ...of }) =>
    person && !excludedIds.has(person.id) ? [{ id: person.id, name: format.name(person), ...of }] : [],
  );
  return [...indexBy(found, 'id').values()];
}
