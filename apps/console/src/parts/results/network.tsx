// Who works with whom in a cluster, and who is not linked yet.
import type { ResultOf } from 'gql.tada';
import { orderBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Card, Columns, Facts, Stack, type WithChildren } from '../../components';
import { actionsOfEach, Links } from '../../components/links';
import { useMemberVisit } from '../../visit';

/** Only coordinators and treasurers get the `enterprises`. */
export const tieFields = graphql(`
  fragment TieFields on Ties {
    members
    linked
    enterprises {
      id
      name
    }
    actions {
      action {
        id
      }
      places
    }
    partners {
      role
      supplier {
        name
      }
      actions {
        id
      }
    }
  }
`);

export const networkDocument = graphql(
  `
    query ResultTies($id: ID!, $start: DateTime!, $end: DateTime!) {
      cluster(id: $id) {
        ties(start: $start, end: $end) {
          ...TieFields
        }
      }
    }
  `,
  [tieFields],
);

const mostListed = 40;

interface NetworkProps extends WithChildren {
  readonly of: ResultOf<typeof tieFields>;
}

export function Network({ of, children }: NetworkProps) {
  const { t, format, linkTo } = useMemberVisit();
  const actions = of.actions.map(({ places }) => places);
  const actionsByMember = actionsOfEach(of.members, actions);
  const members = of.enterprises.map(({ id, name }, place) => ({
    link: <a href={linkTo('members', id)}>{format.name(name)}</a>,
    count: actionsByMember[place]!.size,
  }));
  const active = members.filter(({ count }) => count > 0);
  const mostActive = orderBy(active, ['count'], ['desc']);
  const unlinked = members.filter(({ count }) => count === 0);
  const listed = (some: typeof members) => some.map(({ link }, place) => [place > 0 && ', ', link]);
  const partners = of.partners.map(({ role, supplier, actions: partnerActions }) => ({
    name: format.name(supplier),
    role: t(`programme.partners.${role}`),
    places: new Set(
      of.actions.flatMap(({ action, places }) => (partnerActions.some(({ id }) => id === action?.id) ? places : [])),
    ),
  }));
  const linked = t('programme.cycle.linked', { linked: format.number(of.linked), members: format.number(of.members) });
  return (
    <Card id="network" title={t('results.network')} note={linked}>
      <Links
        names={actionsByMember.map((_, place) => of.enterprises[place]?.name ?? undefined)}
        actions={actions}
        partners={partners}
      />
      <Columns>
        {mostActive.length > 0 && (
          <Stack isTight>
            <h3>{t('results.mostActive')}</h3>
            <p>{listed(mostActive.slice(0, 5))}</p>
          </Stack>
        )}
        {unlinked.length > 0 && (
          <Stack isTight>
            <h3>{t('results.notLinked', { count: unlinked.length })}</h3>
            <p>
              {listed(unlinked.slice(0, mostListed))}
              {unlinked.length > mostListed && ` ${t('results.andMore', { count: unlinked.length - mostListed })}`}
            </p>
          </Stack>
        )}
        {partners.length > 0 && (
          <Stack isTight>
            <h3>{t('programme.partners.title')}</h3>
            <Facts of={partners.slice(0, mostListed).map(({ name, role }) => [name, role])} />
          </Stack>
        )}
      </Columns>
      {children}
    </Card>
  );
}
