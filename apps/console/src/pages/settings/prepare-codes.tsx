// The form in which an officer chooses who needs a code to sign in.
import { indexBy } from '@jointly/kernel';
import { Card, Input, Table } from '../../components';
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
 * The form to ask for codes. The parameter `all` of the address offers and ticks the `people`, or only the `members`, who
 * have not signed in yet.
 */
export function Prepare({ data, sheets }: PrepareProps) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  const ticked = address.searchParams.get('all');
  const signedIn = new Set(data.signInProgress?.persons.map(({ id }) => id));
  const offered = listPeopleNeedingCodes(visit, data, sheets).filter(
    ({ isOfficer }) => ticked !== 'members' || !isOfficer,
  );
  const notSignedIn = offered.filter(({ id }) => !signedIn.has(id));
  const rows = ticked ? notSignedIn : offered;
  return (
    <>
      <Card title={t('people.codes.choosePeople')} note={t('people.codes.twoPeopleHelp')}>
        <Search found={rows.length} />
        {!ticked && notSignedIn.length > 0 && (
          <p>
            <a href={withParameter(visit, 'all', 'people')}>
              {t('people.codes.selectLacking', { count: notSignedIn.length })}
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
            isTicked: ticked === 'people' || ticked === 'members',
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
              <button class="primary">{t('people.codes.submit')}</button>
            </>
          }
          columns={{
            name: {
              label: t('common.name'),
              value: 'name',
              note: (person) =>
                joinWithCommas(person.description, signedIn.has(person.id) && t('people.codes.hasSignedIn')),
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
  readonly description: string;
  readonly isOfficer: boolean;
}

/** The people who will get a code, or have one that they have not used. */
function listIdsWithCode({ codes, persons }: Sheet): string[] {
  if (!codes) return persons.map(({ id }) => id);
  return codes.filter(({ hasSignedIn }) => !hasSignedIn).flatMap(({ person }) => person?.id ?? []);
}

/** Officers and delegates of members, without the viewer and people who have a code already. */
function listPeopleNeedingCodes(visit: MemberVisit, data: Data, sheets: readonly Sheet[]): Choosable[] {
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
  const people: Choosable[] = [];
  for (const { person, description, isOfficer } of [...officers, ...delegates]) {
    if (!person || excludedIds.has(person.id)) continue;
    people.push({ id: person.id, name: format.name(person), description, isOfficer });
  }
  // A person with several roles or mandates is listed once.
  return [...indexBy(people, 'id').values()];
}
