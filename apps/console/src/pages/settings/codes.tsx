import { orThrow } from '@jointly/kernel';
import { renderSVG } from 'uqr';
import { Card, EmptyState, Notice, Table } from '../../components';
import type { PageContent } from '../../frame';
import { identifySheet } from '../../cookies/sent-sheets';
import { isCoordinator, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { representedBy, type Sheet } from '../../parts/approvals/approve-codes';
import { Send } from '../../parts/members/send';
import { tellApart } from './tell-apart';
import { settingsPage } from './header';
import { codesDocument } from './codes.query';
import { Prepare } from './prepare-codes';
import { renderImportOutcome } from '../../parts/members/import-outcome';

const wholeCodeLength = 10;

/**
 * The page for sign-in codes. A coordinator or a treasurer chooses who needs a code, and a second person approves the
 * request. Each of the two then sends one half of every code, from their own phone or on paper. A sheet is one such
 * request with its codes.
 */
export async function codes(visit: MemberVisit): Promise<PageContent> {
  const { t, format, address, who } = visit;
  const data = await visit.query(codesDocument, {
    search: address.searchParams.get('q'),
    after: address.searchParams.get('after'),
  });
  // Codes that were requested with an API token are not split, so their `half` has the length of a whole code. Sheets
  // with such codes are not shown here.
  const hasWholeCodes = (sheet: Sheet) => sheet.codes?.[0]?.half.length === wholeCodeLength;
  const sheets = (data.signInSheets ?? []).filter((sheet) => !hasWholeCodes(sheet));
  // A sheet has no codes until another person has approved it.
  const ownUnapprovedSheets = sheets.filter(({ codes, preparedBy }) => !codes && preparedBy?.id === who.me?.person?.id);
  // An import leads here although the person did not ask for codes.
  const isAfterImport = address.searchParams.has('entered') && ownUnapprovedSheets.length === 0;
  return settingsPage(
    { title: t('people.codes.title') },
    <>
      {renderImportOutcome(visit)}
      {isAfterImport && (
        <p class="no-print">{t.rich('firstSteps.later', { a: (text) => <a href={visit.linkTo()}>{text}</a> })}</p>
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
      {isCoordinator(visit) && (
        <p class="no-print">
          <a href={visit.linkTo('members', 'signing-in')}>{t('signingIn.link')}</a>
        </p>
      )}
    </>,
  );
}

/**
 * The button with which the viewer notes that they have sent their halves, which ends that task. The note is kept in a
 * cookie of this browser, and `sentSheets` lists the sheets in that cookie.
 */
function MarkAsSent({ sheets }: { readonly sheets: readonly Sheet[] }) {
  const { t, sentSheets = [] } = useMemberVisit();
  const ids = sheets
    .filter(({ codes }) => codes?.some(({ hasSignedIn, isSent }) => !hasSignedIn && !isSent))
    .map(identifySheet);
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
  const unusedCodes = codes.filter(({ hasSignedIn }) => !hasSignedIn);
  const failedCount = unusedCodes.filter(({ hasFailed }) => hasFailed).length;
  const signedInCount = codes.length - unusedCodes.length;
  const halves = unusedCodes.map(({ half, person, isSent }) => ({
    half,
    isSent,
    person,
    name: format.name(person),
    about: tellApart(t, person, representedBy(sheet, person?.id)),
    // Several people may share a phone, so the link says whose half this is, by the end of the person's id. These
    // characters reveal nothing else about the person.
    link: `${address.origin}/enter/${half}?of=${person?.id.slice(-6) ?? ''}`,
  }));
  if (halves.length === 0)
    return <Notice tone="good">{t('people.codes.signedInCount', { count: signedInCount, all: codes.length })}</Notice>;
  return (
    <>
      {failedCount > 0 && <Notice tone="bad">{t('people.codes.failed', { count: failedCount })}</Notice>}
      <Table
        name={t('people.codes.title')}
        title={t('people.codes.sendHelp', { day: format.lastDay(orThrow(sheet.expiresAt, 'the expiry of the codes')) })}
        note={signedInCount > 0 && t('people.codes.signedInCount', { count: signedInCount, all: codes.length })}
        rows={halves}
        pageSize={Infinity}
        columns={{
          name: { label: t('common.name'), value: 'name', note: ({ about }) => about },
          send: {
            label: t('people.codes.send'),
            place: 'end',
            cell: ({ person, name, link, isSent }) =>
              isSent ? (
                t('people.codes.sentByServer')
              ) : (
                <Send
                  isInRow
                  to={person}
                  text={t('people.codes.message', { name, association: who.association?.name ?? '', link })}
                  subject={t('signIn.title')}
                />
              ),
          },
        }}
      />
      {halves.some(({ isSent }) => isSent) && <Notice>{t('people.codes.ifNotArrived')}</Notice>}
      <details>
        <summary>{t('people.codes.print')}</summary>
        <ul class="codes">
          {halves.map(({ half, name, about, link }) => (
            <PrintedStrip half={half} name={name} about={about} link={link} />
          ))}
        </ul>
      </details>
    </>
  );
}

/** One person's half of a code on paper, with its link as a QR code. */
function PrintedStrip({ half, name, about, link }: Readonly<Record<'half' | 'name' | 'about' | 'link', string>>) {
  return (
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
  );
}
