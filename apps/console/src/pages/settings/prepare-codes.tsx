// The form in which an officer chooses who needs a code to sign in.
import { indexBy } from '@jointly/kernel';
import { Button, Card, Input, Table } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { withParameter, useMemberVisit, type MemberVisit } from '../../visit';
import type { Sheet } from '../../parts/approvals/approve-codes';
import { currentMandates } from '../../parts/members/current-mandates';
import { NextNames, Search } from '../../parts/pickers/search';
import { tellApart } from './tell-apart';
import type { Data } from './codes.query';

interface PrepareProps {
  readonly data: Data;
  readonly sheets: readonly Sheet[];
}

/**
 * The form that requests sign-in codes. The address's parameter `all` narrows the list to those who have not signed in
 * yet, and ticks them. With `all=people`, the list has officers and members' delegates. With `all=members`, it has only
 * the delegates.
 */
export function Prepare({ data, sheets }: PrepareProps) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  const preselectedGroup = address.searchParams.get('all');
  const signedInIds = new Set(data.signInProgress?.persons.map(({ id }) => id));
  const candidates = listPeopleNeedingCodes(visit, data, sheets).filter(
    ({ isOfficer }) => preselectedGroup !== 'members' || !isOfficer,
  );
  const candidatesNotSignedIn = candidates.filter(({ id }) => !signedInIds.has(id));
  const rows = preselectedGroup ? candidatesNotSignedIn : candidates;
  const hasOtherPages = data.enterprises?.pageInfo.hasNextPage || address.searchParams.has('after');
  return (
    <>
      <Card title={t('people.codes.choosePeople')} note={t('people.codes.twoPeopleHelp')}>
        <Search found={rows.length} />
        {!preselectedGroup && candidatesNotSignedIn.length > 0 && (
          <p>
            <a href={withParameter(visit, 'all', 'people')}>
              {t('people.codes.selectLacking', { count: candidatesNotSignedIn.length })}
            </a>
          </p>
        )}
      </Card>
      {rows.length > 0 && (
        <Table
          name={t('people.codes.choosePeople')}
          rows={rows}
          pageSize={Infinity}
          select={{
            name: 'personIds',
            value: (person) => person.id,
            isTicked: preselectedGroup === 'people' || preselectedGroup === 'members',
            allLabel: hasOtherPages && t('table.selectAllOnPage'),
          }}
          form={{ mutation: 'prepareSignInSheet', then: address.pathname }}
          buttons={
            <>
              <Input
                name="expiresAt"
                day="end"
                label={t('people.codes.meeting')}
                hint={t('people.codes.meetingHelp')}
              />
              <Button look="primary">{t('people.codes.submit')}</Button>
            </>
          }
          columns={{
            name: {
              label: t('common.name'),
              value: 'name',
              note: (person) =>
                joinWithCommas(person.description, signedInIds.has(person.id) && t('people.codes.hasSignedIn')),
            },
          }}
        />
      )}
      <NextNames page={data.enterprises} />
    </>
  );
}

interface Candidate {
  readonly id: string;
  readonly name: string;
  /** The person's role, or what tells the delegate of a member apart from others. */
  readonly description: string;
  readonly isOfficer: boolean;
}

/**
 * Lists the ids of the people on a sheet who wait for a code, or have an unused one. A sheet is one request for codes,
 * and has no codes until it is approved.
 */
function listIdsWithCode({ codes, persons }: Sheet): string[] {
  if (!codes) return persons.map(({ id }) => id);
  return codes.filter(({ hasSignedIn }) => !hasSignedIn).flatMap(({ person }) => person?.id ?? []);
}

/** Officers and delegates of members, without the viewer and people who have a code already. */
function listPeopleNeedingCodes(visit: MemberVisit, data: Data, sheets: readonly Sheet[]): Candidate[] {
  const { t, format, who, address } = visit;
  const excludedIds = new Set([who.me?.person?.id, ...sheets.flatMap(listIdsWithCode)]);
  // The API searches only among members. So the officers are shown only without a search.
  const roles = address.searchParams.get('q') ? [] : (data.association?.roles ?? []);
  const officers = roles.map(({ person, role }) => ({ person, description: t(`code.role.${role}`), isOfficer: true }));
  const delegates = (data.enterprises?.nodes ?? []).flatMap((firm) =>
    currentMandates(visit, firm).map(({ person }) => ({
      person,
      description: tellApart(t, person, [firm]),
      isOfficer: false,
    })),
  );
  const people: Candidate[] = [];
  for (const { person, description, isOfficer } of [...officers, ...delegates]) {
    if (!person || excludedIds.has(person.id)) continue;
    people.push({ id: person.id, name: format.name(person), description, isOfficer });
  }
  // A person with several roles or mandates is listed once.
  return [...indexBy(people, 'id').values()];
}
