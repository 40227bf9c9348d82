import type { ResultOf } from 'gql.tada';
import { groupBy } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { SelectField, MutationForm } from '../../forms';
import { keepsBooks, type MemberVisit } from '../../visit';
import { changeFields, Changes } from '../changes';
import { RejectForm } from '../decisions';
import type { Sheet } from './approve-codes';
import { AllOrNone } from './search';

/** What one person entered about people, for the second person to check. */
export const waitingFields = graphql(
  `
    fragment WaitingFields on Proposal {
      id
      kind
      proposedAt
      proposedBy {
        id
        name
      }
      supplier {
        name
      }
      person {
        id
        name
      }
      evidence {
        path
      }
      ...ChangeFields
    }
  `,
  [changeFields],
);

type Waiting = ResultOf<typeof waitingFields>;
const kinds = ['MANDATE', 'ROLE', 'LOGIN', 'CONTACT', 'CORRECTION'] as const;
type Kind = (typeof kinds)[number];

interface ConfirmProps {
  readonly visit: MemberVisit;
  readonly all: readonly Waiting[];
  /** The codes that people got or will get. */
  readonly sheets: readonly Sheet[];
}

/**
 * New delegates, roles, logins, names and contacts that wait for a second person. Those that were entered together are
 * confirmed together.
 */
export function Confirm({ all, ...props }: ConfirmProps) {
  const groups = groupBy(all, (one) => [one.kind, one.proposedBy?.id, one.evidence?.path].join(' '));
  return (
    <>
      {[...groups.values()].flatMap((group) => {
        const kind = kinds.find((one) => one === group[0]!.kind);
        return kind ? [<Group {...props} kind={kind} group={group} />] : [];
      })}
    </>
  );
}

interface GroupProps extends Omit<ConfirmProps, 'all'> {
  readonly kind: Kind;
  readonly group: readonly Waiting[];
}

/** People with a tick box each. `requestsIn` turns the fields `each.decisions.…` into a decision on each ticked one. */
function Group({ visit, kind, group, sheets }: GroupProps) {
  const { t, format, address } = visit;
  const isTicked = address.searchParams.get('all') !== 'none';
  const [{ proposedBy, proposedAt, evidence }] = group as [Waiting];
  const nameOf = (one: Waiting): string => (one.person ?? one.supplier)?.name ?? t('common.erasedName');
  return (
    <section>
      <h2>{t(`people.confirm.kinds.${kind}`, { count: group.length })}</h2>
      <p class="small">
        {t('people.confirm.enteredBy', {
          name: proposedBy?.name ?? t('common.erasedName'),
          day: format.day(proposedAt),
        })}
      </p>
      {evidence?.path && (
        <p>
          <a href={evidence.path}>{t('people.confirm.viewList')}</a>
        </p>
      )}
      {kind === 'ROLE' && keepsBooks(visit) && <CodesFirst visit={visit} group={group} sheets={sheets} />}
      {group.length > 1 && <AllOrNone visit={visit} isTicked={isTicked} />}
      <MutationForm mutation="decide">
        <ul class="rows large who">
          {group.map((one, index) => (
            <li>
              <label>
                <input
                  type="checkbox"
                  name={`each.decisions.${index}.`}
                  value={`proposalId=${one.id}&verdict=FOR`}
                  checked={isTicked}
                />
                {nameOf(one)}
              </label>
              <Changes of={one} />
            </li>
          ))}
        </ul>
        <div class="foot">
          <button class="do">
            {group.length === 1 ? t('people.confirm.task', { count: 1 }) : t('people.confirm.submit')}
          </button>
        </div>
      </MutationForm>
      <RejectForm title={t('people.confirm.reject')}>
        <SelectField
          name="decisions.0.proposalId"
          label={t('people.officers.person')}
          options={Object.fromEntries(group.map((one) => [one.id, nameOf(one)]))}
        />
      </RejectForm>
    </section>
  );
}

/**
 * Asks for sign-in codes for new officers before their roles are confirmed. Two officers each send one half of a code.
 * An officer whose role passes to the new one can't do this any more after the confirmation.
 */
function CodesFirst({ visit: { t, format, linkTo }, group, sheets }: Omit<GroupProps, 'kind'>) {
  const peopleWithCode = new Set(sheets.flatMap(({ persons }) => persons.map(({ id }) => id)));
  const people = group.flatMap(({ person }) => (person && !peopleWithCode.has(person.id) ? [person] : []));
  if (people.length === 0) return null;
  return (
    <MutationForm mutation="prepareSignInSheet" then={linkTo('people', 'codes')}>
      {people.map(({ id }) => (
        <input type="hidden" name="personIds" value={id} />
      ))}
      <p class="small">
        {t('people.confirm.codeFirst', {
          names: format.list(people.map(({ name }) => name ?? t('common.erasedName'))),
        })}
      </p>
      <button>{t('people.codes.submit')}</button>
    </MutationForm>
  );
}
