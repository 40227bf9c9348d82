// One network: its members and its leader. A coordinator enters both from signed papers.
import { orThrow } from '@jointly/kernel';
import { compact } from 'es-toolkit';
import { graphql, type ResultField } from '../../api/graphql';
import { Button, Checkbox, EmptyState, FieldGroup, Input, MenuForm, Row, Table } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { currentMandates } from '../../parts/members/current-mandates';
import { membersByName } from '../../parts/pickers/members-by-name';
import { loadNetworks, hasLeader, describeLeadership, type Network } from './networks';
import { allScopes } from './officer-as-delegate';
import { withHeader } from '../../parts/page-content';

const document = graphql(`
  query NetworkMembers($id: ID!) {
    network(id: $id) {
      enterprises {
        id
        name
        mandates {
          end
          endedAt
          person {
            id
            name
          }
        }
      }
    }
  }
`);

type Members = ResultField<typeof document, 'network'>['enterprises'];

export async function network(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const networks = await loadNetworks(visit);
  const shownNetwork = networks.find((candidate) => candidate.id === id);
  if (!shownNetwork) return undefined;
  const members = (await visit.query(document, { id })).network?.enterprises ?? [];
  const branches = networks.filter(({ parent }) => parent?.id === id);
  const candidates = isCoordinator(visit) ? await membersByName(visit) : [];
  const membersOutsideNetwork = candidates.filter((candidate) => !members.some((member) => member.id === candidate.id));
  return withHeader(
    {
      back: [linkTo('members', 'networks'), t('people.networks.title')],
      title: shownNetwork.name,
      note: describeLeadership(visit, shownNetwork),
    },
    <>
      <Table
        id="members"
        name={t('common.members')}
        title={t('people.members.count', { count: shownNetwork.members })}
        rows={members}
        columns={{
          name: {
            label: t('common.name'),
            value: format.name,
            href: (member) => linkTo('members', member.id),
          },
        }}
        menu={
          isCoordinator(visit) && ((member: Members[number]) => <LeaveForm networkId={id} enterpriseId={member.id} />)
        }
        empty={<EmptyState icon="people" title={t('people.members.empty')} />}
      />
      {isCoordinator(visit) && members.length + branches.length > 0 && (
        <NetworkForms of={shownNetwork} members={members} branches={branches} />
      )}
      {membersOutsideNetwork.length > 0 && (
        <Table
          id="others"
          title={t('people.networks.addMembers')}
          rows={membersOutsideNetwork}
          hasSearch
          columns={{ name: { label: t('common.name'), value: format.name } }}
          // Each ticked row is sent as a request of its own, with the row's `enterpriseId`. The name `each..*.` says
          // so.
          select={{ name: 'each..*.', value: (member) => `enterpriseId=${member.id}` }}
          form={{ mutation: 'joinNetwork', values: { networkId: id } }}
          buttons={
            <>
              <Input name="evidence" label={t('approval.signedList')} required />
              <Button look="primary">{t('people.networks.addSelected')}</Button>
            </>
          }
        />
      )}
    </>,
  );
}

function LeaveForm(values: Readonly<Record<'networkId' | 'enterpriseId', string>>) {
  const { t } = useMemberVisit();
  return (
    <MenuForm title={t('people.networks.leave')} mutation="leaveNetwork" values={values} isDangerous>
      <Input name="evidence" label={t('people.members.paper')} hint={t('people.networks.leavePaperHelp')} required />
    </MenuForm>
  );
}

interface ChangesProps {
  readonly of: Network;
  readonly members: Members;
  /** The smaller networks that belong to this one. */
  readonly branches: readonly Network[];
}

/**
 * The forms that record the election or dismissal of the leader. The leader must be a contact person of one of
 * the members, or lead one of the smaller networks.
 */
function NetworkForms({ of: changedNetwork, members, branches }: ChangesProps) {
  const visit = useMemberVisit();
  const { t, who } = visit;
  const { currency } = orThrow(who.association, 'the association');
  const values = { networkId: changedNetwork.id };
  const people = [
    ...members.flatMap((member) => currentMandates(visit, member).map(({ person }) => person)),
    ...branches.map(({ leader }) => leader),
  ];
  const candidates = compact(people).filter(({ name }) => name);
  return (
    <Row>
      <MenuForm
        title={t('people.networks.elect')}
        mutation="electLeader"
        values={values}
        submit={t('people.networks.electSubmit')}
        button={hasLeader(visit, changedNetwork) ? undefined : 'primary'}
      >
        <Input name="personId" label={t('change.field.leader_personId')} options={candidates} blank="–" required />
        <FieldGroup label={t('people.networks.scopes')}>
          {allScopes.map((scope) => (
            <Checkbox name="scopes" value={scope} checked={scope === 'COMMIT'}>
              {t(`code.${scope}`)}
            </Checkbox>
          ))}
        </FieldGroup>
        <Input
          name="most"
          label={t('people.networks.most', { currency })}
          hint={t('people.networks.mostHelp')}
          currency={currency}
        />
        <Input name="end" day="end" label={t('people.networks.termEnds')} />
        <Input name="evidence" label={t('people.networks.minutes')} />
      </MenuForm>
      {hasLeader(visit, changedNetwork) && (
        <MenuForm
          title={t('people.networks.dismiss')}
          mutation="dismissLeader"
          values={values}
          note={describeLeadership(visit, changedNetwork)}
          isDangerous
        />
      )}
    </Row>
  );
}
