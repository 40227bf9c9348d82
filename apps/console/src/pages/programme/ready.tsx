import { Badge, MutationForm } from '../../components';
import type { Cluster } from './query';
import { useMemberVisit } from '../../visit';

interface ReadyProps {
  readonly cluster: Cluster;
  readonly activity: string;
}

/**
 * Shows how many members would take part in an activity. A viewer who acts for a member (`firm`) gets a button instead,
 * to say that the member would take part, or to take this back.
 */
export function Ready({ cluster: { id: clusterId, readiness }, activity }: ReadyProps) {
  const { t, firm } = useMemberVisit();
  const readyMembers = readiness.find((entry) => entry.activity === activity);
  if (!firm)
    return readyMembers?.members ? (
      <Badge tone="good">{t('programme.readiness.count', { count: readyMembers.members })}</Badge>
    ) : null;
  const isReady = readyMembers?.enterprises.some((enterprise) => enterprise?.id === firm.id);
  return (
    <MutationForm
      mutation={isReady ? 'withdrawReadiness' : 'stateReadiness'}
      values={{ clusterId, activity, enterpriseId: firm.id }}
    >
      <button>{t(isReady ? 'programme.readiness.withdraw' : 'programme.readiness.submit')}</button>
    </MutationForm>
  );
}
