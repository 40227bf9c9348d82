import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Facts, Form, Input, LinkButton, Notice, SignedPaperInput, Steps } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { dueFields, ownSteps, Waiting } from '../../parts/tasks/due';
import { NextStepCard, NextSteps } from '../../parts/tasks/next-steps';
import { keepsBooks, useVisit, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { membersByName } from '../../parts/pickers/members-by-name';

export const foundingFields = graphql(
  `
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
      ...DueFields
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
  `,
  [dueFields],
);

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

/** What is due until the first election, or whom it waits for, and the form to sign the statutes. */
export function FoundingSteps({ of, members, holdsShares }: FoundingProps & { readonly holdsShares: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo, firm } = visit;
  // Later, an enterprise signs in order to be admitted.
  const mayJoin = firm && !holdsShares && maySend(of, 'signStatutes');
  const fields = {
    foundConsortium: (
      <Input
        name="isPaidDirectly"
        type="radio"
        label={t('consortium.found.payee')}
        value="true"
        options={{ true: t('consortium.found.toConsortium'), '': t('consortium.found.toAssociation') }}
      />
    ),
    registerConsortium: (
      <>
        <Input name="registrationNumber" label={t('consortium.register.number')} required />
        <Input name="evidence" label={t('consortium.register.extract')} />
      </>
    ),
  };
  const isFounded = of.phase === 'FOUNDED';
  return (
    <>
      <Waiting of={of} />
      {isFounded && !isCoordinator(visit) && <Notice tone="wait">{t('step.registerConsortium.waits')}</Notice>}
      <NextSteps
        steps={isFounded && isCoordinator(visit) ? ['registerConsortium'] : ownSteps(visit, of, fields)}
        values={{ consortiumId: of.id }}
        fieldsOf={(step) => fields[step]}
      />
      {ownSteps(visit, of, { callMeeting: true }).length > 0 && (
        <NextStepCard title={t('step.callMeeting.title')} note={t('consortium.callHelp', { phase: of.phase })}>
          <LinkButton href={linkTo('consortia', of.id, 'call')}>{t('meeting.call.writeAgenda')}</LinkButton>
        </NextStepCard>
      )}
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
  const amount = of.rules.find(({ rule }) => rule === 'SHARE_PRICE')?.value ?? '0';
  const price = format.money({ amount, currency: (of.exchange ?? of).currency });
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
          <Input
            name="shares"
            hint={isSigning(of.phase) && t('consortium.sign.help', { price })}
            inputMode="numeric"
            value="1"
          />
          {!firm && <SignedPaperInput />}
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
