import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Facts, Form, Input, Steps } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { keepsBooks, useVisit, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { membersByName } from '../../parts/pickers/members-by-name';

export const foundingFields = graphql(`
  fragment FoundingFields on Consortium {
    id
    title
    phase
    currency
    exchange {
      currency
      rate
      source
    }
    statutesVersion
    signatures {
      shares
      enterprise {
        id
        name
      }
    }
    rules {
      rule
      value
      clause
    }
    law {
      rule
      value
      clause
    }
    viewerActions(enterpriseId: $firm) {
      command
      refusal {
        code
      }
    }
  }
`);

export type Founding = ResultOf<typeof foundingFields>;

/**
 * The members whose signature a coordinator can record from a paper, while statutes are signed. Empty if the viewer
 * acts for an enterprise, which is `visit.firm`.
 */
export const signersFor = async (visit: MemberVisit, { phase }: Founding): Promise<Named[]> =>
  isSigning(phase) && !visit.firm && isCoordinator(visit) ? membersByName(visit) : [];

const isSigning = (phase: Founding['phase']): boolean => phase === 'PROPOSED' || phase === 'SIGNING';

interface FoundingProps {
  readonly of: Founding;
  readonly members: readonly Named[];
}

const stages: Partial<Record<Founding['phase'], number>> = { PROPOSED: 0, SIGNING: 0, FOUNDED: 1, REGISTERED: 2 };

/** The way from the statutes to the first election. */
export function FoundingStages({ of: { phase } }: Pick<FoundingProps, 'of'>) {
  const steps = Object.values(useVisit().t.labels('consortium.stages', ['signing', 'registration', 'election']));
  return stages[phase] === undefined ? null : <Steps steps={steps} current={stages[phase]} />;
}

/** The forms to sign the statutes, to found the consortium and to register it. */
export function FoundingSteps({ of, members, holdsShares }: FoundingProps & { readonly holdsShares: boolean }) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  // Later, an enterprise signs in order to be admitted.
  const mayJoin = firm && !holdsShares && maySend(of, 'signStatutes');
  return (
    <>
      {maySend(of, 'foundConsortium') && (
        <Card title={t('step.foundConsortium.title')} note={t('consortium.sign.help')}>
          <Form mutation="foundConsortium" values={{ consortiumId: of.id }} submit={t('step.foundConsortium.submit')}>
            <Input
              name="isPaidDirectly"
              type="radio"
              label={t('consortium.found.payee')}
              value="true"
              options={{ true: t('consortium.found.toConsortium'), '': t('consortium.found.toAssociation') }}
            />
          </Form>
        </Card>
      )}
      {of.phase === 'FOUNDED' && isCoordinator(visit) && <Register id={of.id} />}
      {(isSigning(of.phase) || mayJoin) && <Sign of={of} members={members} />}
    </>
  );
}

function Sign({ of, members }: FoundingProps) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const { id: consortiumId, statutesVersion, signatures } = of;
  const signerIds = new Set(signatures.map(({ enterprise }) => enterprise?.id));
  const otherMembers = members.filter(({ id }) => !signerIds.has(id));
  const maySign = firm ? maySend(of, 'signStatutes') : otherMembers.length > 0;
  const hasSigned = firm && signerIds.has(firm.id);
  // Members see only their own signature, so its number would be wrong for them.
  const title = keepsBooks(visit)
    ? t('consortium.sign.signedCount', { count: signatures.length })
    : t('step.signStatutes.title');
  return (
    <Card title={title}>
      {signatures.length > 0 && (
        <Facts
          of={signatures.map(({ enterprise, shares }) => [
            format.name(enterprise),
            t('consortium.shares.count', { shares }),
          ])}
        />
      )}
      {maySign && (
        <Form
          mutation="signStatutes"
          values={{ consortiumId, statutesVersion, enterpriseId: firm?.id }}
          submit={firm ? t('consortium.sign.submit', { firm: firm.name }) : t('consortium.sign.record')}
          look={hasSigned || maySend(of, 'foundConsortium') ? 'plain' : 'primary'}
        >
          {!firm && <Input name="enterpriseId" options={otherMembers} />}
          <Input name="shares" hint={isSigning(of.phase) && t('consortium.sign.help')} inputMode="numeric" value="1" />
          {!firm && <Input name="evidence" label={t('equipment.onBehalf.paper')} required />}
        </Form>
      )}
      {hasSigned && maySend(of, 'leaveConsortium') && (
        <Form
          mutation="leaveConsortium"
          values={{ consortiumId, enterpriseId: firm.id }}
          submit={t('consortium.sign.withdraw')}
          look="danger"
        />
      )}
    </Card>
  );
}

function Register({ id }: { readonly id: string }) {
  const { t } = useVisit();
  return (
    <Card title={t('consortium.register.title')}>
      <Form mutation="registerConsortium" values={{ consortiumId: id }} submit={t('consortium.register.submit')}>
        <Input name="registrationNumber" label={t('consortium.register.number')} required />
        <Input name="evidence" label={t('consortium.register.extract')} />
      </Form>
    </Card>
  );
}
