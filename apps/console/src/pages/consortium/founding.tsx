// The founding of a consortium. The founders sign the statutes, the consortium is founded and registered, and a first
// meeting elects its officers. Enterprises that join later sign the statutes too.
import { maySend } from '../../api/mutations';
import { Input, LinkButton, MenuForm, Notice, Row, Steps } from '../../components';
import { ShareRequest } from '../../parts/notifications/share';
import type { Named } from '../../parts/pickers/parties';
import { ownSteps, Waiting } from '../../parts/tasks/due';
import { NextStepCard, NextSteps } from '../../parts/tasks/next-steps';
import { useVisit, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { membersOnPaper } from '../../parts/pickers/members-on-paper';
import type { Founding } from './founding.query';
import { Sign } from './sign';

/**
 * The members whose signature a coordinator can record from a paper, as founders or to join later. A coordinator's own
 * enterprises sign for themselves.
 */
export const loadPaperSigners = async (visit: MemberVisit, { phase }: Founding): Promise<Named[]> =>
  isSigning(phase) || takesMembers(phase) ? membersOnPaper(visit) : [];

/** In these phases, the founders sign the statutes. */
export const isSigning = (phase: Founding['phase']): boolean => phase === 'PROPOSED' || phase === 'SIGNING';

const takesMembers = (phase: Founding['phase']): boolean => ['FOUNDED', 'REGISTERED', 'ACTIVE'].includes(phase);

interface FoundingProps {
  readonly of: Founding;
  /** The members whose signature the viewer can record from a paper. */
  readonly members: readonly Named[];
}

const stepIndexByPhase: Partial<Record<Founding['phase'], number>> = {
  PROPOSED: 0,
  SIGNING: 0,
  FOUNDED: 1,
  REGISTERED: 2,
};

/** Shows which stage the founding has reached. It shows nothing once the founding is over. */
export function FoundingStages({ of: { phase } }: Pick<FoundingProps, 'of'>) {
  const steps = Object.values(useVisit().t.labels('consortium.stages', ['signing', 'registration', 'election']));
  return stepIndexByPhase[phase] === undefined ? null : <Steps steps={steps} current={stepIndexByPhase[phase]} />;
}

/** Corrects whether the founders pay for their shares to the consortium itself or to the association. */
function CorrectPayee({ of: consortium }: Pick<FoundingProps, 'of'>) {
  const { t } = useVisit();
  const options = { true: t('consortium.found.toConsortium'), false: t('consortium.found.toAssociation') };
  return (
    <MenuForm
      title={t('consortium.found.correctPayee')}
      mutation="correctFoundersPayee"
      values={{ consortiumId: consortium.id }}
      submit={t('mend.saveCorrection')}
    >
      <p>{t('consortium.found.correctPayeeHelp')}</p>
      <Input name="isPaidDirectly" type="radio" label={t('consortium.found.payee')} options={options} required />
    </MenuForm>
  );
}

/**
 * Shows the viewer's next step in the founding, or who else has to act. Below that are the signatures under the
 * statutes, with the form to sign.
 */
export function FoundingSteps({
  of: consortium,
  members,
  holdsShares,
}: FoundingProps & { readonly holdsShares: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo, firm } = visit;
  // After the founding, an enterprise without shares signs the statutes in order to be admitted.
  const mayJoin = firm && !holdsShares && maySend(consortium, 'signStatutes');
  const hasJoiners = takesMembers(consortium.phase) && consortium.signatures.length > 0;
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
  const isFounded = consortium.phase === 'FOUNDED';
  // `ownSteps` takes an object whose keys are steps, and returns those that are due for the viewer.
  const dueFoundingSteps = ownSteps(visit, consortium, fields);
  const mustCallMeeting = ownSteps(visit, consortium, { callMeeting: true }).length > 0;
  const mustRegister = isFounded && isCoordinator(visit);
  const showsSignatures = isSigning(consortium.phase) || mayJoin || hasJoiners || members.length > 0;
  return (
    <>
      <Waiting of={consortium} />
      {isFounded && !isCoordinator(visit) && <Notice tone="wait">{t('step.registerConsortium.waits')}</Notice>}
      <NextSteps
        steps={mustRegister ? ['registerConsortium'] : dueFoundingSteps}
        values={{ consortiumId: consortium.id }}
        fieldsOf={(step) => fields[step]}
      />
      {isSigning(consortium.phase) && isCoordinator(visit) && (
        <Row>
          <ShareRequest command="signStatutes" title={consortium.title} />
        </Row>
      )}
      {maySend(consortium, 'correctFoundersPayee') && <CorrectPayee of={consortium} />}
      {mustCallMeeting && (
        <NextStepCard title={t('step.callMeeting.title')} note={t('consortium.callHelp', { phase: consortium.phase })}>
          <Row>
            <LinkButton href={linkTo('consortia', consortium.id, 'call')} look="primary">
              {t('meeting.call.writeAgenda')}
            </LinkButton>
          </Row>
        </NextStepCard>
      )}
      {showsSignatures && (
        <Sign of={consortium} members={members} isSigning={isSigning(consortium.phase)} holdsShares={holdsShares} />
      )}
    </>
  );
}
